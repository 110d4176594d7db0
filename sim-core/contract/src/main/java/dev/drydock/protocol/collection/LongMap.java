package dev.drydock.protocol.collection;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * An immutable map from numbers to values, in ascending order of the numbers (negative ones come last). Versions share
 * structure: a change copies one short path, and comparing related versions only visits what differs.
 *
 * <p>The map is a tree with up to 32 children per node, one for each value of five bits of the number, highest bits
 * first. Only leaves may have a single child (Okasaki and Gill, "Fast Mergeable Integer Maps", 1998), so that the
 * tree's shape depends only on the numbers.
 *
 * @param <V> the values, immutable and not null
 */
public final class LongMap<V> {
    private static final int BITS = 5;
    private static final int MASK = (1 << BITS) - 1;
    private static final LongMap<?> EMPTY = new LongMap<>(null);

    /** Receives entries. */
    @FunctionalInterface
    public interface Visitor<V> {
        /** Handles one entry. */
        void visit(long key, V value);
    }

    /** Receives the values that two versions have for a number; null for a missing one. */
    @FunctionalInterface
    public interface Difference<V> {
        /** Handles one number. */
        void visit(long key, V before, V after);
    }

    /** A subtree: entries whose numbers differ only in their last {@code shift + 5} bits. */
    private static final class Node {
        /** The smallest number that this subtree can contain. */
        private final long first;

        /** Position of the five bits that select a child. If 0, the children are values, otherwise nodes. */
        private final int shift;

        private final int bitmap;
        private final Object[] children;
        private final int size;

        Node(long first, int shift, int bitmap, Object[] children, int size) {
            this.first = first;
            this.shift = shift;
            this.bitmap = bitmap;
            this.children = children;
            this.size = size;
        }

        static Node of(long key, Object value) {
            return new Node(key & ~MASK, 0, 1 << (key & MASK), new Object[] {value}, 1);
        }

        boolean spans(long key) {
            return (key ^ first) >>> shift >>> BITS == 0;
        }

        /** Returns a bitmap of the values that the five bits at a position have in this subtree. */
        int digits(int at) {
            return at == shift ? bitmap : 1 << digit(first, at);
        }

        Object child(int digit) {
            int bit = 1 << digit;
            return (bitmap & bit) == 0 ? null : children[Integer.bitCount(bitmap & (bit - 1))];
        }

        /** Returns a copy with a child replaced, or removed if it is null; null if nothing remains. */
        Node with(int digit, Object child) {
            int bit = 1 << digit;
            int place = Integer.bitCount(bitmap & (bit - 1));
            boolean there = (bitmap & bit) != 0;
            int newSize = size + (child == null ? 0 : count(child)) - (there ? count(children[place]) : 0);
            if (there && child != null) {
                Object[] changed = children.clone();
                changed[place] = child;
                return new Node(first, shift, bitmap, changed, newSize);
            }
            Object[] changed = new Object[children.length + (there ? -1 : 1)];
            System.arraycopy(children, 0, changed, 0, place);
            if (there) {
                System.arraycopy(children, place + 1, changed, place, changed.length - place);
            } else {
                changed[place] = child;
                System.arraycopy(children, place, changed, place + 1, children.length - place);
            }
            return shortest(bitmap ^ bit, changed, newSize);
        }

        /** Creates a node with these children, or returns the only child if it is a node. */
        Node shortest(int newBitmap, Object[] changed, int newSize) {
            if (changed.length == 0 || (changed.length == 1 && shift > 0)) {
                return changed.length == 0 ? null : (Node) changed[0];
            }
            return new Node(first, shift, newBitmap, changed, newSize);
        }

        int count(Object child) {
            return shift == 0 ? 1 : ((Node) child).size;
        }
    }

    private final Node root;

    private LongMap(Node root) {
        this.root = root;
    }

    /** Returns the empty map. */
    @SuppressWarnings("unchecked") // it has no values of any kind
    public static <V> LongMap<V> empty() {
        return (LongMap<V>) EMPTY;
    }

    /** Returns the number of entries. */
    public int size() {
        return root == null ? 0 : root.size;
    }

    /** Returns true if the map has no entries. */
    public boolean isEmpty() {
        return root == null;
    }

