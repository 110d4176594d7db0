package dev.example.kraft;

import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.guest.Host;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.RaftRequest;

/** Sends KRaft's requests, and matches the responses to them. KRaft's own timeout covers those that are lost. */
class Transport {
    private record Unsent(int node, ApiMessage data, Consumer<ApiMessage> onResponse) {}

    private final Host host;
    private final List<Unsent> unsent = new ArrayList<>();
    private final Map<Integer, Consumer<ApiMessage>> waiting = new HashMap<>();
    private int correlationIds;
    private int calls;

    Transport(Host host) {
        this.host = host;
    }

    /** Returns the number by which KRaft knows its next request. */
    public final int newCorrelationId() {
        return correlationIds++;
    }

    final void ask(int node, RaftRequest request, Consumer<ApiMessage> onResponse) {
        unsent.add(new Unsent(node, request.data(), onResponse));
    }

    /** Numbers and sends one turn's requests. They are sorted, because KRaft's order differs between JVMs. */
    final void sendRequests() {
        unsent.sort(Comparator.comparingInt(Unsent::node));
        for (Unsent request : unsent) {
            waiting.put(calls, request.onResponse());
            host.send(new NodeId(request.node()), Packet.request(host.seed(), calls++, request.data()));
        }
        unsent.clear();
    }

    /** Writes to the journal. The requests so far leave first, because a flush must hold back only later ones. */
    final void persist(JournalRecord record) {
        sendRequests();
        host.persist(record);
    }

    /** Drops a response to an earlier boot, as TCP would. Its number could match a new request. */
    final void receive(Packet response) {
        if (response.connection() == host.seed() && waiting.containsKey(response.call())) {
            waiting.remove(response.call()).accept(response.decode());
        }
    }

    /** Sends a response as soon as it is ready, so a leader's records can leave before it has flushed them. */
    final void answer(NodeId to, Packet request, CompletionStage<ApiMessage> response) {
        response.thenAccept(ready -> host.send(to, request.response(ready))).exceptionally(thrown -> {
            // The future would swallow it.
            host.execute(() -> {
                throw new IllegalStateException(
                        "cannot answer " + request.title() + ": " + thrown.getMessage(), thrown);
            });
            return null;
        });
    }
}
