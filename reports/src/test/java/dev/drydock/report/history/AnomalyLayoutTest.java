package dev.drydock.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Anomaly;
import dev.drydock.record.Dependency;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.Outcome;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnomalyLayoutTest {
    /** Each transaction has 100 steps; edges lead from step 40 to step 70 of the next. */
    private static Anomaly cycle(int length) {
        List<String> steps = IntStream.range(0, 100)
                .mapToObj(step -> "step " + step + (step == 1 ? "x".repeat(500) : ""))
                .toList();
        return new Anomaly(
                "write skew",
                "G2-item",
                IsolationLevel.SERIALIZABLE,
                IntStream.range(0, length)
                        .mapToObj(i ->
                                new Anomaly.Participant(i, "T" + (i + 1), "line " + i, Outcome.OK, steps, List.of()))
                        .toList(),
                IntStream.range(0, length)
                        .mapToObj(i ->
                                new Dependency(i, 40, (i + 1) % length, 70, Dependency.Kind.READ_WRITE, "k", false, ""))
                        .toList(),
                List.of(),
                List.of());
    }

    @Test
    void aLongTransactionKeepsTheStepsThatMatter() {
        assertThat(ShownStep.of(cycle(2), 0).stream().skip(2).map(ShownStep::text))
                .containsExactly("step 2", "step 3", "... 36 more", "step 40", "... 29 more", "step 70", "... 29 more");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 10, 11, 500})
    void arrowsLeadFromStepToStepWithoutOverlapping(int length) {
        AnomalyLayout layout = new AnomalyLayout(cycle(length));

        assertThat(layout.boxes).hasSize(Math.min(length, 10));
        assertThat(layout.arrows).hasSameSizeAs(layout.boxes);
        assertThat(layout.boxes.getLast().label()).isEqualTo("T" + length);
        assertThat(layout.boxes.getFirst().rows().get(1).lines())
                .allMatch(line -> line.length() <= AnomalyLayout.COLUMNS);
        assertThat(layout.arrows)
                .anyMatch(arrow -> arrow.from() == layout.boxes.getLast().at(40)
                        && arrow.to() == layout.boxes.getFirst().at(70));
        for (AnomalyLayout.Arrow one : layout.arrows) {
            assertThat(one.labelAt()).isLessThan(layout.height);
            assertThat(layout.boxes).noneMatch(box -> box.top() < one.labelAt() && one.labelAt() < box.bottom());
            assertThat(layout.arrows)
                    .filteredOn(other -> other.lane() == one.lane() && !other.equals(one))
                    .noneMatch(other -> other.from() <= one.to() && one.from() <= other.to());
        }
    }
}
