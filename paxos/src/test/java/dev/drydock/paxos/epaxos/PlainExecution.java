package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.epaxos.EPaxosMessage.Commit;
import dev.drydock.paxos.epaxos.EPaxosMessage.PreAccept;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The execution algorithm without shortcuts: every search starts afresh, and finds its edges by scanning. */
final class PlainExecution {
    private final List<NodeId> group;
    private final Map<Instance, ClientRequest> awaiting = new HashMap<>();
    private final Map<Instance, Value> committed = new HashMap<>();
    private final Map<Instance, List<Instance>> waiting = new TreeMap<>();
    private final List<ClientRequest> applied = new ArrayList<>();

    PlainExecution(List<NodeId> group) {
        this.group = group;
    }

    /** Handles the only PreAccept or Commit of an instance, and returns the commands that are executed. */
    List<ClientRequest> receive(EPaxosMessage message) {
        applied.clear();
        Instance instance = message instanceof Commit commit ? commit.instance() : ((PreAccept) message).instance();
        long wasKnown = known(instance.replica());
        if (message instanceof Commit commit) {
            committed.put(instance, commit.value());
            awaiting.remove(instance);
            commit.value().command().ifPresent(command -> awaiting.put(instance, command));
            execute(instance);
            resume(instance);
        } else if (!committed.containsKey(instance)) {
            awaiting.put(instance, ((PreAccept) message).command());
        }
        long isKnown = known(instance.replica());
        for (long number = wasKnown + 1; number <= isKnown; number++) {
            resume(new Instance(instance.replica(), number));
        }
        return List.copyOf(applied);
    }

    /** The instances that wait, for each missing one. */
    List<List<Instance>> waiting() {
        return List.copyOf(waiting.values());
    }

    private long known(NodeId replica) {
        Instance next = new Instance(replica, 1);
        while (awaiting.containsKey(next) || committed.containsKey(next)) {
            next = new Instance(replica, next.number() + 1);
        }
        return next.number() - 1;
    }

    private void resume(Instance missing) {
        List<Instance> resumed = waiting.remove(missing);
        if (resumed != null) {
            resumed.forEach(this::execute);
        }
    }

    private void execute(Instance root) {
        Instance missing = awaiting.containsKey(root) ? new Search().visit(root) : null;
        if (missing != null) {
            waiting.computeIfAbsent(missing, any -> new ArrayList<>()).add(root);
        }
    }

    /** Tarjan's algorithm, on the graph as it is when the search begins. */
    private final class Search {
        private final Map<Instance, ClientRequest> graph = new HashMap<>(awaiting);
        private final long[] known =
                group.stream().mapToLong(PlainExecution.this::known).toArray();
        private final List<Instance> open = new ArrayList<>();
        private final Map<Instance, Integer> lowLinks = new HashMap<>();

        Instance visit(Instance instance) {
            if (!committed.containsKey(instance)) {
                return instance;
            }
            Deps deps = committed.get(instance).attributes().deps();
            for (int place = 0; place < group.size(); place++) {
                if (known[place] < deps.at(place)) {
                    return new Instance(group.get(place), known[place] + 1);
                }
            }
            int index = open.size();
            open.add(instance);
            lowLinks.put(instance, index);
            for (Instance to : edges(graph.get(instance), deps)) {
                Instance missing = lowLinks.containsKey(to) ? null : visit(to);
                if (missing != null) {
                    return missing;
                }
                if (awaiting.containsKey(to)) {
                    lowLinks.merge(instance, lowLinks.get(to), Math::min);
                }
            }
            if (lowLinks.get(instance) == index) {
                List<Instance> component = open.subList(index, open.size());
                component.sort(Comparator.<Instance>comparingLong(
                                member -> committed.get(member).attributes().seq())
                        .thenComparing(Comparator.naturalOrder()));
                component.forEach(member -> applied.add(awaiting.remove(member)));
                component.clear();
            }
            return null;
        }

        private List<Instance> edges(ClientRequest command, Deps deps) {
            String part = command.command().touches();
            List<Instance> edges = new ArrayList<>();
            for (int place = 0; place < group.size(); place++) {
                addLast(edges, place, deps, other -> other.command().touches().equals(part));
                if (!command.command().readOnly()) {
                    addLast(
                            edges,
                            place,
                            deps,
                            other -> !other.command().readOnly()
                                    && other.id().session() == command.id().session());
                }
            }
            return edges;
        }

        private void addLast(List<Instance> edges, int place, Deps deps, Predicate<ClientRequest> condition) {
            for (long number = deps.at(place); number > 0; number--) {
                Instance instance = new Instance(group.get(place), number);
                if (graph.containsKey(instance) && condition.test(graph.get(instance))) {
                    edges.add(instance);
                    return;
                }
            }
        }
    }
}
