package dev.drydock.paxos.multi.invariant;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Lists;
import dev.drydock.paxos.invariant.Changes;
import dev.drydock.paxos.invariant.GroupMemory;
import dev.drydock.paxos.invariant.News;
import dev.drydock.paxos.invariant.News.Accepted;
import dev.drydock.paxos.invariant.News.Learned;
import dev.drydock.paxos.multi.MultiPaxosState;
import dev.drydock.paxos.multi.log.Proposal;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WatchedParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * P2b: if a proposal with value v is chosen, then every higher-numbered proposal issued by any proposer has value v
 * ("Paxos Made Simple", section 2.2). Checked when a leader finds a value chosen in its ballot, and when a leader
 * proposes. Remembers the leaders' proposals, and the ballots of chosen values, for the slots that some node may
 * still accept or learn.
 */
public final class ChosenStaysChosen implements Invariant<MultiPaxosState> {

    /** From this many proposals for a slot on, one replaces those of its value in earlier ballots, which can show no more. */
    private static final int MANY = 16;

    private record Chosen(Ballot ballot, Value value) {}

    private final transient Changes<MultiPaxosState, Ballot, Value> changes;
    private final GroupMemory<Chosen> chosen = new GroupMemory<>();
    private final GroupMemory<List<Accepted<Ballot, Value>>> proposed = new GroupMemory<>();

    /** Creates the invariant for one run. */
    public ChosenStaysChosen(Changes<MultiPaxosState, Ballot, Value> changes) {
        this.changes = changes;
    }

    @Override
    public String name() {
        return "Chosen Stays Chosen (P2b)";
    }

    @Override
    public Optional<WatchedParts<MultiPaxosState>> watches() {
        return changes.watch(News.ACCEPTED | News.LEARNED | News.SNAPSHOT);
    }

    @Override
    public Optional<String> started(NodeId node, MultiPaxosState state) {
        forgetTrimmed(node, state);
        return Optional.empty();
    }

    @Override
    public Optional<String> stepped(NodeId node, MultiPaxosState before, MultiPaxosState after) {
        News<Ballot, Value> news = changes.between(before, after);
        Optional<String> broken = after.role() instanceof Leader ? check(node, before, after, news) : Optional.empty();
        forgetTrimmed(node, after);
        if (!news.accepted().isEmpty() || !news.learned().isEmpty()) {
            chosen.seen(node);
            proposed.seen(node);
        }
        return broken;
    }

    private void forgetTrimmed(NodeId node, MultiPaxosState state) {
        chosen.snapshot(node, state.log().trimmed());
        proposed.snapshot(node, state.log().trimmed());
    }

    private Optional<String> check(
            NodeId node, MultiPaxosState before, MultiPaxosState leader, News<Ballot, Value> news) {
        Ballot ballot = leader.promisedBallot();
        List<String> broken = new ArrayList<>();
        if (before.role() instanceof Leader && before.promisedBallot().equals(ballot)) {
            for (Learned<Value> learned : news.learned()) {
                Proposal own = before.log().open().find(learned.slot());
                if (own != null && own.ballot().equals(ballot) && chosen.find(learned.slot()) == null) {
                    checkChosen(learned.slot(), new Chosen(ballot, learned.value()), broken);
                }
            }
        }
        for (Accepted<Ballot, Value> proposal : news.accepted()) {
            if (proposal.ballot().proposer() == node.number()) {
                checkProposed(proposal, broken);
            }
        }
        return broken.isEmpty() ? Optional.empty() : Optional.of(broken.get(0));
    }

    private void checkChosen(long slot, Chosen found, List<String> broken) {
        chosen.put(slot, found);
        List<Accepted<Ballot, Value>> seen = proposed.find(slot);
        if (seen != null) {
            for (Accepted<Ballot, Value> proposal : seen) {
                compare(proposal, found, broken);
            }
        }
    }

    private void checkProposed(Accepted<Ballot, Value> proposal, List<String> broken) {
        List<Accepted<Ballot, Value>> seen = proposed.find(proposal.slot());
        if (seen != null && seen.size() >= MANY) {
            seen = seen.stream()
                    .filter(old -> old.ballot().isAfter(proposal.ballot())
                            || !old.value().equals(proposal.value()))
                    .toList();
        }
        proposed.put(proposal.slot(), seen == null ? List.of(proposal) : Lists.plus(seen, proposal));
        Chosen found = chosen.find(proposal.slot());
        if (found != null) {
            compare(proposal, found, broken);
        }
    }

    private static void compare(Accepted<Ballot, Value> proposal, Chosen found, List<String> broken) {
        if (proposal.ballot().isAfter(found.ballot()) && !proposal.value().equals(found.value())) {
            broken.add("in ballot " + proposal.ballot() + " " + proposal.value() + " was proposed for slot "
                    + proposal.slot() + ", though " + found.value() + " was chosen in ballot " + found.ballot());
        }
    }
}
