package dev.drydock.check.explore;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Numbers distinct values from 0. Only {@link #get} may be called without the search's lock. */
final class Table<K, T extends Numbered> {
    private final Map<K, T> byKey = new HashMap<>();
    private volatile Object[] byId = new Object[256];

    /** Returns the entry of a value, which is created if the value is new. */
    T intern(K key, Function<K, T> create) {
        T entry = byKey.get(key);
        if (entry == null) {
            entry = create.apply(key);
            entry.id = byKey.size();
            Object[] all = entry.id < byId.length ? byId : Arrays.copyOf(byId, 2 * entry.id);
            all[entry.id] = entry;
            byId = all;
            byKey.put(key, entry);
        }
        return entry;
    }

    @SuppressWarnings("unchecked") // Nothing else is stored.
    T get(int id) {
        return (T) byId[id];
    }

    /** Returns the image of an entry under a renaming. */
    T image(T entry, int renaming) {
        return renaming == 0 ? entry : get(entry.images[renaming]);
    }

    int size() {
        return byKey.size();
    }
}
