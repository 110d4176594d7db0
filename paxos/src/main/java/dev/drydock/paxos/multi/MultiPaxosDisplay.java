package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Phrases;
import dev.drydock.paxos.multi.log.Acceptance;
import dev.drydock.paxos.multi.log.Log;
import dev.drydock.paxos.multi.log.Proposal;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.role.Candidate;
import dev.drydock.paxos.multi.role.Follower;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.multi.role.MultiPaxosRole;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.StateView.Entry;
import dev.drydock.protocol.StateView.Fact;
import dev.drydock.protocol.StateView.Progress;
import dev.drydock.protocol.StateView.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Shows a node of Multi-Paxos to people. */
final class MultiPaxosDisplay implements Display<MultiPaxosState, MultiPaxosMessage> {

    @Override
    public String message(MultiPaxosMessage message) {
        return switch (message) {
            case MultiPaxosMessage.Prepare m ->
                "Prepare " + m.ballot() + " from slot " + m.firstSlot()
                        + (m.takesOver().equals(Ballot.NONE) ? "" : " taking over " + m.takesOver());
            case MultiPaxosMessage.Promise m ->
                "Promise " + m.ballot() + " from slot " + m.firstSlot() + " chosen=" + text(m.chosen()) + " decided="
                        + m.decided() + " accepted=" + accepted(m.accepted());
            case MultiPaxosMessage.Accept m ->
                "Accept #" + m.sequence() + " " + m.ballot() + " " + slots(m.firstSlot(), m.values()) + " decided="
                        + m.decided();
            case MultiPaxosMessage.Accepted m ->
                "Accepted #" + m.sequence() + " " + m.ballot() + " " + Phrases.slots(m.firstSlot(), m.lastSlot())
                        + " decided=" + m.decided();
            case MultiPaxosMessage.Nack m -> "Nack " + m.ballot() + " promised=" + m.promised();
            case MultiPaxosMessage.CatchUp m ->
                "CatchUp from slot " + m.firstSlot() + ", has " + m.offset() + " bytes of snapshot " + m.snapshotSlot();
            case MultiPaxosMessage.Decided m ->
                "Decided " + slots(m.firstSlot(), m.values()) + " decided=" + m.decided();
            case MultiPaxosMessage.SnapshotChunk m ->
                "SnapshotChunk of slot " + m.slot() + ": " + m.part().size() + " bytes of " + m.size() + " at "
                        + m.offset();
            case MultiPaxosMessage.TakeOver m -> "TakeOver " + m.ballot();
        };
    }

    @Override
    public String record(JournalRecord record) {
        return switch ((MultiPaxosRecord) record) {
            case MultiPaxosRecord.Promised saved -> "promised " + saved.ballot();
            case MultiPaxosRecord.AcceptedValues saved ->
                "accepted " + saved.ballot() + " " + slots(saved.firstSlot(), saved.values());
            case MultiPaxosRecord.ChosenValues saved -> "chosen " + slots(saved.firstSlot(), saved.values());
            case MultiPaxosRecord.DecidedSlots saved -> "decided " + saved.decided();
            case MultiPaxosRecord.TakenSnapshot saved ->
                "snapshot of slot " + saved.snapshot().slot() + " and the last "
                        + saved.tail().size() + " values";
        };
    }

    private static String slots(long first, List<Value> values) {
        return Phrases.slots(first, first + values.size() - 1) + (values.isEmpty() ? "" : " " + text(values));
    }

    private static String accepted(List<Acceptance> accepted) {
        StringJoiner texts = new StringJoiner(", ", "[", "]");
        accepted.forEach(one -> texts.add("slot " + one.slot() + ": " + text(one.proposal())));
        return texts.toString();
    }

    /** Returns a value with the ballot in which it was accepted. */
    static String text(Proposal proposal) {
        return word(proposal.value()) + " (ballot " + proposal.ballot() + ")";
    }

    static String text(List<Value> values) {
        StringJoiner texts = new StringJoiner(", ", "[", "]");
        values.forEach(value -> texts.add(word(value)));
        return texts.toString();
    }

