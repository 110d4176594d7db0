package dev.drydock.scenario.failure;

import dev.drydock.check.cause.HistoryResult;
import dev.drydock.engine.node.ClientReply;
import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.protocol.text.ThrowSite;
import dev.drydock.protocol.workload.NumberSet;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.Checks;
import dev.drydock.record.FaultBand;
import dev.drydock.record.History;
import dev.drydock.record.MessageLoss;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.record.workload.WorkloadOperation;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.workload.Clients;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/** Runs a trial, and notes the requests and faults that it drew, and the messages that it lost. */
public final class WatchedTrial implements Witness {
    /** The most requests and faults that a scenario is made to list. */
    static final int MOST_LISTED = 50_000;

    private static final int MOST_NOTED = 1_000;
    private static final int EVENTS_AT_ONCE = 16;

    /** A message between nodes that the network lost. */
    record Loss(long at, NodeId from, NodeId to, Message message, MessageLoss why) {}

    /** What a service such as seq-kv replied to a node. */
    record ServiceReply(long at, NodeId to, Message message) {}

    /** Only the first ones. */
    final List<ServiceReply> serviceReplies = new ArrayList<>();

    final List<PlotRequest> requests = new ArrayList<>();
    final List<PlotFault> faults = new ArrayList<>();
    final List<Loss> losses = new ArrayList<>();

    /** The set that each node returned after the load. */
    final Map<Integer, NumberSet> finalSets = new TreeMap<>();

    /** When a step broke a check, by the name of the check. */
    final Map<String, Long> brokenAt = new TreeMap<>();

    /** The symptom of the exception that has ended it, if any. */
    Optional<String> thrown = Optional.empty();

    private final Set<RequestId> known = new HashSet<>();
    private final long duration;
    private final ProtocolProvider<?, ?, ?> provider;
    private Optional<WorkloadCheck> answers = Optional.empty();
    private TrialRecord record;
    private History history = new History(List.of());

    /**
     * Runs a trial to its end.
     *
     * @param stop it is left when this returns true
     */
    public WatchedTrial(TrialSpec spec, long seed, BooleanSupplier stop) {
        this(spec, seed, any -> Long.MAX_VALUE, stop);
    }

    /**
     * Runs a trial.
     *
     * @param until it is left after this time, which may depend on what has happened so far
     * @param stop it is left when this returns true
     */
    WatchedTrial(TrialSpec spec, long seed, ToLongFunction<WatchedTrial> until, BooleanSupplier stop) {
        duration = spec.cluster().orElseThrow().measure().durationNanos();
        provider = spec.cluster().orElseThrow().group().protocol().provider();
        TrialRun run = Trials.of(spec, seed, null, this);
        try {
            for (Object part : run.parts()) {
                if (part instanceof ClusterRun<?, ?> cluster) {
                    cluster.watchFaults(fault -> faults.addAll(PlotFault.of(fault)));
                    answers = cluster.workloadCheck();
                }
            }
            Optional<TrialOutcome> outcome = Optional.empty();
            while (outcome.isEmpty() && run.now() <= until.applyAsLong(this) && !isTooLong() && !stop.getAsBoolean()) {
                outcome = run.advance(EVENTS_AT_ONCE, seed, 1);
            }
            outcome.ifPresent(this::check);
        } catch (InputException stopped) {
            GuestFailure failure =
                    GuestFailure.in(stopped).filter(any -> isOfLibrary(spec)).orElseThrow(() -> stopped);
            record = upTo(failure, run, seed);
            history = new History(run.parts().stream()
                    .flatMap(part -> part.operations().stream())
                    .toList());
            thrown = Optional.of(record.verdicts().getFirst().violation().symptom());
            brokenAt.put(Checks.NO_EXCEPTION, run.now());
        } finally {
            try {
                run.close();
            } catch (GuestFailure inClose) {
                // The trial has its result, or was given up.
            }
        }
    }

    static boolean isOfLibrary(TrialSpec spec) {
        return spec.guests().filter(group -> !group.protocol().runsPrograms()).isPresent();
    }

