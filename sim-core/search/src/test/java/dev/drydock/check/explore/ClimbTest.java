package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.explore.WideningTest.Store;
import dev.drydock.check.explore.WideningTest.Trait;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.record.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: a search without bounds keeps its time, and says what that has cost. Method: clocks that the test sets. */
class ClimbTest {
    private static final Duration TIME = Duration.ofSeconds(10);

    /** Returns a clock that shows 0 at first, and then this time for ever. */
    private static LongSupplier jumpsTo(int seconds) {
        AtomicBoolean wasRead = new AtomicBoolean();
        return () -> wasRead.getAndSet(true) ? Duration.ofSeconds(seconds).toNanos() : 0;
    }

    /** Searches after the wall clock has run out, with this processor time used. */
    private static Widened late(Widening<?, ?, ?> plan, int workedSeconds) {
        plan.leastDeclaredStates = 1;
        return new Climb(
                        plan.withThreads(1),
                        new Budget(TIME, jumpsTo(60), jumpsTo(workedSeconds)),
                        Duration.ZERO,
                        extent -> true)
                .run();
    }

    private static Widening<?, ?, ?> plan() {
        return Widening.of(new Store(Trait.NONE));
    }

    @Test
    void aCostlyProtocolGetsOnlyTheFirstWorldsAndSchedules() {
        Widened result = late(plan(), 13);

        assertThat(result.status()).isEqualTo(Verdict.Status.HELD);
        assertThat(result.missesOwnBounds()).isTrue();
        assertThat(result.worlds()).noneMatch(world -> world.bounds().get(Bound.RETRIES) > 0);
        assertThat(result.random().orElseThrow().tried().schedules()).isBetween(512L, 512L + 32);
    }

    @Test
    void theDeclaredBoundsOutlastTheBriefTries() {
        Widened result = late(plan().withoutSchedules(), 7);

        assertThat(result.missesOwnBounds()).isFalse();
        assertThat(result.worlds()).noneMatch(world -> world.bounds().get(Bound.RETRIES) > 0);
    }

    @Test
    void aWriteMeetsATimeoutAndTwoReadsOnABusyMachine() {
        Widening<?, ?, ?> plan =
                Widening.of(new Store(Trait.MISREADS_AFTER_A_TICK)).withoutSchedules();

        SearchBounds world = late(plan, 7).failedWorld().orElseThrow().bounds();

        assertThat(List.of(world.get(Bound.WRITES), world.get(Bound.READS), world.get(Bound.TIMEOUTS)))
                .containsExactly(1, 2, 1);
        assertThat(late(plan, 11).failure()).as("after the time").isEmpty();
    }

    @Test
    void aWorldThatDoesNotCheckProgressHidesNoneThatDoes() {
        assertThat(late(Widening.of(new Store(Trait.TICKS)).withoutSchedules(), 7)
                        .complete())
                .map(Exploration::bounds)
                .filteredOn(world -> world.get(Bound.READS) > 0 && world.get(Bound.TIMEOUTS) > 0)
                .anyMatch(world -> world.get(Bound.CRASHES) == 0 && world.has(Switch.PROGRESS))
                .anyMatch(world -> !world.has(Switch.PROGRESS));
    }

    @Test
    @Tag("simulation")
    void aBusyMachineLosesNothingThatTheAnswerNeeds() {
        Widened result = late(plan(), 1);

        assertThat(result.missesOwnBounds()).isFalse();
        assertThat(result.complete()).anyMatch(world -> world.bounds().get(Bound.RETRIES) > 0);
        assertThat(result.random().orElseThrow().tried().schedules()).isBetween(4_096L, 4_096L + 32);
    }
}
