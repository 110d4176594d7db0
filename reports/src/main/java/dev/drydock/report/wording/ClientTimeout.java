package dev.drydock.report.wording;

import dev.drydock.record.Measures;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds outages that lasted as long as they did because clients waited for their own timeout, not for the group. */
public final class ClientTimeout {
    /** In {@link SeriesPoint#delay}. */
    private static final Pattern TIMEOUT = Pattern.compile("time-out of ([0-9.]+) s");

    private ClientTimeout() {}

    /** Returns the timeout, such as {@code 2 s}, if that was so in most recorded trials of a variant. */
    public static Optional<String> of(VariantRecord variant) {
        List<Long> found =
                variant.trials().stream().flatMap(trial -> of(trial).stream()).toList();
        return 2 * found.size() > variant.trials().size()
                ? Optional.of(Quantities.plainTime(found.getFirst()))
                : Optional.empty();
    }

    private static Optional<Long> of(TrialRecord trial) {
        double outage = trial.measures().getOrDefault(Measures.OUTAGE, 0.0);
        double leaderless = trial.measures().getOrDefault(Measures.LEADERLESS_LONGEST, 0.0);
        return trial.series().stream()
                .filter(point -> point.delay() != null)
                .map(point -> TIMEOUT.matcher(point.delay()))
                .filter(Matcher::find)
                .map(words -> Math.round(Double.parseDouble(words.group(1)) * 1e9))
                .findFirst()
                .filter(timeout -> outage > 0.9 * timeout && outage < 1.5 * timeout && outage > leaderless);
    }
}
