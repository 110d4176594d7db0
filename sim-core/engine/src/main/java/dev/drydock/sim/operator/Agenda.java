package dev.drydock.sim.operator;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.NodeId;
import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.fault.NodeMeans;
import dev.drydock.sim.fault.NodeSelector;
import dev.drydock.sim.fault.Selection;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The planned tasks of an operator, each with a random stream of its own. For the same seed the plan is the same in a
 * simulated and a live run.
 */
public final class Agenda {
    private final List<OperatorSpec> specs;
    private final long duration;
    private final List<RandomStream> streams = new ArrayList<>();

    /**
     * Creates an agenda.
     *
     * @param duration of the run: no task starts at or after this time
     * @param random the random streams of the run, by name
     */
    public Agenda(List<OperatorSpec> specs, long duration, Function<String, RandomStream> random) {
        this.specs = List.copyOf(specs);
        this.duration = duration;
        for (int task = 0; task < specs.size(); task++) {
            streams.add(random.apply("operator/" + task));
        }
    }

    int size() {
        return specs.size();
    }

    /** Returns the tasks that are planned for after the end of the run. */
    List<Miss> tooLate() {
        List<Miss> all = new ArrayList<>();
        for (OperatorSpec spec : specs) {
            long at = switch (spec) {
                case OperatorSpec.Once once ->
                    once.at().variance() == 0 ? (long) once.at().mean() : 0;
                case OperatorSpec.Repeated repeated -> repeated.fromNanos();
                case OperatorSpec.RandomTasks tasks -> tasks.fromNanos();
            };
            if (at >= duration) {
                all.add(Completeness.tooLate("a task of the operator", at, duration));
            }
        }
        return all;
    }

    /** Returns when a task is due first; {@link Long#MAX_VALUE} if never. */
    long first(int task) {
        RandomStream random = streams.get(task);
        return switch (specs.get(task)) {
            case OperatorSpec.Once once -> within(once.at().sample(random), duration);
            case OperatorSpec.Repeated repeated ->
                within(repeated.fromNanos(), repeated.untilNanos().orElse(duration));
            case OperatorSpec.RandomTasks tasks ->
                within(tasks.fromNanos() + tasks.every().sample(random), tasks.untilNanos());
        };
    }

    /** Returns when a task is due again; {@link Long#MAX_VALUE} if never. */
    long next(int task, long due) {
        RandomStream random = streams.get(task);
        return switch (specs.get(task)) {
            case OperatorSpec.Once once -> Long.MAX_VALUE;
            case OperatorSpec.Repeated repeated ->
                within(
                        due + repeated.every().sample(random),
                        repeated.untilNanos().orElse(duration));
            case OperatorSpec.RandomTasks tasks -> within(due + tasks.every().sample(random), tasks.untilNanos());
        };
    }

    /**
     * True if the scenario names the task, so that it is reported when there is no node for it; false for random tasks.
     */
    boolean isNamed(int task) {
        return !(specs.get(task) instanceof OperatorSpec.RandomTasks);
    }

    /** Returns the requests of a task that starts at this moment, in order. */
    List<AdminRequest> begin(int task, NodeMeans group, boolean busy) {
        RandomStream random = streams.get(task);
        return switch (specs.get(task)) {
            case OperatorSpec.Once once -> requests(once.task(), once.giveUpNanos(), group, random);
            case OperatorSpec.Repeated repeated -> requests(repeated.task(), repeated.giveUpNanos(), group, random);
            case OperatorSpec.RandomTasks tasks ->
                busy
                        ? List.of()
                        : new RandomTasks(tasks, group, random).draw().stream().toList();
        };
    }

    private static List<AdminRequest> requests(Task task, long giveUpNanos, NodeMeans group, RandomStream random) {
        return commands(task, group, random).stream()
                .map(command -> new AdminRequest(command, giveUpNanos, false))
                .toList();
    }

    private static List<? extends Administration> commands(Task task, NodeMeans group, RandomStream random) {
        return switch (task) {
            case Task.Add(NodeSelector chosen) -> each(chosen, Administration.AddMember::new, group, random);
            case Task.Remove(NodeSelector chosen) -> each(chosen, Administration.RemoveMember::new, group, random);
            case Task.Members(List<NodeId> members) -> List.of(new Administration.ChangeMembers(members));
            case Task.Transfer(Optional<NodeSelector> to) ->
                to.isEmpty()
                        ? List.of(new Administration.TransferLeadership(Optional.empty()))
                        : each(
                                to.get(),
                                node -> new Administration.TransferLeadership(Optional.of(node)),
                                group,
                                random);
        };
    }

    private static List<? extends Administration> each(
            NodeSelector selector,
            Function<NodeId, ? extends Administration> command,
            NodeMeans group,
            RandomStream random) {
        return new Selection(group).of(selector, random).stream().map(command).toList();
    }

    private long within(long at, long until) {
        return at < Math.min(until, duration) ? at : Long.MAX_VALUE;
    }
}
