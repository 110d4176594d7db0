package dev.drydock.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SequelTest {

    /** Waits at random, with sequels or with plain events and timers, and logs all that happens. */
    private static final class Waiter extends Entity {
        private final Simulation simulation;
        private final Random random;
        private final List<String> log;
        private final boolean sequels;
        private final Sequel once;
        private final Sequel again;
        private final SimTimer timer;

        Waiter(Simulation simulation, Random random, List<String> log, boolean sequels) {
            super(simulation);
            this.simulation = simulation;
            this.random = random;
            this.log = log;
            this.sequels = sequels;
            once = Sequel.of(simulation, this);
            again = Sequel.timer(simulation, this);
            timer = simulation.timer(this, 0, 0);
        }

        @Override
        protected void handle(int kind, long argument, Object payload) {
            log.add(simulation.now() + " " + id() + " " + kind + " " + argument + " " + payload + " "
                    + simulation.pending());
            if (kind == 1) {
                simulation.schedule(this, random.nextInt(5_000), 1, 0);
            }
            for (int left = random.nextInt(3); left > 0; left--) {
                act(random.nextInt(6), random.nextInt(1 << random.nextInt(10)));
            }
        }

        private void act(int choice, long delay) {
            Runnable action = switch (choice) {
                case 0, 1 ->
                    sequels
                            ? () -> once.schedule(delay, 2, delay, "p")
                            : () -> simulation.schedule(this, delay, 2, delay, "p");
                case 2, 3 -> sequels ? () -> again.arm(delay) : () -> timer.arm(delay);
                case 4 -> sequels ? again::cancel : timer::cancel;
                default -> simulation::stop;
            };
            action.run();
        }
    }

    private static List<String> run(int seed, int waiters, boolean sequels) {
        Simulation main = new Simulation(seed);
        Random random = new Random(seed);
        List<String> log = new ArrayList<>();
        main.afterEachEvent((target, kind) -> log.add("after " + target.id() + " " + kind));
        for (int i = 0; i < waiters; i++) {
            new Waiter(i % 2 == 0 ? main.prelude() : main, random, log, sequels).handle(1, 0, null);
        }
        main.prelude().runUntil(10_000);
        main.endPrelude();
        for (int i = 0; i < 1_000; i++) {
            switch (random.nextInt(4)) {
                case 0 -> main.step();
                case 1 -> log.add("stepped " + main.stepUntil(main.now() + random.nextInt(50)));
                case 2 -> log.add("next " + main.nextTime());
                default -> main.runFor(random.nextInt(5_000));
            }
        }
        return log;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 80, 500})
    void everythingHappensAsWithPlainEvents(int waiters) {
        for (int seed = 1; seed <= 20; seed++) {
            assertThat(run(seed, waiters, true)).as("seed %d", seed).isEqualTo(run(seed, waiters, false));
        }
    }

    @Test
    void onlyAnInterruptedWaitCostsAnEvent() {
        Simulation simulation = new Simulation(1);
        List<Long> times = new ArrayList<>();
        Entity entity = new Entity(simulation) {
            @Override
            protected void handle(int kind, long argument, Object payload) {
                times.add(simulation.now());
            }
        };
        Sequel sequel = Sequel.of(simulation, entity);
        simulation.schedule(entity, 15, 0, 0);
        sequel.schedule(10, 0, 0, null);
        simulation.step();
        assertThat(simulation.events()).isZero();

        sequel.schedule(10, 0, 0, null);
        simulation.run();
        assertThat(times).containsExactly(10L, 15L, 20L);
        assertThat(simulation.events()).isEqualTo(2);
    }
}
