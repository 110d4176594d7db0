package dev.drydock.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.Life.Hold;
import dev.drydock.sim.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LifeTest {
    private final List<String> done = new ArrayList<>();
    private final Life life = new Life();

    private void tryAll(Boot boot) {
        boot.run(() -> done.add("run"));
        boot.send(() -> done.add("send"));
        boot.await(() -> done.add("await"));
    }

    @ParameterizedTest
    @EnumSource
    void aHoldLastsUntilItsLastReasonEnds(Hold hold) {
        assertThat(life.set(hold, "fault", true)).isTrue();
        assertThat(life.set(hold, "machine", true)).isFalse();
        assertThat(life.set(hold, "fault", false)).isFalse();
        assertThat(life.set(hold, "fault", false)).isFalse();
        assertThat(life.isHeard()).isFalse();
        assertThat(life.set(hold, "machine", false)).isTrue();
        assertThat(life.isHeard()).isTrue();
    }

    @Test
    void aFreezeHoldsEverythingAndACutOnlyMessages() {
        life.set(Hold.FROZEN, this, true);
        life.set(Hold.CUT_OFF, this, true);
        tryAll(life.boot());
        assertThat(done).isEmpty();
        life.clear(Hold.FROZEN);
        assertThat(done).containsExactly("run");
        life.clear(Hold.CUT_OFF);
        assertThat(done).containsExactly("run", "send", "await");
    }

    @Test
    void nothingOfAnEarlierBootPasses() {
        Boot earlier = life.boot();
        life.set(Hold.FROZEN, this, true);
        tryAll(earlier);
        life.set(Hold.DOWN, this, true);
        life.clear(Hold.FROZEN);
        life.clear(Hold.DOWN);
        tryAll(earlier);
        assertThat(done).containsExactly("await", "await");
        assertThat(life.boot().isHeard()).isTrue();
    }

    @Test
    void anActionThatEndsTheProcessDropsThoseBehindIt() {
        life.set(Hold.FROZEN, this, true);
        life.boot().run(() -> life.set(Hold.DOWN, this, true));
        tryAll(life.boot());
        life.clear(Hold.FROZEN);
        assertThat(done).containsExactly("await");
    }

    @Test
    void aTimerActsOnceAtTheThawAndEndsWithItsBoot() {
        Simulation simulation = new Simulation(1);
        Timer timer = life.timer(simulation, () -> done.add("at " + simulation.now()));
        life.set(Hold.FROZEN, this, true);
        for (int time : new int[] {10, 20}) {
            timer.arm(5);
            simulation.runUntil(time);
        }
        life.clear(Hold.FROZEN);
        timer.arm(5);
        life.set(Hold.DOWN, this, true);
        life.clear(Hold.DOWN);
        simulation.run();
        assertThat(done).containsExactly("at 20");
    }
}
