package dev.drydock.orchestrator.placement;

/**
 * Timing and parallelism of an orchestrator with a placement policy. Times in nanoseconds.
 *
 * @param detectionNanos time from a machine's last answer until it is considered down
 * @param delayNanos delay before a replica that ended is placed again; above 0, so that replicas that end at once do
 *     not loop without time passing
 * @param parallelism number of replicas that an update replaces at a time
 */
public record PlacementTerms(long detectionNanos, long delayNanos, int parallelism) {
    private static final long MILLI = 1_000_000L;

    /** Down after 10 s without an answer, replaced 100 ms later, updated one by one. */
    public static final PlacementTerms DEFAULT = new PlacementTerms(10_000 * MILLI, 100 * MILLI, 1);

    /** @throws IllegalArgumentException with a message for the user */
    public PlacementTerms {
        if (detectionNanos < 0 || delayNanos < 1) {
            throw new IllegalArgumentException("detection must be at least 0 and delay above 0");
        }
        if (parallelism < 1) {
            throw new IllegalArgumentException("parallelism must be at least 1, not " + parallelism);
        }
    }
}
