package dev.drydock.record.edn;

import java.util.List;

/**
 * Detects whether the operations of a history name a key, as those of Jepsen's {@code independent} tests and of
 * Maelstrom's lin-kv do: {@code :value [key value]}. Invocations of reads show it, because they have the form {@code
 * [key nil]}. If there are none, all writes and compare-and-sets must have the form. A read invoked with {@code [nil
 * nil]} means that values are pairs of a version and a value.
 */
final class KeyDetector {
    private boolean named;
    private boolean versioned;
    private boolean readOfKey;
    private boolean readOfOne;
    private boolean readOfPair;
    private boolean otherOfOne;
    private boolean otherOfPair;

    /** Looks at an invocation; its key and its value may be null. */
    void add(RegisterFunction function, EdnValue key, EdnValue value) {
        named |= key != null;
        if (function == RegisterFunction.DELETE) {
            return;
        }
        List<EdnValue> pair = key == null ? pair(value) : null;
        if (function == RegisterFunction.READ) {
            boolean version = isUnknownVersion(pair);
            versioned |= version || isUnknownVersion(value) || (pair != null && isUnknownVersion(pair.get(1)));
            readOfKey |= !version && pair != null && (pair.get(1).isNil() || isUnknownVersion(pair.get(1)));
            readOfPair |= !version && pair != null;
            readOfOne |= version || pair == null;
        } else {
            boolean keyed = pair != null && (function == RegisterFunction.WRITE || pair(pair.get(1)) != null);
            otherOfPair |= keyed;
            otherOfOne |= !keyed;
        }
    }

    /** Returns true if operations name keys. */
    boolean keyed() {
        return named
                || readOfKey
                || (readOfPair && !readOfOne)
                || (!readOfPair && !readOfOne && otherOfPair && !otherOfOne);
    }

    /** Returns true if values are pairs of a version and the actual value, as in Jepsen's etcd test. */
    boolean versioned() {
        return versioned;
    }

    private static boolean isUnknownVersion(EdnValue value) {
        return isUnknownVersion(pair(value));
    }

    private static boolean isUnknownVersion(List<EdnValue> pair) {
        return pair != null && pair.get(0).isNil() && pair.get(1).isNil();
    }

    /** Returns the two elements of a pair, written as a tuple or as a map; null for any other value. */
    static List<EdnValue> pair(EdnValue value) {
        if (value == null) {
            return null;
        }
        EdnValue bare = value instanceof EdnValue.Tagged ? value.bare() : value;
        if (bare instanceof EdnValue.Sequence tuple && tuple.elements().size() == 2) {
            return tuple.elements();
        }
        if (bare instanceof EdnValue.Mapping map && map.get("key") != null) {
            EdnValue held = map.get("value");
            return List.of(map.get("key"), held == null ? EdnValue.Scalar.NIL : held);
        }
        if (bare instanceof EdnValue.Mapping map && map.entries().size() == 1) {
            var only = map.entries().entrySet().iterator().next();
            return List.of(only.getKey(), only.getValue());
        }
        return null;
    }
}
