package dev.drydock.check.explore;

import dev.drydock.protocol.Role;
import dev.drydock.protocol.SearchGoal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Finds the first state that meets each goal. */
final class Goals<S> {
    private static final int COMBINATIONS_IN_TASK = 512;

    /** A goal is met by a combination whose nodes are renamed like this. */
    private record Hit(int goal, int combination, int renaming) {}

    private final List<SearchGoal<S>> all;
    private final Nodes<S, ?> nodes;
    private final int size;
    private final Workers workers;
    private final Replay<S, ?> replay;
    private final Findings findings;
    /** The goals that the current pass has reached. */
    private final BitSet reached = new BitSet();

    Goals(
            List<SearchGoal<S>> all,
            Nodes<S, ?> nodes,
            int size,
            Workers workers,
            Replay<S, ?> replay,
            Findings findings) {
        this.all = all;
        this.nodes = nodes;
        this.size = size;
        this.workers = workers;
        this.replay = replay;
        this.findings = findings;
    }

    void beginAgain() {
        reached.clear();
    }

    boolean areReached() {
        return reached.cardinality() == all.size();
    }

    /** Adds the ways to the goals that these combinations reach first to the findings. */
    void check(Combinations batch, Paths paths) {
        int tasks = areReached() ? 0 : Math.ceilDiv(batch.size(), COMBINATIONS_IN_TASK);
        List<List<Hit>> hits = new ArrayList<>(Collections.nCopies(tasks, List.of()));
        workers.run(tasks, task -> hits.set(task, hits(batch, task * COMBINATIONS_IN_TASK)));
        for (Hit hit : hits.stream().flatMap(List::stream).toList()) {
            if (!reached.get(hit.goal())) {
                reached.set(hit.goal());
                findings.reached.put(hit.goal(), replay.way(paths.to(batch.state(hit.combination())), hit.renaming()));
            }
        }
    }

    /** Returns the first hit of each open goal in one task. */
    private List<Hit> hits(Combinations batch, int first) {
        List<Hit> hits = new ArrayList<>();
        BitSet met = BitSet.valueOf(reached.toLongArray());
        List<Optional<S>> states = new ArrayList<>(Collections.nCopies(size, Optional.empty()));
        List<Optional<Role>> roles = new ArrayList<>(Collections.nCopies(size, Optional.empty()));
        for (int each = first; each < Math.min(batch.size(), first + COMBINATIONS_IN_TASK); each++) {
            int start = batch.states.start(each) + Moves.NODES;
            for (int renaming = 0; renaming < nodes.symmetry.size(); renaming++) {
                for (int place = start; place < start + size; place++) {
                    Node<S> node = nodes.image(nodes.node(batch.states.numbers[place]), renaming);
                    states.set(node.value.number() - 1, node.state);
                    roles.set(node.value.number() - 1, node.role);
                }
                for (int goal = met.nextClearBit(0); goal < all.size(); goal = met.nextClearBit(goal + 1)) {
                    if (all.get(goal).holds().test(states, roles)) {
                        met.set(goal);
                        hits.add(new Hit(goal, each, renaming));
                    }
                }
            }
        }
        return hits;
    }
}
