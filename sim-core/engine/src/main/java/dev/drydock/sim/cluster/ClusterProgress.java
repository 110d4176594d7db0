package dev.drydock.sim.cluster;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.ClientProgress;
import dev.drydock.sim.shard.ShardVerdicts;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Asks {@link ClientProgress} about a simulated group, and adds what only simulations have: shards, and clients that do not
 * keep trying.
 *
 * @param end when the load ended
 */
record ClusterProgress(ClusterSpec spec, Store<?, ?> store, long end) {
    Verdict verdict() {
        List<Verdict> ofGroups = store.verdicts(shard -> failure(shard).stream().toList());
        if (!ofGroups.isEmpty()) {
            return ofGroups.getFirst();
        }
        boolean hindered = store.groups.stream().anyMatch(ClusterProgress::isHindered);
        Verdict ofAll = withPatience(
                store.recorder.disturbances.progress(store.recorder.operations, hindered, disturbance(), end));
        if (store.recorder.answers == null) {
            return ofAll;
        } else if (ofAll.status() == Verdict.Status.BROKEN && shards().anyMatch(this::keepsUp)) {
            // The backlog of an overloaded shard is given up after the others have answered all they were asked.
            return doubt(store.causes::endsOverloaded).orElse(ofAll);
        }
        return ofAll.status() == Verdict.Status.HELD ? doubt(this::isSilent).orElse(ofAll) : ofAll;
    }

    private IntStream shards() {
        return IntStream.range(0, store.groups.size());
    }

    private boolean keepsUp(int shard) {
        return store.recorder.answers.lastAnswer(shard) > store.lastDisturbance()
                && !isSilent(shard)
                && !store.causes.endsOverloaded(shard);
    }

    private boolean isSilent(int shard) {
        long since = store.recorder.disturbances.lastFollowed(store.recorder.operations);
        return store.recorder.answers.isInDoubtAfter(shard, since)
                || stall(shard, since).isPresent();
    }

    /** The answers of other shards are no evidence for one whose last operations were lost. */
    private Optional<Verdict> doubt(IntPredicate lostItsLast) {
        List<Integer> silent = shards().filter(lostItsLast).boxed().toList();
        return silent.stream()
                .findFirst()
                .map(first -> Verdict.notChecked(
                        ClientProgress.NAME,
                        "not checked: " + store.name(first) + " did not answer its last operations, " + excuse(first)
                                + ShardVerdicts.others(silent.size())));
    }

    private String excuse(int shard) {
        if (isHindered(store.groups.get(shard))) {
            return "and faults lasted until the end";
        } else if (store.causes.endsOverloaded(shard)) {
            return "because it was overloaded";
        }
        return store.lastDisturbance() < 0
                ? "but they were too few to judge"
                : "but too few of them followed the last " + disturbance();
    }

    /** Returns how a group has failed, in ways that the answers to all clients need not show. A shard that is only behind with its work has not. */
    private Optional<Verdict> failure(int shard) {
        Cluster<?, ?> group = store.groups.get(shard);
        Optional<Verdict> halted = group.haltedForNothing()
                .map(node -> ClientProgress.halted(
                        store.name(shard, node), node.ownHalt().orElseThrow()));
        if (halted.isPresent()
                || store.recorder.answers == null
                || isHindered(group)
                || store.causes.endsOverloaded(shard)) {
            return halted;
        }
        return stall(shard, store.lastDisturbance())
                .map(words -> withPatience(Verdict.broken(ClientProgress.NAME, words)));
    }

    private Optional<String> stall(int shard, long since) {
        return store.recorder.answers.stallAfter(shard, since);
    }

    private static boolean isHindered(Cluster<?, ?> group) {
        return ClientProgress.isHindered(group.links, group.network.isPartitioned());
    }

    /**
     * Gives the group as long to recover as clients that keep trying would: those that do not lose operations during every
     * election.
     */
    private Verdict withPatience(Verdict judged) {
        Verdict progress = ClientProgress.unlessCutShort(judged, store.clients.wereCutShort());
        WorkloadSpec load = spec.workload().orElseThrow();
        boolean keepTrying = load.resendsTo(spec.group().protocol().provider()) && !load.stays();
        // Servers may stop calling early, as behind an open breaker.
        long loadEnd = load.hasArrivals() ? end : Math.max(store.clients.lastCall(), store.lastDisturbance());
        long calm = loadEnd - store.lastDisturbance();
        if (keepTrying
                || progress.status() != Verdict.Status.BROKEN
                || store.lastDisturbance() < 0
                || calm >= load.giveUpNanos()
                || store.recorder.operations.succeeded() == 0) {
            return progress;
        }
        return Verdict.notChecked(
                ClientProgress.NAME,
                "not checked: the load ended " + TimeText.seconds(calm, 3) + " after the last " + disturbance()
                        + ", and the group has workload.giveUp (" + TimeText.seconds(load.giveUpNanos())
                        + ") to recover");
    }

    private String disturbance() {
        return store.operator == null ? "fault" : "fault or change";
    }
}
