package dev.drydock.check.explore;

import dev.drydock.protocol.Message;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.SearchBounds.Switch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks goals and progress, once for each combination of the nodes' states. There are far fewer of those than states. */
final class Combinations<S, M extends Message> {
    private static final int ENDINGS_IN_TASK = 32;
    private static final int MAX_ENDING_NODES = 200_000;

    private final Explorer<S, M> task;
    private final Nodes<S, M> nodes;
    private final Workers<S> workers;
    private final Replay<S, M> replay;
    private final Findings findings;
    private final int size;
    private final boolean checksProgress;
    private final List<Optional<S>> states;
    private final List<Optional<Role>> roles;
    /** Those with an ending that makes progress. */
    private final Seen ended = new Seen();
    /** The states of nodes in endings, most of which are beyond the bounds. They are only a cache. */
    private Nodes<S, M> endingNodes;

    // Of the current pass.
    private Seen seen = new Seen();
    private final BitSet reached = new BitSet();
    private boolean isOver;

    // Since the last check: the states with new combinations, their numbers, and the fingerprints of their nodes.
    private final States novel = new States();
    private long[] details = new long[2 << 6];

    Combinations(Explorer<S, M> task, Nodes<S, M> nodes, Workers<S> workers, Replay<S, M> replay, Findings findings) {
        this.task = task;
        this.nodes = nodes;
        this.workers = workers;
        this.replay = replay;
        this.findings = findings;
        size = task.bounds.nodes();
        checksProgress = task.bounds.has(Switch.PROGRESS);
        states = new ArrayList<>(Collections.nCopies(size, Optional.empty()));
        roles = new ArrayList<>(Collections.nCopies(size, Optional.empty()));
        endingNodes = nodes.unfolded();
    }

    void beginAgain() {
        seen = new Seen();
        reached.clear();
        isOver = false;
    }

    /** Takes note of a new state. */
    void add(int[] numbers, int start, long ofNodes, int state) {
        if (!isOver && seen.add(ofNodes)) {
            int place = 2 * novel.size();
            details = place < details.length ? details : Arrays.copyOf(details, 2 * place);
            details[place] = state;
            details[place + 1] = ofNodes;
            novel.add(numbers, start, Moves.NODES + size);
        }
    }

    /** Checks the new combinations, and returns the first without progress. */
    Optional<Exploration.Violation> check(Paths paths, boolean progress) {
        for (int state = 0; state < novel.size() && reached.cardinality() < task.goals.size(); state++) {
            checkGoals(state, paths);
        }
        Optional<Exploration.Violation> stuck = progress ? checkEndings(paths) : Optional.empty();
        novel.clear();
        isOver = !checksProgress && reached.cardinality() == task.goals.size();
        return stuck;
    }

    long bytes() {
        return seen.bytes() + ended.bytes();
    }

    private List<Integer> way(int state, Paths paths) {
        return paths.to((int) details[2 * state]);
    }

    private void checkGoals(int state, Paths paths) {
        for (int renaming = 0; renaming < nodes.symmetry.size(); renaming++) {
            for (int place = 0; place < size; place++) {
                Node<S> node =
                        nodes.image(nodes.node(novel.numbers[novel.start(state) + Moves.NODES + place]), renaming);
                states.set(node.value.number() - 1, node.state);
                roles.set(node.value.number() - 1, node.role);
            }
            for (int goal = reached.nextClearBit(0); goal < task.goals.size(); goal = reached.nextClearBit(goal + 1)) {
                if (task.goals.get(goal).holds().test(states, roles)) {
                    reached.set(goal);
                    findings.reached.put(goal, replay.way(way(state, paths), renaming));
                }
            }
        }
    }

    private Optional<Exploration.Violation> checkEndings(Paths paths) {
        if (endingNodes.size() > MAX_ENDING_NODES) {
            endingNodes = nodes.unfolded();
        }
        int[] open = IntStream.range(0, novel.size())
                .filter(state -> !ended.contains(details[2 * state + 1]))
                .toArray();
        boolean[] progresses = new boolean[open.length];
        workers.run(Math.ceilDiv(open.length, ENDINGS_IN_TASK), (worker, part) -> {
            Ending<S> ending = new Ending<>(nodes, endingNodes, size);
            for (int each = part * ENDINGS_IN_TASK;
                    each < Math.min(open.length, (part + 1) * ENDINGS_IN_TASK);
                    each++) {
                progresses[each] = ending.progresses(novel.numbers, novel.start(open[each]));
            }
        });
        for (int each = 0; each < open.length; each++) {
            Optional<Exploration.Violation> stuck =
                    progresses[each] ? Optional.empty() : replay.stuck(way(open[each], paths));
            if (stuck.isPresent()) {
                return stuck;
            }
            ended.add(details[2 * open[each] + 1]);
            findings.endings++;
        }
        return Optional.empty();
    }
}