    /** Returns the value for a number, or null. */
    @SuppressWarnings("unchecked") // only values are ever stored
    public V find(long key) {
        Node leaf = leafOf(key);
        return leaf == null ? null : (V) leaf.child(digit(key, 0));
    }

    /** Returns the leaf that spans a number, or null. */
    private Node leafOf(long key) {
        Node node = root;
        while (node != null && node.shift > 0) {
            node = (Node) node.child(digit(key, node.shift));
        }
        return node != null && node.spans(key) ? node : null;
    }

    /** Returns the value for a number; empty if there is none. */
    public Optional<V> get(long key) {
        return Optional.ofNullable(find(key));
    }

    /** Returns true if there is a value for a number. */
    public boolean contains(long key) {
        return find(key) != null;
    }

    /**
     * Returns the first number in order.
     *
     * @throws IllegalStateException if the map is empty
     */
    public long firstKey() {
        if (root == null) {
            throw new IllegalStateException("an empty map has no first key");
        }
        return firstKey(root);
    }

    /** Returns the last number in order, or {@code none} if the map is empty. */
    public long lastKeyOr(long none) {
        if (root == null) {
            return none;
        }
        Node node = root;
        while (node.shift > 0) {
            node = (Node) node.children[node.children.length - 1];
        }
        return node.first + MASK - Integer.numberOfLeadingZeros(node.bitmap);
    }

    /** Returns the first number that is greater than this one; -1 if there is none. No number may be negative. */
    public long keyAbove(long key) {
        return root == null ? -1 : keyAbove(root, key);
    }

    /** Returns this map with a value for a number; the same map if it already contains that very object. */
    public LongMap<V> with(long key, V value) {
        return withRoot(put(root, key, Objects.requireNonNull(value)));
    }

    /**
     * Returns this map with values for consecutive numbers, none of which is negative. Copies one path for up to 32 of
     * them.
     *
     * @param values gives the value of the number {@code first + i} for each i below {@code count}
     */
    public LongMap<V> withRun(long first, int count, IntFunction<? extends V> values) {
        Node tree = root;
        for (int done = 0; done < count; ) {
            long key = first + done;
            Object[] run = new Object[Math.min(count - done, MASK + 1 - digit(key, 0))];
            for (int i = 0; i < run.length; i++) {
                run[i] = Objects.requireNonNull(values.apply(done++));
            }
            tree = putRun(tree, key, run);
        }
        return withRoot(tree);
    }

    /**
     * Tests the values of consecutive numbers in order, until one is missing or fails. Follows one path for up to 32 of
     * them.
     *
     * @param first not negative
     * @param last the last number to test
     * @return the last number that passed; {@code first - 1} if none did
     */
    @SuppressWarnings("unchecked") // only values are ever stored
    public long endOfRun(long first, long last, Predicate<? super V> test) {
        Node leaf = null;
        long key = first;
        for (; key <= last; key++) {
            if (leaf == null || digit(key, 0) == 0) {
                leaf = leafOf(key);
            }
            Object value = leaf == null ? null : leaf.child(digit(key, 0));
            if (value == null || !test.test((V) value)) {
                break;
            }
        }
        return key - 1;
    }

    /** Returns this map without a number. */
    public LongMap<V> without(long key) {
        return withRoot(put(root, key, null));
    }

    /**
     * Returns the entries with numbers greater than this one; the same map if that is all of them. The map must not
     * contain negative numbers.
     */
    public LongMap<V> above(long key) {
        return withRoot(above(root, key));
    }

    /** Visits all entries in order. */
    public void forEach(Visitor<? super V> visitor) {
        forEachChange(empty(), visitor);
    }

    /** Visits the entries that are new or have another value than in an earlier version. */
    @SuppressWarnings("ReferenceEquality") // what is shared is alike
    public void forEachChange(LongMap<V> before, Visitor<? super V> visitor) {
        if (root != null && root != before.root) {
            forEachDifference(before, (key, old, now) -> {
                if (now != null) {
                    visitor.visit(key, now);
                }
            });
        }
    }

    /** Visits all differences from an earlier version. */
    public void forEachDifference(LongMap<V> before, Difference<? super V> difference) {
        compare(before.root, root, true, difference);
    }