    private static String word(Value value) {
        return value instanceof Value.NoOp ? "no-op" : text(value);
    }

    /** Returns the command in a value, the members of a reconfiguration, or {@code -} for a no-op. */
    static String text(Value value) {
        return switch (value) {
            case Value.NoOp noOp -> "-";
            case Value.Command command -> CommandText.brief(command.request().command());
            case Value.Reconfiguration change -> "{" + Phrases.nodes(change.members()) + "}";
        };
    }

    @Override
    public String epochName() {
        return "ballot";
    }

    @Override
    public boolean isVolatile(String fact) {
        return fact.equals("role") || fact.equals("lease");
    }

    @Override
    public StateView view(MultiPaxosState state, Window window) {
        Log log = state.log();
        long first = log.trimmed() + 1;
        List<Entry> entries = new ArrayList<>();
        for (long slot = Math.max(first, window.from());
                slot <= log.last() && slot < window.from() + window.count();
                slot++) {
            entries.add(entry(log, slot));
        }
        return new StateView(facts(state), first, log.last(), entries);
    }

    private static List<Fact> facts(MultiPaxosState state) {
        MultiPaxosRole role = state.role();
        int acceptors = state.configurations().current().size();
        return List.of(
                new Fact("role", role(role)),
                new Fact(
                        "promised",
                        state.promisedBallot().equals(Ballot.NONE)
                                ? ""
                                : state.promisedBallot().toString()),
                new Fact("leader", role instanceof Leader ? state.self().toString() : leader(role)),
                new Fact("promises from", promises(role, acceptors)),
                new Fact("decided up to", Long.toString(state.decided())),
                new Fact("proposed up to", role instanceof Leader leader ? Long.toString(leader.lastSlot()) : ""),
                new Fact("accepted by", role instanceof Leader leader ? acceptances(leader) : ""),
                new Fact("lease", state.lease().map(MultiPaxosDisplay::lease).orElse("")),
                new Fact(
                        "requests waiting",
                        role instanceof Leader leader
                                ? Integer.toString(
                                        leader.backlog().size() + leader.reads().size())
                                : ""));
    }

    private static String role(MultiPaxosRole role) {
        return switch (role) {
            case Leader leader -> "leader";
            case Candidate candidate -> "candidate";
            case Follower follower -> follower.acceptor() ? "follower" : "learner";
        };
    }

    private static String leader(MultiPaxosRole role) {
        return role.leaderHint().map(Object::toString).orElse("");
    }

    private static String promises(MultiPaxosRole role, int acceptors) {
        return switch (role) {
            case Leader leader -> Phrases.nodes(leader.phase1().promises());
            case Candidate candidate when candidate.phase1().promises().isEmpty() -> "none of " + acceptors + " yet";
            case Candidate candidate -> Phrases.nodes(candidate.phase1().promises()) + " of " + acceptors + " nodes";
            case Follower follower -> "";
        };
    }

    private static String acceptances(Leader leader) {
        StringJoiner nodes = new StringJoiner(", ");
        for (NodeId peer : leader.peers()) {
            long slot = leader.progressOf(peer).accepted().upTo();
            nodes.add(peer + ": " + (slot == 0 ? "no slots" : "up to slot " + slot));
        }
        return nodes.toString();
    }

    private static String lease(Ballot holder) {
        return "granted to n" + holder.proposer();
    }

    private static Entry entry(Log log, long slot) {
        String label = Long.toString(slot);
        if (slot <= log.decided()) {
            return new Entry(slot, label, "", text(log.get(slot)), Progress.APPLIED, "chosen and applied");
        }
        Proposal proposal = log.open().find(slot);
        return proposal == null
                ? new Entry(slot, label, "", "", Progress.EMPTY, "")
                : new Entry(
                        slot,
                        label,
                        proposal.ballot().toString(),
                        text(proposal.value()),
                        Progress.ACCEPTED,
                        "accepted in ballot " + proposal.ballot());
    }
}
