package dev.drydock.sim.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.engine.server.Discipline;
import dev.drydock.engine.server.Trouble;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Request;
import dev.drydock.record.FaultBand;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.OldFaults;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ServerFault;
import dev.drydock.sim.service.spec.ServerSelector;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

/** Faults of the only server of a service under a load of 50 %, by default for the last 20 of 100 seconds. */
class ServerFaultsTest {
    private static final long SECOND = Worlds.SECOND;

    private static ServerFault fault(Trouble trouble, long from, long lasting) {
        return new ServerFault(
                Distribution.constant(from * SECOND),
                Optional.empty(),
                new ServerSelector(List.of("s1")),
                trouble,
                Optional.of(Distribution.constant(lasting * SECOND)));
    }

    private static TrialRecord run(Discipline discipline, ServerFault... faults) {
        return run(new ServersSpec(
                List.of(ServerSpec.DEFAULTS),
                Optional.empty(),
                discipline,
                List.of(faults),
                Optional.empty(),
                Optional.empty()));
    }

    private static TrialRecord run(ServersSpec servers) {
        ServiceSpec service = ServiceSpec.of(
                "api",
                Optional.of(new TrafficSpec(new ArrivalSpec.Constant(100), Optional.empty())),
                Distribution.exponential(5e6),
                servers,
                new BalancerSpec(
                        List.of(Worlds.policy(setup -> new Seen() {
                            @Override
                            protected int choose(Request request, Context context) {
                                return servers().at(0);
                            }
                        })),
                        1,
                        Optional.empty()));
        ServicesSpec services = new ServicesSpec(List.of(service), MeasureSpec.lasting(100 * SECOND));
        TrialRecord record = Trials.run(TrialSpec.of(services), 3, 1).record();
        assertThat(record.verdicts()).extracting(Verdict::status).containsOnly(Verdict.Status.HELD);
        return record;
    }

    private static TrialRecord run(Trouble trouble, long from, long lasting) {
        return run(Discipline.FIFO, fault(trouble, from, lasting));
    }

    private static double measure(TrialRecord record, String name) {
        return record.measures().get(name);
    }

    @Test
    void aCrashedServerRefusesUntilItStartsAgain() {
        TrialRecord record = run(new Trouble.Crash(false), 40, 20);

        assertThat(measure(record, "errors")).isCloseTo(0.2, within(0.002));
        assertThat(measure(record, "unfinished")).isZero();
        assertThat(measure(record, "down")).isCloseTo(0.2, within(1e-9));
        assertThat(record.faults()).containsExactly(OldFaults.band("crash s1", 40 * SECOND, 60 * SECOND));
        assertThat(record.timeline())
                .extracting(TimelineEvent::kind)
                .containsExactly(TimelineEvent.Kind.CRASHED, TimelineEvent.Kind.STARTED);
    }

    @Test
    void aMachineThatDiesSilentlyNeverAnswersWhatItWasSent() {
        TrialRecord record = run(new Trouble.Crash(true), 40, 20);

        assertThat(measure(record, "errors")).isZero();
        assertThat(measure(record, "unfinished")).isCloseTo(0.2, within(0.002));
    }

    @Test
    void aBlackHoleHoldsWhatComesAndForgetsIt() {
        TrialRecord record = run(new Trouble.BlackHole(), 40, 20);

        assertThat(measure(record, "errors")).isZero();
        assertThat(measure(record, "unfinished")).isCloseTo(0.2, within(0.002));
        // 2,000 requests, held for ten seconds on average, in 100 seconds.
        assertThat(record.loads().get(0).inSystem()).isCloseTo(200 + 0.75, within(2.0));
    }

    @Test
    void aSinkholeAnswersErrorsThatCostNoService() {
        TrialRecord well = run(Discipline.FIFO);
        TrialRecord record = run(new Trouble.Sinkhole(), 80, 20);

        assertThat(measure(record, "errors")).isCloseTo(0.2, within(0.001));
        assertThat(measure(record, "utilisation")).isCloseTo(0.8 * measure(well, "utilisation"), within(0.01));
    }

