package dev.drydock.program.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Numbers the requests of each client 1, 2, 3, as Maelstrom does. All nodes of a trial share it, because the answer may come
 * from another node than the one that was asked.
 */
public final class MessageIds {
    private final Map<Call, Integer> ids = new HashMap<>();
    private final Map<String, List<Call>> byClient = new HashMap<>();

    /** Returns the {@code msg_id} of a request; the same one if it is sent again. */
    synchronized int of(Call call) {
        return ids.computeIfAbsent(call, any -> {
            List<Call> sent = byClient.computeIfAbsent(call.client(), client -> new ArrayList<>());
            sent.add(call);
            return sent.size();
        });
    }

    /** Returns true if a client with this id has sent a request. */
    synchronized boolean isClient(String id) {
        return byClient.containsKey(id);
    }

    /** Returns the request that a client sent with a {@code msg_id}. */
    synchronized Optional<Call> call(String client, long id) {
        List<Call> sent = byClient.getOrDefault(client, List.of());
        return id >= 1 && id <= sent.size() ? Optional.of(sent.get((int) id - 1)) : Optional.empty();
    }
}
