package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.engine.Timer;
import dev.drydock.live.http.Draws;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunWorldTest {
    private static final long MILLI = 1_000_000;

    private RunWorld world;
    private final List<String> done = new ArrayList<>();

    /** Sets timers in a new world whose clock still shows 0, so that their times are exact. */
    private void beforeTheStart(Runnable setTimers) {
        world = new RunWorld(System.nanoTime(), name -> new Draws(1));
        setTimers.run();
    }

    private Timer after(long millis, String what) {
        Timer timer = world.timer(() -> done.add(what));
        timer.arm(millis * MILLI);
        return timer;
    }

    @Test
    void timersFireInTheOrderOfTheirTimes() throws Exception {
        beforeTheStart(() -> {
            after(20, "second");
            after(10, "first");
            after(3_600_000, "too late");
        });

        world.runUntil(100 * MILLI);

        assertThat(done).containsExactly("first", "second");
        assertThat(world.now()).isGreaterThanOrEqualTo(100 * MILLI);
    }

    @Test
    void aTimerThatIsSetAgainFiresOnceAndOneThatIsCancelledNever() throws Exception {
        List<Timer> timers = new ArrayList<>();
        beforeTheStart(() -> {
            Timer again = after(10, "again");
            Timer cancelled = after(10, "cancelled");
            world.timer(() -> {}).cancel();
            again.arm(20 * MILLI);
            cancelled.cancel();
            assertThat(again.isArmed()).isTrue();
            assertThat(cancelled.isArmed()).isFalse();
            timers.add(again);
        });

        world.runUntil(100 * MILLI);

        assertThat(done).containsExactly("again");
        assertThat(timers.getLast().isArmed()).isFalse();
    }

    @Test
    void aLateStartDoesNotMoveWhatWasPlannedBeforehand() throws InterruptedException {
        world = new RunWorld(System.nanoTime() - 1_000 * MILLI, name -> new Draws(1));
        after(10, "planned");

        world.runUntil(20 * MILLI);

        assertThat(done).containsExactly("planned");
    }

    @Test
    void nothingHappensBeforeTheRunBegins() throws InterruptedException {
        long start = System.nanoTime() + 50 * MILLI;
        RunWorld later = new RunWorld(start, name -> new Draws(1));
        List<Long> fired = new ArrayList<>();
        later.timer(() -> fired.add(System.nanoTime())).arm(0);

        later.runUntil(later.now() + 1);

        assertThat(fired).singleElement().satisfies(at -> assertThat(at - start).isNotNegative());
    }

    @Test
    void anActionThatIsInterruptedEndsTheRun() throws Exception {
        beforeTheStart(() -> {
            world.timer(() -> Thread.currentThread().interrupt()).arm(0);
            after(1, "afterwards");
        });

        assertThatThrownBy(() -> world.runUntil(100 * MILLI)).isInstanceOf(InterruptedException.class);
        assertThat(done).isEmpty();
    }
}