    /**
     * Visits the numbers whose values are other objects than in an earlier version. They may still be equal, which is
     * quicker not to find out if the values are large.
     */
    public void forEachReplacement(LongMap<V> before, Difference<? super V> difference) {
        compare(before.root, root, false, difference);
    }

    /** Returns the number of values that satisfy a condition. */
    public int count(Predicate<? super V> condition) {
        return root == null ? 0 : count(root, condition);
    }

    /** Returns the numbers in ascending order. */
    public List<Long> keys() {
        List<Long> keys = new ArrayList<>(size());
        forEach((key, value) -> keys.add(key));
        return keys;
    }

    @SuppressWarnings("ReferenceEquality") // what is the same tree is the same map
    private LongMap<V> withRoot(Node changed) {
        return changed == root ? this : changed == null ? empty() : new LongMap<>(changed);
    }

    private static int digit(long key, int shift) {
        return (int) (key >>> shift) & MASK;
    }

    @SuppressWarnings("unchecked") // only values are ever stored
    private static <V> int count(Node node, Predicate<V> condition) {
        int count = 0;
        for (Object child : node.children) {
            count += node.shift > 0 ? count((Node) child, condition) : condition.test((V) child) ? 1 : 0;
        }
        return count;
    }

    private static long firstKey(Node tree) {
        Node node = tree;
        while (node.shift > 0) {
            node = (Node) node.children[0];
        }
        return node.first + Integer.numberOfTrailingZeros(node.bitmap);
    }

    private static long keyAbove(Node node, long key) {
        if (node.first > key) {
            return firstKey(node);
        }
        if (!node.spans(key)) {
            return -1;
        }
        int digit = digit(key, node.shift);
        long within = node.shift > 0 && node.child(digit) instanceof Node child ? keyAbove(child, key) : -1;
        int later = node.bitmap & (-2 << digit);
        if (within >= 0 || later == 0) {
            return within;
        }
        int next = Integer.numberOfTrailingZeros(later);
        return node.shift == 0 ? node.first + next : firstKey((Node) node.child(next));
    }

    /** Returns the tree with the value of a number replaced, or removed if it is null. */
    @SuppressWarnings("ReferenceEquality") // only saves copies
    private static Node put(Node node, long key, Object value) {
        if (node == null || !node.spans(key)) {
            return value == null ? node : node == null ? Node.of(key, value) : join(node, Node.of(key, value));
        }
        int digit = digit(key, node.shift);
        Object old = node.child(digit);
        Object child = node.shift == 0 ? value : put((Node) old, key, value);
        return child == old ? node : node.with(digit, child);
    }

    /** Returns the tree with the values of consecutive numbers that belong to one leaf. */
    private static Node putRun(Node node, long key, Object[] run) {
        int bits = -1 >>> (Integer.SIZE - run.length) << digit(key, 0);
        if (node == null || !node.spans(key)) {
            Node leaf = new Node(key & ~MASK, 0, bits, run, run.length);
            return node == null ? leaf : join(node, leaf);
        }
        int digit = digit(key, node.shift);
        if (node.shift > 0) {
            return node.with(digit, putRun((Node) node.child(digit), key, run));
        }
        Object[] merged = new Object[Integer.bitCount(node.bitmap | bits)];
        int before = Integer.bitCount(node.bitmap & ((1 << digit) - 1));
        int after = merged.length - before - run.length;
        System.arraycopy(node.children, 0, merged, 0, before);
        System.arraycopy(run, 0, merged, before, run.length);
        System.arraycopy(node.children, node.children.length - after, merged, before + run.length, after);
        return new Node(node.first, 0, node.bitmap | bits, merged, merged.length);
    }

    /** Joins two trees, neither of which contains the range of the other. */
    private static Node join(Node one, Node other) {
        int shift = commonShift(one, other);
        boolean ascending = digit(one.first, shift) < digit(other.first, shift);
        return new Node(
                one.first & -1L << shift << BITS,
                shift,
                one.digits(shift) | other.digits(shift),
                ascending ? new Object[] {one, other} : new Object[] {other, one},
                one.size + other.size);
    }

