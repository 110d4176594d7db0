package dev.drydock.raft.invariant;

import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.NodeMap;
import dev.drydock.raft.RaftState;
import dev.drydock.raft.log.Log;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Candidate;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.Leader;
import java.util.List;
import java.util.Optional;

/**
 * Laws for a single state of a node, and for two successive states while it is up (Figure 2). Modelled on the checks in
 * LogCabin, by Raft's author.
 */
public final class StateLaws implements Invariant<RaftState> {
    private static final NodeMap<Progress> NO_PROGRESS = NodeMap.of(List.of(), Progress.unknown(0));

    @Override
    public String name() {
        return "State Laws";
    }

    @Override
    public Optional<String> started(NodeId node, RaftState state) {
        return broken(node, brokenLaw(state, NO_PROGRESS)).or(() -> broken(node, brokenLogLaw(state.log(), 0)));
    }

    @Override
    public Optional<String> stepped(NodeId node, RaftState before, RaftState after) {
        if (differOnlyInRole(before, after)) {
            return broken(node, brokenRoleLaw(after, checkedProgress(before, after)));
        }
        String law = brokenLaw(after, checkedProgress(before, after));
        if (law == null) {
            law = brokenLaw(before, after);
        }
        return broken(node, law);
    }

    @SuppressWarnings({"ReferenceEquality", "OptionalEquality"}) // only saves looking
    private static boolean differOnlyInRole(RaftState before, RaftState after) {
        return before.log() == after.log()
                && before.commitIndex() == after.commitIndex()
                && before.lastApplied() == after.lastApplied()
                && before.currentTerm() == after.currentTerm()
                && before.votedFor() == after.votedFor()
                && before.snapshots() == after.snapshots();
    }

    /** The progress that was checked before a step, if it is still as valid as it was. */
    private static NodeMap<Progress> checkedProgress(RaftState before, RaftState after) {
        return before.role() instanceof Leader leader
                        && after.log().lastIndex() >= before.log().lastIndex()
                ? leader.progress()
                : NO_PROGRESS;
    }

    /** @param law null if none is broken, as the methods below return it */
    private static Optional<String> broken(NodeId node, String law) {
        return law == null ? Optional.empty() : Optional.of(node + " breaks the rule that " + law);
    }

    private static String brokenLaw(RaftState state, NodeMap<Progress> checked) {
        if (state.lastApplied() > state.commitIndex()) {
            return "only committed entries are applied";
        }
        if (state.commitIndex() > state.log().lastIndex()) {
            return "only entries in the log are committed";
        }
        if (state.log().lastTerm() > state.currentTerm()) {
            return "no entry is of a term later than the current one";
        }
        if (state.log().baseIndex() > state.snapshots().lastIncludedIndex()) {
            return "only entries that a snapshot replaces are dropped";
        }
        if (state.snapshots().lastIncludedIndex() > state.lastApplied()) {
            return "a snapshot replaces only entries that were applied";
        }
        return brokenRoleLaw(state, checked);
    }

    private static String brokenRoleLaw(RaftState state, NodeMap<Progress> checked) {
        if (state.role() instanceof Leader leader) {
            return leader.reads().roundUnderWay() && state.log().term(state.commitIndex()) != state.currentTerm()
                    ? "a leader confirms reads only once it has committed an entry of its term"
                    : brokenLaw(state.log(), leader, checked);
        }
        if (state.role() instanceof Follower follower
                && follower.durableIndex() > state.log().lastIndex()) {
            return "a follower has written only entries of its log";
        }
        return state.role() instanceof Candidate && !state.votedFor().equals(Optional.of(state.self()))
                ? "a candidate has voted for itself"
                : null;
    }

    @SuppressWarnings("ReferenceEquality") // only saves looking
    private static String brokenLaw(Log log, Leader leader, NodeMap<Progress> checked) {
        if (leader.durableIndex() > log.lastIndex()) {
            return "a leader has written only entries of its log";
        }
        for (int place = 0; place < leader.progress().size(); place++) {
            Progress progress = leader.progress().valueAt(place);
            if (place < checked.size() && progress == checked.valueAt(place)) {
                continue;
            }
            if (progress.matchIndex() >= progress.nextIndex() || progress.nextIndex() > log.lastIndex() + 1) {
                return "matchIndex < nextIndex <= last index + 1";
            }
            if (progress.answered() > progress.sent() || progress.probe() > progress.sent()) {
                return "only messages that were sent are answered or awaited";
            }
        }
        return null;
    }

    private static String brokenLaw(RaftState before, RaftState after) {
        if (after.currentTerm() < before.currentTerm()) {
            return "the current term never decreases";
        }
        if (after.currentTerm() == before.currentTerm()
                && before.votedFor().isPresent()
                && !before.votedFor().equals(after.votedFor())) {
            return "a vote is given at most once in a term";
        }
        if (after.commitIndex() < before.commitIndex() || after.lastApplied() < before.lastApplied()) {
            return "the commit index and what is applied never decrease";
        }
        long kept = after.log().commonPrefix(before.log());
        if (kept < before.commitIndex()) {
            return "a committed entry stays in the log";
        }
        return brokenLogLaw(after.log(), kept + 1);
    }

    private static String brokenLogLaw(Log log, long first) {
        for (long index = Math.max(first, log.baseIndex() + 1); index <= log.lastIndex(); index++) {
            if (log.term(index) < log.term(index - 1)) {
                return "the terms of a log never descend";
            }
        }
        return null;
    }
}