    /** Returns a record with only the faults and the failure. Its symptom is the exception's type and line. */
    private TrialRecord upTo(GuestFailure failure, TrialRun run, long seed) {
        Throwable thrown = failure.getCause() == null ? failure : failure.getCause();
        Violation how = Violation.of(thrown.getClass().getSimpleName() + ThrowSite.suffix(thrown), run.now());
        List<Verdict> verdicts = List.of(Verdict.broken(Checks.NO_EXCEPTION, failure.getMessage(), how));
        List<FaultBand> bands = run.parts().stream()
                .flatMap(part -> part.bands().stream())
                .map(band -> isOver(band, run.now())
                        ? band
                        : new FaultBand(band.what(), band.fromNanos(), run.now() + 1, band.disruption()))
                .toList();
        return new TrialRecord(1, seed, "", 0, run.now() + 1, new TreeMap<>(), verdicts, List.of(), bands, List.of());
    }

    /** All bands are cut off now, but a restart at this very moment may be the cause. */
    private boolean isOver(FaultBand band, long now) {
        return band.untilNanos() < now
                || faults.stream().anyMatch(fault -> fault.at() == band.fromNanos() && fault.end() == now);
    }

    private void check(TrialOutcome outcome) {
        history = outcome.history();
        record = outcome.record();
        if (!history.operations().isEmpty()) {
            HistoryResult result = HistoryResult.of(history);
            List<Verdict> verdicts = new ArrayList<>(record.verdicts());
            verdicts.add(result.verdict());
            record =
                    record.withVerdicts(verdicts).withConflict(result.conflict().orElse(null));
        }
    }

    /** Returns the checked record; empty if the trial was left before its end. */
    public Optional<TrialRecord> record() {
        return Optional.ofNullable(record);
    }

    /** Returns the history; an empty one if the trial was left before its end. */
    public History history() {
        return history;
    }

    /** Returns {@link WorkloadCheck#culprits}, also of a trial that has not ended. */
    List<WorkloadOperation> culprits() {
        return answers.map(WorkloadCheck::culprits).orElse(List.of());
    }

    /** Returns a message on one line, as the player shows it. */
    @SuppressWarnings("unchecked") // Only messages of this protocol are sent between its nodes.
    String describe(Message message) {
        return ((Display<?, Message>) provider.display()).message(message);
    }

    boolean isTooLong() {
        return requests.size() + faults.size() > MOST_LISTED;
    }

    /** Returns true if {@link #losses} lacks later ones. */
    boolean lostMore() {
        return losses.size() == MOST_NOTED;
    }

    @Override
    public void sent(long now, int from, int to, Object message) {
        if (message instanceof ClientRequest request
                && from == CLIENTS
                && now < duration
                && request.id().session() >= 0
                && !request.id().equals(Clients.SET_UP)
                && known.add(request.id())) {
            requests.add(new PlotRequest(now, new NodeId(to), request.command()));
        }
    }

    @Override
    public void answered(long now, int from, Object message) {
        if (now >= duration
                && message instanceof ClientReply answer
                && !known.contains(answer.request())
                && answer.reply() instanceof Reply.Answered(WorkloadResult.Values values)) {
            finalSets.put(from, values.numbers());
        }
    }

    @Override
    public void lost(long now, int from, int to, Object message, MessageLoss why) {
        if (from > CLIENTS && to > CLIENTS && !lostMore() && message instanceof Message between) {
            losses.add(new Loss(now, new NodeId(from), new NodeId(to), between, why));
        }
    }

    @Override
    public void lost(long now, int from, int to, Object message) {}

    @Override
    public void started(long now, Start start, Object state) {}

    @Override
    public void stepped(long now, NodeId node, Input<?> input, Object state) {
        // A service's reply arrives as a message from the node itself.
        if (input instanceof Input.Receive<?> reply
                && reply.from().equals(node)
                && serviceReplies.size() < MOST_NOTED) {
            serviceReplies.add(new ServiceReply(now, node, reply.message()));
        }
    }

    @Override
    public void released(long now, NodeId node, long records) {}

    @Override
    public void became(long now, NodeId node, TimelineEvent.Kind kind, String why) {}

    @Override
    public void noted(long now, NodeId node, Note note) {}

    @Override
    public void applied(long now, NodeId node, long index, ClientRequest request) {}

    @Override
    public void broken(long now, String law, String how) {
        brokenAt.putIfAbsent(law, now);
    }

    @Override
    public void duplicated(long now, int from, int to, Object message) {}
}
