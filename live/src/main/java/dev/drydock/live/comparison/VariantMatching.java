package dev.drydock.live.comparison;

import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import java.util.Optional;

/** Matches the variants of two runs. */
final class VariantMatching {
    private VariantMatching() {}

    /** Returns false if a service of both runs is the first in only one, so that names without a prefix do not match. */
    static boolean nameServicesAlike(RunRecord one, RunRecord other) {
        return one.setup().services().keySet().stream()
                .filter(other.setup().services()::containsKey)
                .allMatch(service -> isPrefix(service, one) == isPrefix(service, other));
    }

    private static boolean isPrefix(String service, RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> variant.summary().stream())
                .anyMatch(each -> each.measure().name().equals(service + "." + Measures.GOODPUT));
    }

    /** Returns the index of a variant in another run; -1 if it is not there. */
    static int place(RunRecord run, VariantRecord variant) {
        for (int i = 0; i < run.variants().size(); i++) {
            if (run.variants().get(i).settings().equals(variant.settings())) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the same variant of another run; empty if either run was stopped before it had a trial of it. */
    static Optional<VariantRecord> in(RunRecord run, VariantRecord variant) {
        int place = place(run, variant);
        return place < 0 || variant.trialsDone() == 0
                ? Optional.empty()
                : Optional.of(run.variants().get(place)).filter(same -> same.trialsDone() > 0);
    }

    /** Returns what distinguishes a variant from the others of its run; empty for the only one. */
    static String label(RunRecord run, VariantRecord variant) {
        return run.variants().size() == 1 ? "" : VariantNames.labels(run).get(place(run, variant));
    }
}
