package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PlaceLatenciesTest {
    @Test
    void aLongTrialKeepsThreeDigitsOfEarlyAndLateOperations() {
        PlaceLatencies places = new PlaceLatencies(List.of("here", "there"));
        Action write = new Action.Write("x", "a");
        for (long latency = 1; latency <= 1_200_000; latency++) {
            places.ended(latency, new Operation(0, write, 0, 0, latency, Outcome.OK));
        }
        places.ended(5_000, new Operation(1, write, 0, 0, Long.MAX_VALUE, Outcome.INFO));
        Map<String, Double> measures = new TreeMap<>();
        places.measure(measures);
        assertThat(measures.get("from.here.write.mean")).isCloseTo(600_000, withinPercentage(0.1));
        assertThat(measures.get("from.here.all.p90")).isCloseTo(1_080_000, withinPercentage(0.1));
        assertThat(measures).containsEntry("from.there.lost.writes", 1.0).doesNotContainKey("from.there.write.p50");
        places.measureWithUnanswered(measures);
        assertThat(measures.get("from.there.write.p50")).isCloseTo(5_000, withinPercentage(0.1));
    }
}
