package dev.drydock.paxos.invariant;

import dev.drydock.paxos.invariant.News.Learned;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.LongMap;
import java.util.Optional;

/**
 * Validity, also called nontriviality: only a value that has been proposed may be chosen ("Paxos Made Simple", section
 * 2.1). Proposed values are client requests and values created by the protocol, such as no-ops.
 *
 * <p>Remembers the latest command and the latest read of every session, and accepts all earlier ones.
 *
 * @param <S> the state of one node
 * @param <B> the numbers of proposals
 * @param <V> the values
 */
public final class Validity<S, B extends Comparable<B>, V> extends NewsLaw<S, B, V> {
    private LongMap<ClientRequest> commands = LongMap.empty();
    private LongMap<ClientRequest> reads = LongMap.empty();

    /** Creates the invariant for one run. */
    public Validity(Changes<S, B, V> changes) {
        super("Validity", changes, News.ASKED | News.LEARNED);
    }

    @Override
    Optional<String> check(NodeId node, S state, News<B, V> news) {
        for (ClientRequest request : news.asked()) {
            remember(request);
        }
        for (Learned<V> learned : news.learned()) {
            Optional<ClientRequest> request = evidence().request(learned.value());
            if (request.isPresent() && !wasAsked(request.get())) {
                return Optional.of(node + " learned " + learned.value() + " for slot " + learned.slot()
                        + ", which no client had requested");
            }
        }
        return Optional.empty();
    }

    private void remember(ClientRequest request) {
        ClientRequest latest = latest(request);
        if (latest != null && number(request) < number(latest)) {
            return;
        }
        if (request.command().readOnly()) {
            reads = reads.with(request.id().session(), request);
        } else {
            commands = commands.with(request.id().session(), request);
        }
    }

    private boolean wasAsked(ClientRequest request) {
        ClientRequest latest = latest(request);
        return latest != null && (number(request) < number(latest) || request.equals(latest));
    }

    /** Returns the latest request of the same session and kind, or null. */
    private ClientRequest latest(ClientRequest request) {
        return (request.command().readOnly() ? reads : commands)
                .find(request.id().session());
    }

    private static long number(ClientRequest request) {
        return Math.abs(request.id().sequence());
    }
}
