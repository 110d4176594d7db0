package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.ProcessTurn;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TurnReportsTest {
    @Test
    void aCounterIsNotMistakenForAllocatedBytes() {
        ProcessTurn turn =
                TurnReports.turn(0, List.of("turn false 9 1 1 0 16 false 0 1 0 0 bytes 1024 hits 2".split(" ")));

        assertThat(turn.bytes()).isEqualTo(16);
        assertThat(turn.counts()).isEqualTo(Map.of("counted bytes", 1024.0, "hits", 2.0));
    }
}
