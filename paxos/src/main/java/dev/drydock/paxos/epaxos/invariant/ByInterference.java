package dev.drydock.paxos.epaxos.invariant;

import dev.drydock.protocol.ClientRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One value for each thing that interfering commands share: a part of the state, or a client session.
 *
 * @param <V> the values
 */
abstract class ByInterference<V> {
    private final Map<String, V> parts = new HashMap<>();
    private final Map<Long, V> sessions = new HashMap<>();
    private final List<V> all = new ArrayList<>();

    /** Creates the value of a thing with a name such as {@code part a} or {@code session 7}. */
    abstract V create(String name, int replicas);

    /** Returns the value of the part that a command touches, in a group of this size. */
    final V part(ClientRequest request, int replicas) {
        String part = request.command().touches();
        V value = parts.get(part);
        return value == null ? add(parts, part, create("part " + part, replicas)) : value;
    }

    /** Returns the value of a command's session, in a group of this size. */
    final V session(ClientRequest request, int replicas) {
        long session = request.id().session();
        V value = sessions.get(session);
        return value == null ? add(sessions, session, create("session " + session, replicas)) : value;
    }

    /** Returns all values, oldest first. Callers must not change the list. */
    final List<V> all() {
        return all;
    }

    private <K> V add(Map<K, V> map, K key, V value) {
        map.put(key, value);
        all.add(value);
        return value;
    }
}
