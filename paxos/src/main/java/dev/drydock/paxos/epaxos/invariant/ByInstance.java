package dev.drydock.paxos.epaxos.invariant;

import dev.drydock.paxos.epaxos.Deps;
import dev.drydock.paxos.epaxos.invariant.Changes.Change;
import java.util.ArrayList;
import java.util.List;

/**
 * One value for each instance that has not been forgotten, in a list for each replica.
 *
 * @param <V> the values
 */
final class ByInstance<V> {

    private static final class Row<V> {
        private final List<V> values = new ArrayList<>();
        private long forgotten;
    }

    private final List<Row<V>> rows = new ArrayList<>();

    /** Returns the value of a changed instance, which must not be forgotten; null if there is none. */
    V get(Change change) {
        Row<V> row = row(change.place());
        int at = (int) (change.number() - row.forgotten - 1);
        return at < row.values.size() ? row.values.get(at) : null;
    }

    /** Sets the value of a changed instance, which must not be forgotten. */
    void put(Change change, V value) {
        Row<V> row = row(change.place());
        int at = (int) (change.number() - row.forgotten - 1);
        while (row.values.size() <= at) {
            row.values.add(null);
        }
        row.values.set(at, value);
    }

    /** Forgets these instances, which must include all that were forgotten before. */
    void forget(Deps instances) {
        for (int place = 0; place < instances.size(); place++) {
            Row<V> row = row(place);
            int count = (int) Math.min(row.values.size(), instances.at(place) - row.forgotten);
            row.values.subList(0, count).clear();
            row.forgotten = instances.at(place);
        }
    }

    /** Returns the number of instances that it has room for. */
    int size() {
        return rows.stream().mapToInt(row -> row.values.size()).sum();
    }

    private Row<V> row(int place) {
        while (rows.size() <= place) {
            rows.add(new Row<>());
        }
        return rows.get(place);
    }
}
