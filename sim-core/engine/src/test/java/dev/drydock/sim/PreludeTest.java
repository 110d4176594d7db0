package dev.drydock.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PreludeTest {
    private final Simulation simulation = new Simulation(1);
    private final Simulation prelude = simulation.prelude();
    private final List<String> happened = new ArrayList<>();
    private final Entity entity = new Entity(prelude) {
        @Override
        protected void handle(int kind, long argument, Object payload) {
            happened.add(payload + " at " + simulation.now() + "/" + prelude.now());
        }
    };

    @Test
    void otherEventsWaitAtTimeZero() {
        simulation.schedule(entity, 0, 0, 0, "fault");
        simulation.schedule(entity, 3, 0, 0, "arrival");
        prelude.schedule(entity, 4, 0, 0, "election");
        prelude.schedule(entity, 12, 0, 0, "heartbeat");
        prelude.runUntil(10);
        assertThat(simulation.inPrelude()).isTrue();
        assertThat(simulation.pending()).isEqualTo(3);

        simulation.endPrelude();
        prelude.schedule(entity, 5, 0, 0, "reply");
        simulation.run();

        assertThat(simulation.inPrelude()).isFalse();
        assertThat(happened)
                .containsExactly(
                        "election at 0/4", "fault at 0/10", "heartbeat at 2/12", "arrival at 3/13", "reply at 5/15");
    }

    @Test
    void itsPartsCannotTellWhenItEnds() {
        for (int seed = 0; seed < 20; seed++) {
            assertThat(timersEndingPreludeAt(50L * seed, seed))
                    .hasSizeGreaterThan(100)
                    .isEqualTo(timersEndingPreludeAt(-1, seed));
        }
    }

    /** Runs timers that set, postpone, advance and cancel each other; without a prelude if the time is negative. */
    private static List<String> timersEndingPreludeAt(long end, int seed) {
        Simulation whole = new Simulation(1);
        Simulation own = end < 0 ? whole : whole.prelude();
        Random random = new Random(seed);
        List<String> fired = new ArrayList<>();
        List<SimTimer> timers = new ArrayList<>();
        Entity entity = new Entity(own) {
            @Override
            protected void handle(int kind, long argument, Object payload) {
                SimTimer other = timers.get(random.nextInt(timers.size()));
                fired.add(argument + " at " + own.now() + (other.isArmed() ? ", due " + other.dueNanos() : ""));
                other.cancel();
                timers.get(random.nextInt(timers.size())).arm(random.nextInt(100));
                timers.get((int) argument).arm(random.nextInt(100));
            }
        };
        for (int i = 0; i < 40; i++) {
            timers.add(own.timer(entity, 0, i));
            timers.get(i).arm(random.nextInt(100));
        }
        own.runUntil(Math.max(0, end));
        whole.endPrelude();
        whole.runUntil(2_000 - Math.max(0, end));
        return fired;
    }

    @Test
    void itCannotBeAddedLater() {
        Simulation running = new Simulation(1);
        running.timer(() -> {}).arm(1);
        running.run();
        assertThatIllegalStateException().isThrownBy(running::prelude);
    }
}
