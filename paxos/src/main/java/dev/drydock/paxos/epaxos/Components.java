package dev.drydock.paxos.epaxos;

import dev.drydock.protocol.ClientRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Finds the strongly connected components of a command's dependency graph, and has each executed after all components
 * that it leads to (Tarjan, "Depth-First Search and Linear Graph Algorithms", 1972). The search keeps its own stacks,
 * so that long chains of dependencies cannot overflow the thread's. It ends at the first dependency that is not
 * committed; components completed by then have been executed.
 *
 * <p>A command has an edge to the last interfering instance of each replica among its dependencies that waits for
 * execution. Earlier ones of that replica are reached from there, because each depends on the one before it. This
 * avoids most edges and gives the same components.
 *
 * <p>The searches of one object share the graph, so the state must not change between them except by execution.
 */
final class Components {
    /** The result of a search is worth storing if it has entered at least this many vertices. */
    private static final int LONG_SEARCH = 8;

    private static final Vertex[] NO_EDGES = {};

    /** A committed instance with its state. */
    record Member(Instance instance, InstanceState known) {}

    private static final class Vertex {
        private final Instance instance;

        private boolean lookedUp;

        /** The first {@link #edgeCount} are the edges found so far. */
        private Vertex[] edges = NO_EDGES;

        private int edgeCount;

        /** The instances of its command's part and session when it was looked up, in which edges are found. */
        private Interference part;

        private Interference session;

        /** How many of the two possible edges to each replica have been tried. */
        private int tried;

        private InstanceState known;

        /** The instance itself if it is not committed, or its first dependency that is not known; or null. */
        private Instance missing;

        private boolean executed;

        /** When a search last entered it, counted across all searches; 0 if none has. */
        private long index;

        private long lowLink;
        private int nextEdge;
        private Vertex belowOnPath;
        private Vertex belowInOpen;

        Vertex(Instance instance) {
            this.instance = instance;
        }
    }

    private final Step step;
    private final BiConsumer<Step, List<Member>> execute;
    private final boolean repeats;
    private final Map<Instance, Vertex> vertices = new HashMap<>();
    private long entered;
    private boolean tookBlocker;

    /** The top of the stack of vertices that lead from the root to where the search is. */
    private Vertex path;

    /** The top of the stack of vertices whose component is not complete. */
    private Vertex open;

    /**
     * @param repeats whether the searches start only from instances that were executed before. All their interfering
     *     dependencies are known then, so they do not wait for unknown ones.
     */
    Components(Step step, BiConsumer<Step, List<Member>> execute, boolean repeats) {
        this.repeats = repeats;
        this.step = step;
        this.execute = execute;
    }

    /**
     * Executes the components reachable from an instance, unless it is executed. Returns the first dependency that is
     * not committed or not known, or null.
     */
    Instance visit(Instance root) {
        return search(root, false);
    }

    /**
     * Does what {@link #visit} does, for an instance that has just been committed. No earlier search has passed through
     * it, so from a direct dependency it would only repeat that dependency's own search. It takes that search's result
     * from {@link Waits#blockers} instead, and a growing chain is not walked again for every link.
     */
    Instance visitCommitted(Instance root) {
        Instance missing = search(root, true);
        if (missing != null && (tookBlocker || entered >= LONG_SEARCH)) {
            step.become(step.state().withWaits(step.state().waits().blocked(root, missing)));
        }
        return missing;
    }

    private Instance search(Instance root, boolean justCommitted) {
        long first = entered + 1;
        path = null;
        open = null;
        Vertex known = vertices.get(root);
        Instance missing = enter(known == null ? new Vertex(root) : known);
        while (path != null && missing == null) {
            Vertex from = path;
            if (from.nextEdge == from.edgeCount && !findsEdge(from)) {
                leave(from);
                continue;
            }
            Vertex to = from.edges[from.nextEdge++];
            if (to.executed) {
                continue;
            }
            if (to.index >= first) {
                from.lowLink = Math.min(from.lowLink, to.index);
            } else {
                boolean onlyRootIsOpen = open.index == first;
                Instance blocker = justCommitted && onlyRootIsOpen ? blocker(to.instance) : null;
                tookBlocker = blocker != null;
                missing = tookBlocker ? blocker : enter(to);
            }
        }
        return missing;
    }

    /** Returns where the search from an instance ended when it was committed, if it would end there again; or null. */
    private Instance blocker(Instance instance) {
        Instance blocker = step.state().waits().blockers().find(instance.key());
        return blocker == null || step.state().space(blocker).isCommitted(blocker.number()) ? null : blocker;
    }

    /** Pushes a vertex on both stacks, unless it is executed. Returns what is missing for that, or null. */
    private Instance enter(Vertex vertex) {
        if (!vertex.lookedUp) {
            lookUp(vertex);
        }
        if (vertex.missing == null && !vertex.executed) {
            vertex.index = ++entered;
            vertex.lowLink = vertex.index;
            vertex.nextEdge = 0;
            vertex.belowOnPath = path;
            vertex.belowInOpen = open;
            path = vertex;
            open = vertex;
        }
        return vertex.missing;
    }

    private void leave(Vertex vertex) {
        path = vertex.belowOnPath;
        if (path != null) {
            path.lowLink = Math.min(path.lowLink, vertex.lowLink);
        }
        if (vertex.lowLink == vertex.index) {
            List<Member> component = new ArrayList<>(1);
            while (open != null && open.index >= vertex.index) {
                component.add(new Member(open.instance, open.known));
                open.executed = true;
                open = open.belowInOpen;
            }
            execute.accept(step, component);
        }
    }

    private void lookUp(Vertex vertex) {
        EPaxosState state = step.state();
        Space space = state.space(vertex.instance);
        InstanceState known = space.get(vertex.instance.number());
        vertex.known = known;
        vertex.lookedUp = true;
        if (vertex.instance.number() <= space.executed() || (known != null && known.isExecuted())) {
            vertex.executed = true;
        } else if (known == null || !known.isCommitted()) {
            vertex.missing = vertex.instance;
        } else {
            vertex.missing =
                    repeats ? null : state.firstUnknown(known.attributes().deps());
            if (vertex.missing == null) {
                ClientRequest command = known.command().orElseThrow();
                vertex.part = state.conflicts().part(command);
                vertex.session = state.conflicts().session(command);
            }
        }
    }

    /** Adds the next edge of a vertex, if it has one. A search that fails seldom needs more than the first. */
    private boolean findsEdge(Vertex from) {
        Deps deps = from.known.attributes().deps();
        while (from.tried < 2 * deps.size()) {
            int place = from.tried / 2;
            long number = (from.tried++ % 2 == 0 ? from.part : from.session).lastAwaiting(place, deps.at(place));
            if (number != 0 && (number != from.instance.number() || place != step.place(from.instance))) {
                addEdge(from, step.replicas().instance(place, number));
                return true;
            }
        }
        return false;
    }

    private void addEdge(Vertex from, Instance to) {
        if (from.edgeCount == 0) {
            // A root joins the graph only with its first edge, because without one it is on no cycle.
            vertices.putIfAbsent(from.instance, from);
        }
        if (from.edgeCount == from.edges.length) {
            from.edges = Arrays.copyOf(from.edges, 2 * from.edgeCount + 2);
        }
        from.edges[from.edgeCount++] = vertices.computeIfAbsent(to, Vertex::new);
    }
}
