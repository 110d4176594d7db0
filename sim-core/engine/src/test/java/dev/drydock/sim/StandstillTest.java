package dev.drydock.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import org.junit.jupiter.api.Test;

/** Endless events at one instant stop the simulation; many do not. */
class StandstillTest {
    private static final long MANY = 11_000_000;

    private final Simulation simulation = new Simulation(1);

    /** Schedules a chain of events at the current instant, each of which causes the next. */
    private void chain(long length, boolean ofRequests) {
        Entity link = new Entity(simulation) {
            @Override
            protected void handle(int kind, long left, Object payload) {
                if (ofRequests) {
                    simulation.progressed();
                }
                if (left > 1) {
                    simulation.schedule(this, 0, 0, left - 1);
                }
            }
        };
        simulation.schedule(link, 0, 0, length);
    }

    @Test
    void eventsThatCauseEachOtherAreStopped() {
        chain(MANY, false);
        assertThatThrownBy(simulation::run)
                .isInstanceOf(InputException.class)
                .hasMessageContaining("the clock stood still");
    }

    @Test
    void aBatchOfRequestsIsNotStopped() {
        chain(MANY, true);
        simulation.run();
        assertThat(simulation.events()).isEqualTo(MANY);
    }

    @Test
    void aBurstMayHaveAnyNumberOfEvents() {
        Standstill standstill = new Standstill();
        long width = 1_000_000_000;
        assertThatCode(() -> {
                    for (long event = 0; event < 3 * width; event += 4_096) {
                        standstill.sample(0, event, event + width);
                    }
                })
                .doesNotThrowAnyException();
    }
}
