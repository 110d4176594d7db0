package dev.drydock.check.schedule;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.RequestId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The first part of a {@link FairEnding}, in which no client sends anything, because a next request hides many stalls. A leader
 * that stays in office must answer the writes that it has taken, and every member must apply what the leader has applied.
 *
 * <p>Only Raft promises this. Other protocols may leave a lost message to a client's retry, or to the next write. Even in Raft,
 * entries of earlier terms may wait for a new write.
 */
public final class QuietEnding {
    /** A log with the invariants of Figure 3 of the Raft paper counts as a Raft. */
    private static final List<String> OF_RAFT = List.of(
            "Election Safety", "Leader Append-Only", "Log Matching", "Leader Completeness", "State Machine Safety");

    /** Below the other clients of an ending, and far above those of a schedule. */
    private static final long FIRST_CLIENT = 999_000_000;

    // These name no node, since a reduced schedule must fail with the same words.
    private static final String UNANSWERED = "the leader does not answer a write that it has taken, although a majority"
            + " runs and no more messages are lost. A leader must send each entry until it is confirmed, and then commit"
            + " and apply it, without waiting for another request";
    private static final String UNAPPLIED = "a follower does not apply a write that the leader has applied, although no"
            + " more messages are lost. Heartbeats alone must bring every follower its missing entries and the commit"
            + " index, also after a restart";

    private QuietEnding() {}

    /** Whether a group is a Raft, and nothing has happened to it that may leave a node behind for good. */
    public static boolean isOwed(Group<?, ?> group) {
        return group.style().isLog()
                && !group.isTamperedWith()
                && group.invariants().stream().map(Invariant::name).toList().containsAll(OF_RAFT);
    }

    /** Whether the leader, if there is one, owes no answer, and no running member has applied less than it. */
    public static boolean isReached(Group<?, ?> group) {
        return !owesAnswer(group)
                && leader(group)
                        .allMatch(leader -> members(group)
                                .allMatch(node -> !node.isUp() || node.appliedWrites() >= leader.appliedWrites()));
    }

    /** Ends all faults of a group that owes a quiet ending, waits for it, and returns what is left undone. */
    static Optional<Breach> obstacle(Group<?, ?> group, FairSteps run) {
        if (!isOwed(group)) {
            return Optional.empty();
        }
        return withMinorityDown(group, run)
                .or(() -> {
                    run.endFaults();
                    return stall(group, run);
                })
                .flatMap(QuietEnding::breach);
    }

    private static Optional<String> stall(Group<?, ?> group, FairSteps run) {
        // Without a leader nothing is owed, but one may still be elected.
        return run.waitsFor(() -> group.leader().isPresent() && isReached(group))
                        || group.leader().isEmpty()
                ? Optional.empty()
                : Optional.of(owesAnswer(group) ? UNANSWERED : UNAPPLIED);
    }

    /** With learners, a majority need not be a quorum. So a missing answer counts only if further writes get one. */
    private static Optional<String> withMinorityDown(Group<?, ?> group, FairSteps run) {
        long down = members(group).filter(node -> !node.isUp()).count();
        group.mend();
        return down == 0 || 2 * down >= members(group).count()
                ? Optional.empty()
                : stall(group, run).filter(how -> !owesAnswer(group) || servesFurtherWrites(group, run));
    }

    private static boolean servesFurtherWrites(Group<?, ?> group, FairSteps run) {
        int before = group.acknowledged();
        return run.serves(
                FairRun.ROUNDS,
                round -> new ClientRequest(new RequestId(FIRST_CLIENT + round, 1), Word.write("further" + round)),
                () -> group.acknowledged() > before);
    }

    private static boolean owesAnswer(Group<?, ?> group) {
        return leader(group).anyMatch(leader -> leader.taken.stream().anyMatch(group.laws()::isWaiting));
    }

    private static Stream<GroupNode<?, ?>> leader(Group<?, ?> group) {
        return group.leader().stream().map(group::node);
    }

    private static Stream<GroupNode<?, ?>> members(Group<?, ?> group) {
        return IntStream.range(1, group.size() + 1)
                .<GroupNode<?, ?>>mapToObj(group::node)
                .filter(node -> !node.spare());
    }

    private static Optional<Breach> breach(String how) {
        return Optional.of(new Breach(FairEnding.LAW, "if clients send nothing from here on, " + how));
    }
}
