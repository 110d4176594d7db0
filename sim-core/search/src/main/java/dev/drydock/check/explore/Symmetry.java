package dev.drydock.check.explore;

import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The renamings of interchangeable nodes; number 0 renames nothing.
 *
 * <p>Nothing looks for names inside states or messages. The image of a state is <em>defined</em> as the state that the
 * renamed node reaches by the renamed inputs. Every step is taken under all renamings, and {@link #link} checks that the
 * results agree with all earlier ones. So folding rests on no promise of the protocol: if nodes do not act alike, as in
 * Paxos, whose ballots are ordered by node, the search notices and begins again without it.
 */
final class Symmetry {
    /** All orders of six nodes. */
    static final int MAX_RENAMINGS = 720;

    /** Reports that renamed nodes have acted differently. */
    static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1;

        Broken() {
            super("the nodes do not act alike", null, false, false);
        }
    }

    /** For each renaming, the new number of each node; index 0 is unused. */
    private final List<int[]> renamings = new ArrayList<>();
    /** The number of the renaming that is the second index, followed by the first. */
    private final int[][] product;

    /** Creates the renamings within classes: nodes with equal elements in this list, n1 first. */
    Symmetry(List<?> classes) {
        extend(classes, new int[classes.size() + 1], 1);
        Map<String, Integer> numbers = new HashMap<>();
        renamings.forEach(each -> numbers.put(Arrays.toString(each), numbers.size()));
        product = new int[size()][size()];
        for (int then = 0; then < size(); then++) {
            int[] second = renamings.get(then);
            for (int first = 0; first < size(); first++) {
                int[] both = renamings.get(first).clone();
                Arrays.setAll(both, node -> second[both[node]]);
                product[then][first] = numbers.get(Arrays.toString(both));
            }
        }
    }

    /** Returns the symmetry of nodes that all differ. */
    static Symmetry none(int nodes) {
        return new Symmetry(IntStream.range(0, nodes).boxed().toList());
    }

    /** Returns the number of renamings that these classes have. */
    static long count(List<?> classes) {
        long count = 1;
        for (int node = 0; node < classes.size(); node++) {
            count *= Collections.frequency(classes.subList(0, node + 1), classes.get(node));
        }
        return count;
    }

    private void extend(List<?> classes, int[] names, int node) {
        if (node == names.length) {
            renamings.add(names.clone());
            return;
        }
        for (int name = 1; name < names.length; name++) {
            int wanted = name;
            if (classes.get(name - 1).equals(classes.get(node - 1))
                    && Arrays.stream(names, 1, node).noneMatch(taken -> taken == wanted)) {
                names[node] = name;
                extend(classes, names, node + 1);
            }
        }
    }

    int size() {
        return renamings.size();
    }

    int rename(int renaming, int node) {
        return renamings.get(renaming)[node];
    }

    NodeId rename(int renaming, NodeId node) {
        return new NodeId(rename(renaming, node.number()));
    }

    /**
     * Records the images of an entry, which is the first of them, and with that the images of those images.
     *
     * @throws Broken if any of them has other images already
     */
    void link(IntFunction<? extends Numbered> images) {
        if (size() == 1) {
            return;
        }
        Numbered[] all = new Numbered[size()];
        Arrays.setAll(all, images);
        int checked = all[0].images == null ? all.length : 1;
        for (int first = 0; first < checked; first++) {
            int[] ids = new int[all.length];
            for (int then = 0; then < all.length; then++) {
                ids[then] = all[product[then][first]].id;
            }
            if (all[first].images == null) {
                all[first].images = ids;
            }
            require(Arrays.equals(all[first].images, ids));
        }
    }

    /** Throws {@link Broken} unless renamed nodes have acted alike. */
    static void require(boolean alike) {
        if (!alike) {
            throw new Broken();
        }
    }
}
