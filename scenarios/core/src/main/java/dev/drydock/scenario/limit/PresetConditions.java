package dev.drydock.scenario.limit;

import dev.drydock.raft.RaftOptions;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.course.OperationCause;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Preset;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.operator.OperatorSpec;
import dev.drydock.sim.operator.RandomTask;
import dev.drydock.sim.operator.Task;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.Contact;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.Optional;
import java.util.function.Predicate;

/** When a scenario with {@code nodes.like} meets a rule for members or clients that is different in the real store. */
final class PresetConditions {
    private PresetConditions() {}

    static boolean addsToEtcd(Situation at) {
        return at.isLike(Preset.ETCD) && addsAtRisk(at);
    }

    static boolean addsToZooKeeper(Situation at) {
        return at.isLike(Preset.ZOOKEEPER) && addsAtRisk(at);
    }

    /** Without faults, two or more old members are a majority of the new group too. */
    private static boolean addsAtRisk(Situation at) {
        return asksOfClients(at)
                && holds(
                        at,
                        cluster -> !cluster.group().spares().isEmpty()
                                && cluster.operator().stream().anyMatch(PresetConditions::adds)
                                && (hasFaults(at, cluster)
                                        || cluster.group().members().size() == 1));
    }

    /** A loss of the quorum lasts longer than an election that takes two rounds. */
    static boolean removesQuorum(Situation at) {
        return asksOfClients(at)
                && holds(
                        at,
                        cluster -> hasFaults(at, cluster)
                                && cluster.operator().stream().anyMatch(each -> does(each, Task.Remove.class))
                                && cluster.group().protocol().options() instanceof RaftOptions raft
                                && at.mean(Measures.LEADERLESS_LONGEST)
                                        > 2.0
                                                * (raft.watchConnections()
                                                        ? raft.electionDelay().toNanos()
                                                        : raft.electionTimeout().maxNanos()));
    }

    static boolean redirectsWrites(Situation at) {
        boolean loses = at.results().causes().stream()
                .anyMatch(each -> each.fate().isLoss() && each.cause().name().equals(OperationCause.REDIRECT.id()));
        return (loses || at.movesLatency(Double.POSITIVE_INFINITY) || asksOfCounts(at))
                && holds(at, cluster -> cluster.group().count() > 1)
                && clients(
                        at,
                        load -> load.operations().read() < 1
                                && (load.stays() || load.clients().contact().equals(Optional.of(Contact.NEAREST))));
    }

    static boolean syncsReads(Situation at) {
        boolean latency = at.asked().stream()
                .map(MeasureSummary::measure)
                .anyMatch(each -> each.is(Traits.Kind.LATENCY)
                        && (each.name().contains("read.") || each.name().contains("all.")));
        boolean atCapacity =
                GroupConditions.isOverloaded(at) || clients(at, load -> load.starts() instanceof ArrivalSpec.Closed);
        return at.isLike(Preset.ZOOKEEPER)
                && (latency || (atCapacity && asksOfCounts(at)))
                && !at.trial().readsMayBeStale()
                && holds(at, cluster -> cluster.group().count() > 1)
                && clients(at, load -> load.operations().read() > 0);
    }

    static boolean readsAtLearner(Situation at) {
        return at.isLike(Preset.ETCD)
                && asksOfClients(at)
                && !at.trial().readsMayBeStale()
                && holds(
                        at,
                        cluster -> !cluster.group().protocol().learners().isEmpty()
                                && cluster.group().protocol().options() instanceof RaftOptions raft
                                && raft.followerReads())
                && clients(
                        at,
                        load -> load.operations().read() > 0
                                && load.clients().resolved(false).reads().orElseThrow() == Contact.NEAREST);
    }

    static boolean resendsInOverload(Situation at) {
        return GroupConditions.isOverloaded(at)
                && at.mean(Measures.RETRIES) > 0
                && clients(
                        at,
                        load -> load.operations().read() < 1
                                && load.resend().orElse(true)
                                && load.giveUpNanos() > load.timeoutNanos());
    }

    private static boolean adds(OperatorSpec spec) {
        return spec instanceof OperatorSpec.RandomTasks random
                ? random.kinds().contains(RandomTask.ADD) || random.kinds().contains(RandomTask.REPLACE)
                : does(spec, Task.Add.class);
    }

    /** A new list of members can both add and remove. */
    private static boolean does(OperatorSpec spec, Class<? extends Task> kind) {
        Predicate<Task> matches = task -> kind.isInstance(task) || task instanceof Task.Members;
        return (spec instanceof OperatorSpec.Once once && matches.test(once.task()))
                || (spec instanceof OperatorSpec.Repeated repeated && matches.test(repeated.task()));
    }

    private static boolean hasFaults(Situation at, ClusterSpec cluster) {
        return !cluster.faults().isEmpty() || !cluster.group().down().isEmpty() || GroupConditions.hadCrash(at);
    }

    private static boolean asksOfCounts(Situation at) {
        return at.asks(Measures.THROUGHPUT, "operations.", "lost.");
    }

    private static boolean asksOfClients(Situation at) {
        return asksOfCounts(at)
                || at.asksOfService()
                || at.movesLatency(Double.POSITIVE_INFINITY)
                || at.asks(Measures.OUTAGE, Measures.UNAVAILABILITY, Measures.RECOVERY, "leaderless.");
    }

    private static boolean clients(Situation at, Predicate<WorkloadSpec> test) {
        return holds(at, cluster -> cluster.workload().filter(test).isPresent());
    }

    /** Returns true if the group has a preset, and passes the test. */
    private static boolean holds(Situation at, Predicate<ClusterSpec> test) {
        return at.scenario().nodes().flatMap(Nodes::like).isPresent()
                && at.trial().cluster().filter(test).isPresent();
    }
}
