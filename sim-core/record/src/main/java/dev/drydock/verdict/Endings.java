package dev.drydock.verdict;

import dev.drydock.record.Ending;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the parts of a system that its trials did not leave whole. */
public final class Endings {
    private static final Comparator<Ending> WORST_FIRST =
            Comparator.comparing((Ending ending) -> !ending.fails()).thenComparing(Ending::state);

    /** An ending, and the variant that has it. */
    public record Found(VariantRecord variant, Ending ending) {}

    private Endings() {}

    /** Returns the endings of a variant, the worst first. */
    public static List<Ending> of(VariantRecord variant) {
        return in(variant.verdicts());
    }

    static List<Ending> in(List<Verdict> checks) {
        return checks.stream()
                .flatMap(verdict -> verdict.endings().stream())
                .sorted(WORST_FIRST)
                .toList();
    }

    /** Returns the endings of all variants that {@linkplain RunVerdict#counts count}, the worst first. */
    public static List<Found> of(RunRecord run) {
        return IntStream.range(0, run.variants().size())
                .filter(index -> RunVerdict.counts(run, index))
                .mapToObj(run.variants()::get)
                .flatMap(variant -> of(variant).stream().map(ending -> new Found(variant, ending)))
                .sorted(Comparator.comparing(Found::ending, WORST_FIRST))
                .toList();
    }
}
