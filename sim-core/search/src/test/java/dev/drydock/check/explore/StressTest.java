package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.explore.LeaderPaxos.Flaw;
import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.check.schedule.guided.Strategy;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StressTest {
    private static Sampling.Result stress(Flaw flaw, Limits limits, long count, int threads) {
        LeaderPaxos provider = new LeaderPaxos(flaw, false);
        return Sampling.stressing(provider, provider.defaults(), SearchBounds.DEFAULTS, limits, 1, threads)
                .run(count, tried -> true);
    }

    @ParameterizedTest
    @Tag("simulation")
    @EnumSource(names = {"FILTERS_RETRIES_ONLY_ON_ARRIVAL", "FORGETS_PROMISE"})
    void repliesAloneShowAFlawThatNeedsSeveralKindsOfTrouble(Flaw flaw) {
        Failure failure =
                stress(flaw, Limits.of(3), 3_000, 1).found().orElseThrow().failure();

        assertThat(failure.law()).isIn(ClientLaws.READS, ClientLaws.WRITES);
        assertThat(failure.steps()).isLessThan(50);
    }

    /** It answers an old request with the result of its client's latest, which that client ignores. */
    @Test
    @Tag("simulation")
    void theCorrectProtocolPassesInTheSameWayOnAnyNumberOfThreads() {
        Sampling.Result result = stress(Flaw.NONE, Limits.of(3).withProgress(true), 128, 1);

        assertThat(result.found()).isEmpty();
        assertThat(result.tried().answeredReads()).isGreaterThan(128);
        assertThat(result).isEqualTo(stress(Flaw.NONE, Limits.of(3).withProgress(true), 128, 2));
    }

    @Test
    @Tag("simulation")
    void withoutRetriesNoRequestIsRepeated() {
        Limits limits = Limits.of(3).without(Fault.RETRY);

        assertThat(stress(Flaw.FILTERS_RETRIES_ONLY_ON_ARRIVAL, limits, 512, 1).found())
                .isEmpty();
    }

    @Test
    void guidedAndStressStrategiesDoNotMix() {
        LeaderPaxos provider = new LeaderPaxos(Flaw.NONE, false);
        assertThatThrownBy(() ->
                        new GuidedSearch<>(provider, provider.defaults(), Limits.of(3), 1, List.of(Strategy.values())))
                .hasMessageStartingWith("a search must have either guided or stress strategies");
    }

    @Test
    void aGroupOfThreeIsAlsoTriedWithFiveAndFourUnlessItsSizeIsKept() {
        Widening<?, ?, ?> plan = Widening.of(new LeaderPaxos(Flaw.NONE, false)).withThreads(1);

        assertThat(plan.stressedSizes()).containsExactly(3, 5, 4);
        assertThat(plan.keepingSize().stressedSizes()).containsExactly(3);
    }

    @Test
    @Tag("simulation")
    void aWideningReportsWhatOnlyStressSchedulesFind() {
        Widening<?, ?, ?> plan = Widening.of(new LeaderPaxos(Flaw.FORGETS_PROMISE, false))
                .from(SearchBounds.DEFAULTS
                        .with(Bound.WRITES, 1)
                        .with(Bound.TIMEOUTS, 1)
                        .with(Switch.PROGRESS, false))
                .keeping(Bound.values())
                .withThreads(1);

        Widened result = new Climb(plan, Budget.of(Duration.ZERO), Duration.ofHours(1), extent -> true).run();

        assertThat(result.failedSchedules().orElseThrow().isStress()).isTrue();
        assertThat(result.failure()).isPresent();
    }

    @Test
    void aLawMayHaveAColonInItsName() {
        var provider = Counters.with(() -> List.of(new Counters.Law("P2: Small") {
            @Override
            boolean breaks(NodeId node, int value) {
                return value > 1;
            }
        }));

        Failure found = new GuidedSearch<>(provider, provider.defaults(), Limits.of(3), 1)
                .run(100)
                .orElseThrow();

        assertThat(found.law()).isEqualTo("P2: Small");
        assertThat(found.how()).doesNotContain("Small");
    }
}
