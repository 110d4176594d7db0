package dev.drydock.protocol;

/**
 * The names for {@link Effects#count} from which the measure {@code fastCommits} is computed. A protocol with a fast path
 * counts each commit at the one node that decides it.
 */
public final class CommitCounts {

    /** Commits on the fast path. */
    public static final String FAST = "drydock.commits.fast";

    /** All other commits. */
    public static final String SLOW = "drydock.commits.slow";

    private CommitCounts() {}
}
