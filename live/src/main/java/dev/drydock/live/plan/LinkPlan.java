package dev.drydock.live.plan;

/**
 * Simulated network conditions for one direction of a link, in addition to the real network.
 *
 * @param delay of each message before it is written
 * @param loss share of messages that are dropped, 0 to 1
 * @param duplicate share of messages that are sent twice, 0 to 1
 * @param reorder share of messages that are delayed by {@code reorderBy} more, so that later ones overtake them, 0 to 1
 * @param bytesPerSecond bandwidth; 0 for no limit
 * @param ordered true if messages never overtake each other
 * @param connection true if, as over TCP, messages arrive once and in order, and lost ones are sent again
 */
public record LinkPlan(
        Delays delay,
        double loss,
        double duplicate,
        double reorder,
        Delays reorderBy,
        long bytesPerSecond,
        boolean ordered,
        boolean connection) {

    /** No changes to the real network. */
    public static final LinkPlan BARE = new LinkPlan(Delays.NONE, 0, 0, 0, Delays.NONE, 0, false);

    public LinkPlan {
        requireShare(loss);
        requireShare(duplicate);
        requireShare(reorder);
        if (bytesPerSecond < 0) {
            throw new IllegalArgumentException("bytesPerSecond must not be negative, not " + bytesPerSecond);
        }
    }

    /** Creates a link that is not a connection. */
    public LinkPlan(
            Delays delay,
            double loss,
            double duplicate,
            double reorder,
            Delays reorderBy,
            long bytesPerSecond,
            boolean ordered) {
        this(delay, loss, duplicate, reorder, reorderBy, bytesPerSecond, ordered, false);
    }

    private static void requireShare(double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("a share must be from 0 to 1, not " + share);
        }
    }
}
