package dev.drydock.record;

import java.util.List;

/**
 * The trials that a run took from earlier ones. Like the {@link Machine}, it says how a run came about and changes no
 * result, so it is stored beside the {@link RunRecord} and not in it.
 */
@Json(name = "reused", value = "Trials that were stored before the run began. They equal those of a fresh run.")
public record Reuse(
        @Json("Their number, of all variants.") long trials,

        @Json("Stored trials that were simulated again as a check, and came out the same.")
        long checked,

        @Json("Where they were stored.") List<Source> from) {

    public Reuse {
        from = List.copyOf(from);
    }

    /** A folder that supplied trials. */
    public record Source(
            @Json("Absolute, or relative to the folder in which the run was started.")
            String folder,

            long trials) {}
}
