package dev.drydock.scenario.failure;

import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Recording;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Start;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.node.SimNode;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Simulates a trial again and records what its nodes are given, until a law breaks or the protocol throws. */
final class RecordedTrial implements Witness {
    /** The most events to record, which take about 200 bytes each. */
    static final int MOST_EVENTS = 500_000;

    private final Recording recording;
    private final List<SimNode<?, ?>> nodes = new ArrayList<>();
    private final List<Effects<?>> effectsOfNodes = new ArrayList<>();

    /** For each node, the writes that its disk had before the current event. */
    private final int[] written;

    /** For each node, whether its disk lied before the current event. */
    private final boolean[] lying;

    /** For each node, one more than the times that it had gone down before its last recorded boot. */
    private final int[] booted;

    private TrialRun run;
    private String broken;

    /**
     * @param trial one with a group of nodes
     * @param shard the one to record, from 1; 1 without shards
     * @param stop ends the recording by returning true
     */
    RecordedTrial(TrialSpec trial, long seed, int shard, BooleanSupplier stop) {
        ClusterSpec cluster = trial.cluster().orElseThrow();
        recording = new Recording(!cluster.disk().instant() || cluster.cpu().batchesTakeTime(), () -> run.now());
        written = new int[cluster.group().count()];
        booted = new int[written.length];
        lying = new boolean[written.length];
        try {
            run = Trials.of(watched(trial), seed, null, this, null, shard);
            simulate(stop);
        } catch (RuntimeException | StackOverflowError | AssertionError problem) {
            // The trial ends here, as it did before. If the protocol threw, that has been noted.
        } finally {
            if (run != null) {
                run.close();
            }
        }
    }

    Recording recording() {
        return recording;
    }

    /** Whether the trial went on after the recording was full. */
    boolean isCutOff() {
        return recording.size() >= MOST_EVENTS;
    }

    /** The law that broke first, or the name of the protocol's exception; empty if neither ended the recording. */
    Optional<String> check() {
        return Optional.ofNullable(broken);
    }

    private void simulate(BooleanSupplier stop) {
        for (Object part : run.parts()) {
            if (part instanceof ClusterRun<?, ?> cluster) {
                nodes.addAll(cluster.nodes());
            }
        }
        nodes.forEach(node -> effectsOfNodes.add(node.moment().effects()));
        do {
            for (SimNode<?, ?> node : nodes) {
                written[node.index()] = node.disk().appended();
                if (lying[node.index()] != node.disk().isLying()) {
                    lying[node.index()] = node.disk().isLying();
                    recording.happened(
                            new Event.LyingDisk(node.index() + 1, node.disk().isLying()));
                }
            }
        } while (broken == null && !isCutOff() && !stop.getAsBoolean() && run.step());
    }

    private TrialSpec watched(TrialSpec trial) {
        ClusterSpec old = trial.cluster().orElseThrow();
        GroupSpec group = old.group();
        ClusterSpec cluster = old.with(new GroupSpec(
                watched(group.protocol()),
                group.places(),
                group.initialLog(),
                group.down(),
                group.spares(),
                group.containers(),
                group.leaders(),
                group.resetsConnections(),
                group.shards()));
        return new TrialSpec(Optional.of(cluster), trial.services(), trial.deployment(), trial.further());
    }

    private <S, M extends Message, O extends Record> ProtocolSpec<S, M, O> watched(ProtocolSpec<S, M, O> spec) {
        Protocol<S, M> own = spec.create();
        Protocol<S, M> watched = new Protocol<>() {
            @Override
            public S start(Start start, Effects<M> effects) {
                SimNode<?, ?> node = nodes.get(start.self().number() - 1);
                if (!node.isUp() || booted[node.index()] > node.downs()) {
                    // Its namesake in another shard boots.

                    return own.start(start, effects);
                }
                booted[node.index()] = node.downs() + 1;
                return noting(() -> own.start(start, recording.starts(start, effects)));
            }

            @Override
            public S step(S state, Input<M> input, Effects<M> effects) {
                int index = effectsOfNodes.indexOf(effects);
                if (index < 0) {
                    return own.step(state, input, effects);
                }
                Effects<M> recorded = recording.steps(index + 1, input, effects);
                return noting(() -> own.step(state, input, recorded));
            }
        };
        return new ProtocolSpec<>(new ReplacedProtocol<>(spec.provider(), watched), spec.options());
    }

    private <S> S noting(Supplier<S> step) {
        try {
            return step.get();
        } catch (RuntimeException | StackOverflowError | AssertionError problem) {
            broken = Reducer.lawOf(problem);
            throw problem;
        }
    }

    @Override
    public void released(long now, NodeId node, long records) {
        recording.synced(node.number(), nodes.get(node.number() - 1).disk().appended() - records);
    }

    @Override
    public void became(long now, NodeId node, Kind kind, String why) {
        int index = node.number() - 1;

        if (kind == Kind.CRASHED) {
            // Some of the writes that were under way may have reached the disk.
            recording.synced(
                    node.number(),
                    (long) written[index] - nodes.get(index).disk().appended());
        }
        if (kind == Kind.CRASHED || kind == Kind.HALTED) {
            recording.crashed(node.number());
        }
    }

    @Override
    public void wiped(long now, NodeId node) {
        recording.happened(new Event.Wipe(node.number()));
    }

    @Override
    public void broken(long now, String law, String how) {
        broken = broken == null ? law : broken;
    }

    @Override
    public void duplicated(long now, int from, int to, Object message) {
        recording.duplicated(from, to, message);
    }

    @Override
    public void lost(long now, int from, int to, Object message) {
        recording.lost(from, to, message);
    }

    @Override
    public void started(long now, Start start, Object state) {}

    @Override
    public void stepped(long now, NodeId node, Input<?> input, Object state) {}

    @Override
    public void noted(long now, NodeId node, Note note) {}

    @Override
    public void applied(long now, NodeId node, long index, ClientRequest request) {}

    @Override
    public void sent(long now, int from, int to, Object message) {}

    @Override
    public void answered(long now, int from, Object message) {}
}
