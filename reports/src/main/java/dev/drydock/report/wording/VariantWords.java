package dev.drydock.report.wording;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** Describes the variants of a run in a few words. */
public final class VariantWords {
    private VariantWords() {}

    /**
     * Returns what figures and sentences call a swept value, such as {@code EPaxos}; empty if it has no name.
     *
     * @param names from the user, which come before those that the code declares
     */
    public static Optional<String> title(FigureOptions options, Map<String, String> names, String key, String value) {
        String shown = VariantNames.shown(value);
        int brace = shown.indexOf(" {");
        String name = brace < 0 ? shown : shown.substring(0, brace);
        String with = brace < 0
                ? ""
                : " (" + shown.substring(brace + 2, shown.length() - 1).replace(": ", " = ") + ")";
        return Optional.ofNullable(names.getOrDefault(value, names.get(shown)))
                .or(() -> Optional.ofNullable(
                                names.getOrDefault(name, options.declared().get(key + "=" + name)))
                        .map(title -> title + with));
    }

    /** Shortens a long name in the middle, because options differ at its beginning or end. */
    public static String shortened(String name, int longest) {
        if (name.length() <= longest) {
            return name;
        }
        int head = longest * 3 / 5;
        return name.substring(0, head) + "…" + name.substring(name.length() - (longest - head - 1));
    }

    /** Returns the simulated time of the trials, such as {@code 60 s} or {@code 20 s to 80 s}. */
    public static String durations(RunRecord run) {
        List<Long> all =
                run.variants().stream().map(run::durationOf).distinct().sorted().toList();
        return all.isEmpty()
                ? Quantities.plainTime(run.durationNanos())
                : Quantities.plainTime(all.getFirst())
                        + (all.size() == 1 ? "" : " to " + Quantities.plainTime(all.getLast()));
    }

    /** Returns the finished trials of each variant, such as {@code 10 trials} or {@code 10 to 40 trials}. */
    public static String trialsEach(RunRecord run) {
        return trialsEach(run, most -> CountText.grouped(most, "trial"));
    }

    /** Returns the same with the largest number as {@code last} writes it. */
    public static String trialsEach(RunRecord run, IntFunction<String> last) {
        int[] done = run.variants().stream()
                .mapToInt(VariantRecord::trialsDone)
                .sorted()
                .toArray();
        int most = done.length == 0 ? 0 : done[done.length - 1];
        return (most == 0 || done[0] == most ? "" : Quantities.count((long) done[0]) + " to ") + last.apply(most);
    }

    /** Returns the end of a caption, such as {@code warm-up 2 s, seed 1, Drydock 0.4.0}. */
    public static String origin(RunRecord run) {
        String warmup = run.warmupNanos() == 0 ? "" : "warm-up " + Quantities.plainTime(run.warmupNanos()) + ", ";
        return warmup + "seed " + run.seed() + ", Drydock " + run.version();
    }
}
