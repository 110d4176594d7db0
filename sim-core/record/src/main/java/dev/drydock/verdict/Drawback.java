package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.VariantRecord;
import java.util.List;

/** Why the value of a variant does not count. Variants are ranked in the order of these constants, and only then by value. */
public enum Drawback {
    NONE,
    /** Its backlog kept growing. */
    NO_STEADY_STATE,
    /** It loses more requests than another variant. */
    LOSES_MORE;

    /**
     * Returns the drawback of each variant.
     *
     * @param rivals those that set the standard for losses; at least one
     */
    public static List<Drawback> of(Measure measure, List<VariantRecord> variants, List<VariantRecord> rivals) {
        Losses losses = new Losses(measure);
        VariantRecord least = losses.least(rivals);
        return variants.stream()
                .map(variant -> losses.isMore(variant, least)
                        ? LOSES_MORE
                        : Overload.affects(measure, variant) ? NO_STEADY_STATE : NONE)
                .toList();
    }
}
