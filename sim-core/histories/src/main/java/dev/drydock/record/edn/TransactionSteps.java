package dev.drydock.record.edn;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The steps of all events of a history of transactions, in columns at 16 bytes each. Reads of a list share its elements as long as each
 * continues the one before.
 */
final class TransactionSteps {
    /** What a step does. */
    enum Kind {
        READ,
        WRITE,
        APPEND;

        /** Returns null for any other function. */
        static Kind named(EdnValue function) {
            if (function instanceof EdnValue.Sequence) {
                return null;
            }
            String name = function.name();
            RegisterFunction usual = RegisterFunction.named(name);
            if (usual == null) {
                return name.equalsIgnoreCase(CallReading.APPEND) || name.equals("a") ? APPEND : null;
            }
            return usual == RegisterFunction.READ ? READ : usual == RegisterFunction.WRITE ? WRITE : null;
        }
    }

    /** What is known of a key. */
    static final class Key {
        final String text;

        /** True once it is written as a register. */
        boolean written;

        /** The first record that appends to it; null for none. */
        RecordPlace appended;

        private SharedList latest;

        Key(String text) {
            this.text = text;
        }
    }

    /** The longest of several lists that begin alike. */
    private record SharedList(List<EdnValue> elements) {}

    private final Map<String, Key> known = new HashMap<>();
    private final Columns.Of<Kind> kinds = new Columns.Of<>();
    private final Columns.Of<Key> keys = new Columns.Of<>();

    /** A text, a {@link SharedList}, or null for nil. */
    private final Columns.Of<Object> values = new Columns.Of<>();

    private final Columns.Ints lengths = new Columns.Ints();
    private int size;

    int size() {
        return size;
    }

    /** Adds a step from a record of the file. */
    void add(Kind kind, EdnValue key, EdnValue value, RawOperation source) {
        Key of = known.computeIfAbsent(key.text(), Key::new);
        of.written |= kind == Kind.WRITE;
        of.appended = kind == Kind.APPEND && of.appended == null ? source.recordPlace() : of.appended;
        kinds.set(size, kind);
        keys.set(size, of);
        if (kind == Kind.READ && value instanceof EdnValue.Sequence list) {
            values.set(size, share(of, list.elements()));
            lengths.set(size, list.elements().size());
        } else if (!value.isNil()) {
            values.set(size, value.text());
        }
        size++;
    }

    private static SharedList share(Key key, List<EdnValue> read) {
        List<EdnValue> longest = key.latest == null ? List.of() : key.latest.elements();
        int common = 0;
        while (common < Math.min(read.size(), longest.size()) && isSame(read.get(common), longest.get(common))) {
            common++;
        }
        if (key.latest == null || common < Math.min(read.size(), longest.size())) {
            key.latest = new SharedList(new ArrayList<>(read));
        } else if (common < read.size()) {
            longest.addAll(read.subList(common, read.size()));
        }
        return key.latest;
    }

    private static boolean isSame(EdnValue one, EdnValue other) {
        return one.text().equals(other.text());
    }

    Kind kind(int step) {
        return kinds.get(step);
    }

    Key key(int step) {
        return keys.get(step);
    }

    /** Returns true if a step read a list. A register may hold a list too, but that is one value. */
    boolean readsList(int step) {
        return values.get(step) instanceof SharedList && (!key(step).written || key(step).appended != null);
    }

    /** Returns the text of what a step read or wrote; null for nil. */
    String value(int step) {
        return values.get(step) instanceof SharedList list
                ? new EdnValue.Sequence(list.elements().subList(0, lengths.get(step))).text()
                : (String) values.get(step);
    }

    /** Returns the texts of the elements that a step read, if it {@link #readsList}. */
    List<String> list(int step) {
        List<EdnValue> elements = ((SharedList) values.get(step)).elements();
        int length = lengths.get(step);
        return new AbstractList<>() {
            @Override
            public String get(int index) {
                return elements.get(index).text();
            }

            @Override
            public int size() {
                return length;
            }
        };
    }
}
