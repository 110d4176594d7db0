package dev.drydock.course.raft;

import dev.drydock.course.raft.Shape.Kind;
import dev.drydock.protocol.InputException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * What some fields, and all objects that they lead to, held at one moment.
 *
 * <p>It is restored into the very same objects. So none has to be constructed, and whatever refers to them stays right: shared
 * and cyclic references, inner classes, lambdas and comparators. Two snapshots are equal if their objects have the same classes,
 * values and references among each other.
 */
@SuppressWarnings("ReferenceEquality") // It is about the identity of objects.
final class Snapshot {
    /** Up to this many objects, a linear search is faster than a map. */
    private static final int FEW = 16;

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Saved(Object object, Shape shape, Object[] parts) {}

    private record Reference(int place) {}

    private final List<Saved> all = new ArrayList<>(4);

    /** All that {@code equals} compares. Most snapshots are never compared, so it is made when it is first needed. */
    private volatile Object[] content;

    private int hash;

    /**
     * @param fields reads the root
     * @throws InputException if an object cannot be saved; the message is for the student
     */
    Snapshot(Object root, Shape fields) {
        save(root, fields);
        Places places = new Places();
        for (int next = 0; next < all.size(); next++) {
            Saved saved = all.get(next);
            if (saved.shape.kind() != Kind.LEAF) {
                for (Object part : saved.parts) {
                    Shape shape = Shape.of(part);
                    if (shape.kind() != Kind.VALUE && places.of(part) < 0) {
                        save(part, shape);
                    }
                }
            }
        }
    }

    private void save(Object object, Shape shape) {
        Object[] parts;
        try {
            parts = shape.reader().apply(object);
        } catch (ConcurrentModificationException stale) {
            // The student's code can no longer read this sublist either.
            all.add(new Saved(object, JavaShapes.VALUE, new Object[0]));
            return;
        }
        if (parts == null) {
            throw unfit(
                    object,
                    switch (object) {
                        case Thread thread -> HiddenState.USE_TIMERS;
                        case Executor pool -> HiddenState.USE_TIMERS;
                        case RandomGenerator random -> "Use new Random(id)";
                        default ->
                            "Make it a local variable, and keep its data in numbers, strings, arrays, collections or classes of your own";
                    });
        }
        all.add(new Saved(object, shape, parts));
    }

    private InputException unfit(Object object, String advice) {
        return new InputException("the lab must save and restore your fields, but cannot do that with the "
                + object.getClass().getName().replaceFirst(".*\\.(Process)?", "") + " in " + fieldWith(object) + ". "
                + advice);
    }

    /** Returns the name of the nearest field that leads to an object. */
    private String fieldWith(Object object) {
        for (Saved saved : all) {
            for (int place = 0; place < saved.parts.length; place++) {
                if (saved.parts[place] == object) {
                    return place < saved.shape.fields().size()
                            ? Shape.nameOf(saved.shape.fields().get(place))
                            : fieldWith(saved.object);
                }
            }
        }
        throw new IllegalArgumentException("no field leads to it");
    }

    Object root() {
        return all.getFirst().object;
    }

    boolean canChange() {
        return all.stream().anyMatch(saved -> saved.shape.kind() != Kind.FIXED);
    }

    /** @throws InputException if that is impossible; the message is for the student */
    void restore() {
        restore(Kind.LEAF);
        restore(Kind.PLAIN);
        restore(Kind.COLLECTION);
        restore(Kind.SORTED);
        restore(Kind.VIEW);
    }

    private void restore(Kind kind) {
        for (int place = all.size() - 1; place >= 0; place--) {
            Saved saved = all.get(place);
            if (saved.shape.kind() == kind) {
                try {
                    saved.shape.writer().accept(saved.object, saved.parts);
                } catch (UnsupportedOperationException | ConcurrentModificationException view) {
                    throw unfit(
                            saved.object,
                            "It is a view of another collection; store a copy, such as new ArrayList<>(view)");
                }
            }
        }
    }

    /** Finds objects among those that are saved so far. */
    private final class Places {
        private IdentityHashMap<Object, Integer> known;

        /** Returns -1 for a new one. */
        int of(Object object) {
            if (all.size() <= FEW) {
                int place = all.size() - 1;
                while (place >= 0 && all.get(place).object != object) {
                    place--;
                }
                return place;
            } else if (known == null) {
                known = new IdentityHashMap<>();
            }
            for (int place = known.size(); place < all.size(); place++) {
                known.put(all.get(place).object, place);
            }
            return known.getOrDefault(object, -1);
        }
    }

    private Object[] content() {
        if (content == null) {
            List<Object> flat = new ArrayList<>();
            Places places = new Places();
            for (Saved saved : all) {
                flat.add(saved.object instanceof Enum<?> ? saved.object : saved.object.getClass());
                flat.add(saved.parts.length);
                for (Object part : saved.parts) {
                    boolean isValue =
                            saved.shape.kind() == Kind.LEAF || Shape.of(part).kind() == Kind.VALUE;
                    flat.add(isValue ? part : new Reference(places.of(part)));
                }
            }
            Object[] made = flat.toArray();
            hash = Arrays.deepHashCode(made);
            content = made;
        }
        return content;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Snapshot snapshot && Arrays.deepEquals(content(), snapshot.content());
    }

    @Override
    public int hashCode() {
        content();
        return hash;
    }

    @Override
    public String toString() {
        return Arrays.deepToString(content());
    }
}
