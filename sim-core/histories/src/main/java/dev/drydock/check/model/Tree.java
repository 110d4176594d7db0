package dev.drydock.check.model;

import dev.drydock.protocol.hash.SplitMix;
import dev.drydock.record.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * An immutable map whose versions share their memory. It is a treap whose priorities come from the keys, so equal maps have
 * the same shape, and comparing two versions takes only as long as their differences (Seidel and Aragon, "Randomized search
 * trees", 1996).
 */
final class Tree {
    static final Tree EMPTY = new Tree(null, null, null, null);

    private final Object key;
    private final Object value;
    private final Tree left;
    private final Tree right;
    private final int size;
    private final int hash;

    private Tree(Object key, Object value, Tree left, Tree right) {
        this.key = key;
        this.value = value;
        this.left = left;
        this.right = right;
        this.size = left == null ? 0 : left.size + right.size + 1;
        this.hash = left == null ? 0 : left.hash + right.hash + (int) mixed(priority(key) + Objects.hashCode(value));
    }

    private static long priority(Object key) {
        return mixed(key instanceof Long number ? number : Objects.hashCode(key));
    }

    private static long mixed(long number) {
        long bits = (number + 1) * SplitMix.GOLDEN_GAMMA;
        bits = (bits ^ (bits >>> 32)) * 0xD6E8FEB86659FD93L;
        return bits ^ (bits >>> 32);
    }

    /** Whole numbers come first, in their order. */
    private static int compare(Object one, Object other) {
        if (one instanceof Long number) {
            return other instanceof Long another ? number.compareTo(another) : -1;
        } else if (other instanceof Long) {
            return 1;
        }
        int byHash = Integer.compare(Objects.hashCode(one), Objects.hashCode(other));
        return byHash != 0 || Objects.equals(one, other)
                ? byHash
                : Call.text(one).compareTo(Call.text(other));
    }

    /** Returns true if this node belongs above one with that key. */
    private boolean isAbove(Object other) {
        int order = Long.compare(priority(key), priority(other));
        return size > 0 && (order > 0 || (order == 0 && compare(key, other) < 0));
    }

    int size() {
        return size;
    }

    boolean has(Object wanted) {
        return find(wanted).size > 0;
    }

    Object get(Object wanted, Object otherwise) {
        Tree found = find(wanted);
        return found.size == 0 ? otherwise : found.value;
    }

    private Tree find(Object wanted) {
        Tree node = this;
        for (int order; node.size > 0 && (order = compare(wanted, node.key)) != 0; ) {
            node = order < 0 ? node.left : node.right;
        }
        return node;
    }

    Tree with(Object added, Object held) {
        if (size == 0) {
            return new Tree(added, held, EMPTY, EMPTY);
        }
        int order = compare(added, key);
        if (order == 0) {
            return new Tree(key, held, left, right);
        } else if (order < 0) {
            Tree below = left.with(added, held);
            return below.isAbove(key)
                    ? new Tree(below.key, below.value, below.left, new Tree(key, value, below.right, right))
                    : new Tree(key, value, below, right);
        }
        Tree below = right.with(added, held);
        return below.isAbove(key)
                ? new Tree(below.key, below.value, new Tree(key, value, left, below.left), below.right)
                : new Tree(key, value, left, below);
    }

    Tree without(Object removed) {
        if (size == 0) {
            return this;
        }
        int order = compare(removed, key);
        return order == 0
                ? joined(left, right)
                : order < 0
                        ? new Tree(key, value, left.without(removed), right)
                        : new Tree(key, value, left, right.without(removed));
    }

    private static Tree joined(Tree low, Tree high) {
        if (low.size == 0 || high.size == 0) {
            return low.size == 0 ? high : low;
        }
        return low.isAbove(high.key)
                ? new Tree(low.key, low.value, low.left, joined(low.right, high))
                : new Tree(high.key, high.value, joined(low, high.left), high.right);
    }

    List<Object> keys() {
        List<Object> keys = new ArrayList<>(size);
        addKeys(keys);
        return keys;
    }

    private void addKeys(List<Object> keys) {
        if (size > 0) {
            left.addKeys(keys);
            keys.add(key);
            right.addKeys(keys);
        }
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Tree tree
                        && hash == tree.hash
                        && size == tree.size
                        && Objects.equals(key, tree.key)
                        && Objects.equals(value, tree.value)
                        && left.equals(tree.left)
                        && right.equals(tree.right));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