    @SuppressWarnings("ReferenceEquality") // only saves copies
    private static Node above(Node node, long key) {
        if (node == null || node.first > key) {
            return node;
        }
        if (!node.spans(key)) {
            return null;
        }
        int digit = digit(key, node.shift);
        Node part = node.shift == 0 ? null : above((Node) node.child(digit), key);
        int bitmap = (node.bitmap & (-2 << digit)) | (part == null ? 0 : 1 << digit);
        if (bitmap == node.bitmap && (part == null || part == node.children[0])) {
            return node;
        }
        int length = node.children.length;
        Object[] kept = Arrays.copyOfRange(node.children, length - Integer.bitCount(bitmap), length);
        if (part != null) {
            kept[0] = part;
        }
        int size = 0;
        for (Object child : kept) {
            size += node.count(child);
        }
        return node.shortest(bitmap, kept, size);
    }

    /** Returns the position of the five bits that select the child in the smallest tree that contains both. */
    private static int commonShift(Node one, Node other) {
        if (one == null || other == null) {
            return one == null ? other.shift : one.shift;
        }
        int highest = Long.SIZE - 1 - Long.numberOfLeadingZeros((one.first ^ other.first) | 1);
        return Math.max(highest / BITS * BITS, Math.max(one.shift, other.shift));
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // only values are stored; what is shared is alike
    private static <V> void compare(Node before, Node after, boolean byValue, Difference<V> difference) {
        if (before == after) {
            return;
        }
        if (before != null && after != null && before.first == after.first && before.shift == after.shift) {
            compareChildren(before, after, byValue, difference);
            return;
        }
        int shift = commonShift(before, after);
        int old = before == null ? 0 : before.digits(shift);
        int now = after == null ? 0 : after.digits(shift);
        for (int digits = old | now; digits != 0; digits &= digits - 1) {
            int digit = Integer.numberOfTrailingZeros(digits);
            Object one = (old >>> digit & 1) == 0 ? null : before.shift == shift ? before.child(digit) : before;
            Object other = (now >>> digit & 1) == 0 ? null : after.shift == shift ? after.child(digit) : after;
            if (shift > 0) {
                compare((Node) one, (Node) other, byValue, difference);
            } else {
                // Only a leaf without a counterpart gets here.
                difference.visit((before == null ? after : before).first + digit, (V) one, (V) other);
            }
        }
    }

    /** Compares two nodes that span the same numbers. */
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // only values are stored; what is shared is alike
    private static <V> void compareChildren(Node before, Node after, boolean byValue, Difference<V> difference) {
        // Mostly both begin with the digits 0, 1, 2 and so on, and only their last children differ.
        int aligned = Integer.numberOfTrailingZeros(~(before.bitmap & after.bitmap));
        int old = 0;
        while (old < aligned && before.children[old] == after.children[old]) {
            old++;
        }
        int now = old;
        for (int digits = (before.bitmap | after.bitmap) & (int) (-1L << old); digits != 0; digits &= digits - 1) {
            int bit = digits & -digits;
            Object one = (before.bitmap & bit) == 0 ? null : before.children[old++];
            Object other = (after.bitmap & bit) == 0 ? null : after.children[now++];
            if (one == other) {
                continue;
            }
            if (after.shift > 0) {
                compare((Node) one, (Node) other, byValue, difference);
            } else if (!byValue || !Objects.equals(one, other)) {
                difference.visit(after.first + Integer.numberOfTrailingZeros(bit), (V) one, (V) other);
            }
        }
    }

    @Override
    public boolean equals(Object other) {
        if (!(other instanceof LongMap<?> map) || map.size() != size()) {
            return false;
        }
        boolean[] differ = new boolean[1];
        compare(root, map.root, true, (key, mine, its) -> differ[0] = true);
        return !differ[0];
    }

    /** Uses only the size and the last few numbers with their values. */
    @Override
    public int hashCode() {
        long last = lastKeyOr(0);
        int hash = 31 * size() + Long.hashCode(last);
        for (long key = last; key >= 0 && key > last - 4; key--) {
            hash = 31 * hash + Objects.hashCode(find(key));
        }
        return hash;
    }

    @Override
    public String toString() {
        StringJoiner entries = new StringJoiner(", ", "{", "}");
        forEach((key, value) -> entries.add(key + "=" + value));
        return entries.toString();
    }
}
