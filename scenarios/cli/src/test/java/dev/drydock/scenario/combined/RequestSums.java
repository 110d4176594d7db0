package dev.drydock.scenario.combined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.CauseCount;
import dev.drydock.record.Measures;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import java.util.List;

/** Checks that the causes of services' requests add up to their measures, and the parts of their time to their latency. */
final class RequestSums {
    /** Latencies are added up in bins. */
    private static final double BIN = 1.07;

    private RequestSums() {}

    static void check(TrialRecord trial) {
        trial.measures().forEach((name, value) -> {
            if (List.of(Measures.ERRORS, Measures.UNFINISHED, Measures.EXTRA_ATTEMPTS).stream()
                    .anyMatch(loss -> name.equals(loss) || name.endsWith("." + loss))) {
                List<CauseCount> counts = trial.causes().stream()
                        .filter(count -> count.measure().equals(name))
                        .toList();
                assertThat(counts.stream()
                                .mapToDouble(count -> (double) count.count() / count.among())
                                .sum())
                        .as("causes of %s: %s", name, counts)
                        .isCloseTo(value, within(1e-9));
                assertThat(counts).noneMatch(count -> count.cause().name().endsWith("ended-by-caller"));
            }
        });
        trial.times().stream()
                .filter(spent -> !spent.ofOutage() && spent.of().noun().equals("request"))
                .forEach(spent -> check(spent, trial));
    }

    private static void check(TimeSpent spent, TrialRecord trial) {
        assertThat(spent.parts()).extracting(part -> part.cause().name()).doesNotHaveDuplicates();
        assertThat(spent.parts()).allMatch(part -> part.medianNanos() >= 0 && part.slowestNanos() >= 0);
        assertThat(spent.slowestNanos())
                .as("%s", spent)
                .isBetween(
                        trial.measures().get(spent.measure() + ".p99") / BIN,
                        trial.measures().get(spent.measure() + ".max") * BIN);
    }
}
