package dev.drydock.record.course;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Ending;
import dev.drydock.record.Ending.State;
import java.util.List;
import java.util.Optional;

/**
 * Judges how a consensus group is left at the end of the load.
 *
 * @param connected the most running members that one of them exchanges messages with, including itself
 * @param hasMajority true if they are a majority
 * @param answers true if clients are still answered, as they may be with quorums that are no majority, or local reads
 * @param passing true if a fault or a restart is under way that would have ended later
 */
public record GroupEnding(int members, int connected, boolean hasMajority, boolean answers, boolean passing) {
    /** Returns the state of a group with these members, numbered from 0. */
    public static GroupEnding of(Connectivity group, List<Integer> members, boolean answers, boolean passing) {
        int connected = members.stream()
                .mapToInt(node -> (int) members.stream()
                        .filter(other -> group.reaches(node, other))
                        .count())
                .max()
                .orElse(0);
        return new GroupEnding(
                members.size(), connected, members.stream().anyMatch(group::hasQuorum), answers, passing);
    }

    /** Returns true if some operation was answered in the second half of the time since the last disturbance. */
    public static boolean answers(OperationStats operations, long lastDisturbance, long end) {
        return answers(operations.waiting().lastAnswer(), lastDisturbance, end);
    }

    /** Returns the same, given the time of the last answer. */
    public static boolean answers(long lastAnswer, long lastDisturbance, long end) {
        return lastAnswer > lastDisturbance + (end - lastDisturbance) / 2;
    }

    /**
     * Returns the ending; empty if the group is whole.
     *
     * @param reason why a member is missing; may be empty
     * @param lost true if it is missing for good, although nothing in the scenario keeps it away
     */
    public Optional<Ending> ending(String reason, boolean lost) {
        return ending("the group", reason, lost);
    }

    /**
     * Returns the ending of a group with a member that halted although no disk had a fault.
     *
     * @param stopsGroup true if that costs the majority, so that the check of progress fails the run instead
     */
    public Optional<Ending> afterHalt(String who, String member, String reason, boolean stopsGroup) {
        return ending(who, member + " halted although no disk had a fault: " + reason, !stopsGroup);
    }

    /** Returns the ending of a group with this name, such as {@code shard 7}. */
    public Optional<Ending> ending(String who, String reason, boolean lost) {
        if (connected >= members) {
            return Optional.empty();
        }
        String share = connected + " of " + CountText.of(members, "member");
        if (passing && !lost) {
            String state = hasMajority ? share : "no majority, only " + share;
            return Optional.of(Ending.noted(
                    "", State.RECOVERING, "the trial ends during a fault, while " + who + " has " + state));
        }
        String text = hasMajority
                ? who + " ends with only " + share + " available"
                : (answers ? who + " ends without a majority" : who + " is down at the end") + ", with only " + share;
        return Optional.of(Ending.of("", hasMajority ? State.SHORT : State.DOWN, lost, text, reason));
    }
}
