package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.RoundState.Progress;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TurnTimesTest {
    private static final long SECOND = 1_000_000_000;

    private final TurnTimes times = new TurnTimes();

    private Progress turn(int seconds, int ofOperation) {
        times.plan(1, 50);
        times.begin(0);
        times.finish(new ProcessTurn(0, true, 1, 0, ofOperation * 1e9, 0, Map.of()), seconds * SECOND);
        return times.progress("a", false, false, 0);
    }

    @Test
    void neitherTheSetupNorOnePauseIsExpectedAgain() {
        assertThat(turn(30, 3)).isEqualTo(new Progress("a", 1, 49, 0, 30, 2));
        assertThat(turn(9, 9)).isEqualTo(new Progress("a", 2, 49, 0, 9, 2));
        assertThat(turn(9, 1).overrun()).isEqualTo(8);
    }

    @Test
    void aFrozenMachineIsNoHangingTurn() {
        times.begin(0);
        times.skip(98 * SECOND);

        assertThat(times.progress("a", true, false, 100 * SECOND).working()).isEqualTo(2);
    }
}