    @Test
    void aShareOfErrorsIsThatShare() {
        TrialRecord record = run(new Trouble.Errors(0.1), 0, 100);

        // Five standard deviations of 10,000 draws.
        assertThat(measure(record, "errors")).isCloseTo(0.1, within(0.015));
    }

    @Test
    void aServerThatLeaksWorksButItsAnswersGetLost() {
        TrialRecord record = run(new Trouble.Leak(0.1), 0, 100);

        assertThat(measure(record, "unfinished")).isCloseTo(0.1, within(0.015));
        assertThat(measure(record, "utilisation")).isCloseTo(0.5, within(0.03));
    }

    @Test
    void aSlowServerWorksLongerOnEachRequest() {
        TrialRecord record = run(new Trouble.Slow(1.5), 0, 100);

        assertThat(measure(record, "utilisation")).isCloseTo(0.75, within(0.04));
    }

    @Test
    void whatComesToAServerThatStandsStillWaits() {
        TrialRecord record = run(new Trouble.Pause(), 40, 20);

        assertThat(measure(record, "errors") + measure(record, "unfinished")).isZero();
        assertThat(measure(record, "sojourn.max")).isBetween(20e9, 20.2e9);
        assertThat(record.timeline())
                .extracting(TimelineEvent::kind)
                .containsExactly(TimelineEvent.Kind.PAUSED, TimelineEvent.Kind.RESUMED);
    }

    @Test
    void aServerThatSeveralFaultsHitIsUpWhenTheLastIsOver() {
        TrialRecord record =
                run(Discipline.FIFO, fault(new Trouble.Crash(false), 10, 20), fault(new Trouble.Crash(false), 20, 30));

        assertThat(record.timeline()).extracting(TimelineEvent::timeNanos).containsExactly(10 * SECOND, 50 * SECOND);
        assertThat(measure(record, "down")).isCloseTo(0.4, within(1e-9));
    }

    @Test
    void aServerThatIsDrainedWhileItIsDownIsNotListedWhenItStarts() {
        List<ServerFault> faults = List.of(fault(new Trouble.Crash(false), 10, 20), fault(new Trouble.Drain(), 20, 40));
        TrialRecord record = run(new ServersSpec(
                List.of(ServerSpec.DEFAULTS, ServerSpec.DEFAULTS),
                Optional.empty(),
                Discipline.FIFO,
                faults,
                Optional.empty(),
                Optional.empty()));

        // The balancer always chooses the first listed server.
        assertThat(measure(record, "errors")).isCloseTo(0.1, within(0.002));
        assertThat(record.loads().get(1).requests()).isCloseTo(4_000L, within(20L));
    }

    @Test
    void comesAgainAndAgain() {
        ServerFault often = new ServerFault(
                Distribution.constant(10 * SECOND),
                Optional.of(Distribution.constant(20 * SECOND)),
                new ServerSelector(List.of("all")),
                new Trouble.Crash(false),
                Optional.of(Distribution.constant(2 * SECOND)));

        assertThat(run(Discipline.SRPT, often).faults())
                .extracting(FaultBand::fromNanos)
                .containsExactly(10 * SECOND, 30 * SECOND, 50 * SECOND, 70 * SECOND, 90 * SECOND);
    }

    @Property(tries = 60)
    void theBooksAreInOrderWhateverComesTogether(
            @ForAll Discipline discipline, @ForAll("troubles") List<Trouble> troubles) {
        ServerFault[] faults = new ServerFault[troubles.size()];
        for (int i = 0; i < faults.length; i++) {
            faults[i] = fault(troubles.get(i), 5L + 7L * i, 20);
        }

        TrialRecord record = run(discipline, faults);

        assertThat(record.faults()).hasSize(faults.length);
    }

    @Provide
    Arbitrary<List<Trouble>> troubles() {
        return Arbitraries.<Trouble>of(
                        new Trouble.Crash(false),
                        new Trouble.Crash(true),
                        new Trouble.Slow(3),
                        new Trouble.Pause(),
                        new Trouble.BlackHole(),
                        new Trouble.Sinkhole(),
                        new Trouble.Errors(0.3),
                        new Trouble.Leak(0.3))
                .list()
                .ofMaxSize(8);
    }
}
