package dev.drydock.paxos.invariant;

import dev.drydock.paxos.invariant.News.Accepted;
import dev.drydock.paxos.invariant.News.Learned;
import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntBiFunction;

/**
 * Only a Chosen Value is Learned: a process never learns that a value has been chosen unless it actually has been
 * ("Paxos Made Simple", section 2.1): a quorum has accepted it under one ballot.
 *
 * <p>Checked when a slot is first learned; from then on {@link Agreement} covers it. Acceptances that a crash destroyed
 * before they were durable do not count. Remembers what was accepted for the slots that no node has learned.
 *
 * @param <S> the state of one node
 * @param <B> the numbers of proposals
 * @param <V> the values
 */
public final class OnlyChosenIsLearned<S, B extends Comparable<B>, V> extends NewsLaw<S, B, V> {
    private record Vote<B, V>(NodeId acceptor, B ballot, V value) {}

    private final ToIntBiFunction<S, B> quorum;
    private final SlotMemory<List<Vote<B, V>>> votes = new SlotMemory<>();

    /** The learned slots after the first that no node has learned; those before it are forgotten. */
    private final SlotMemory<Boolean> learned = new SlotMemory<>();

    /**
     * Creates the invariant for one run.
     *
     * @param quorum returns the number of acceptors that choose a value under a ballot, as far as a node knows
     */
    public OnlyChosenIsLearned(Changes<S, B, V> changes, ToIntBiFunction<S, B> quorum) {
        super("Only a Chosen Value is Learned", changes, News.ACCEPTED | News.LEARNED);
        this.quorum = quorum;
    }

    @Override
    Optional<String> checkStart(NodeId node, S state, News<B, V> news) {
        for (long slot = votes.forgotten() + 1; slot <= votes.limit(); slot++) {
            dropLost(node, slot, news.accepted());
        }
        return check(node, state, news);
    }

    private void dropLost(NodeId node, long slot, List<Accepted<B, V>> kept) {
        List<Vote<B, V>> cast = votes.find(slot);
        if (cast != null) {
            cast.removeIf(vote -> vote.acceptor().equals(node) && isLost(slot, vote, kept));
        }
    }

    private boolean isLost(long slot, Vote<B, V> vote, List<Accepted<B, V>> kept) {
        return kept.stream()
                .noneMatch(
                        accepted -> accepted.slot() == slot && accepted.ballot().compareTo(vote.ballot()) >= 0);
    }

    @Override
    Optional<String> check(NodeId node, S state, News<B, V> news) {
        for (Accepted<B, V> now : news.accepted()) {
            if (!isLearned(now.slot())) {
                add(now.slot(), new Vote<>(node, now.ballot(), now.value()));
            }
        }
        for (Learned<V> now : news.learned()) {
            if (!isLearned(now.slot())) {
                List<Vote<B, V>> cast = votesFor(now.slot());
                if (!isChosen(state, now.value(), cast)) {
                    return Optional.of(node + " learned " + now.value() + " for slot " + now.slot()
                            + ", which no quorum has accepted under one ballot: " + cast);
                }
                remember(now.slot());
            }
        }
        return Optional.empty();
    }

    private List<Vote<B, V>> votesFor(long slot) {
        if (votes.find(slot) == null) {
            votes.put(slot, new ArrayList<>());
        }
        return votes.find(slot);
    }

    private void add(long slot, Vote<B, V> vote) {
        List<Vote<B, V>> cast = votesFor(slot);
        for (Vote<B, V> known : cast) {
            if (known.acceptor().equals(vote.acceptor()) && known.equals(vote)) {
                return;
            }
        }
        cast.add(vote);
    }

    /** Tries the ballots of the latest votes first, since one of them has usually chosen the value. */
    private boolean isChosen(S learner, V value, List<Vote<B, V>> cast) {
        for (int last = cast.size() - 1; last >= 0; last--) {
            B ballot = cast.get(last).ballot();
            if (cast.get(last).value().equals(value)
                    && count(cast, ballot, value) >= quorum.applyAsInt(learner, ballot)) {
                return true;
            }
        }
        return false;
    }

    private int count(List<Vote<B, V>> cast, B ballot, V value) {
        int acceptors = 0;
        for (Vote<B, V> vote : cast) {
            acceptors += vote.ballot().compareTo(ballot) == 0 && vote.value().equals(value) ? 1 : 0;
        }
        return acceptors;
    }

    private boolean isLearned(long slot) {
        return slot <= learned.forgotten() || learned.find(slot) != null;
    }

    private void remember(long slot) {
        votes.remove(slot);
        learned.put(slot, true);
        while (isLearned(learned.forgotten() + 1)) {
            learned.forgetUpTo(learned.forgotten() + 1);
        }
        votes.forgetUpTo(learned.forgotten());
    }
}
