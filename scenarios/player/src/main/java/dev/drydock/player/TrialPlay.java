package dev.drydock.player;

import dev.drydock.check.cause.HistoryResult;
import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.own.TrialMoment;
import dev.drydock.player.queues.MessageTape;
import dev.drydock.player.queues.MessagesDesk;
import dev.drydock.player.scene.Aftermath;
import dev.drydock.player.scene.Course;
import dev.drydock.player.scene.Overview;
import dev.drydock.player.services.ServiceTape;
import dev.drydock.player.services.ServicesDesk;
import dev.drydock.player.tape.Stretch;
import dev.drydock.player.tape.Tape;
import dev.drydock.player.tape.WrongAnswer;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Checks;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Operation;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.Verdict;
import dev.drydock.record.workload.WorkloadOperation;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.text.JsonMap;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.TrialStart;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.network.Place;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A simulated trial with everything that happened in it. */
final class TrialPlay implements Play {
    /** Events between two questions whether the slice is over; they take about a millisecond. */
    private static final int EVENTS = 1_000;

    /** Steps of nodes that are recorded; each takes about 250 bytes. */
    private static final int MOST_STEPS = 1_000_000;

    /** The same for guests, one of whose steps may take that long. */
    private static final int EVENTS_OF_GUESTS = 20;

    private static final long MILLISECOND = 1_000_000;

    private final Situation.OfTrial situation;
    private final Protocols protocols;
    private final int variants;
    private final Variant variant;
    private final TrialSpec spec;

    /** Null if the scenario has only services. */
    private final GroupSpec group;

    private final long seed;
    private final long durationNanos;
    private Course course;
    private Stretch stretch;

    /** Null if the scenario has no services. */
    private ServiceTape services;

    private MessageTape messages;
    /** From when the steps of nodes and the requests are recorded. */
    private long recordedFrom;

    /** The number of the shard that is shown; 1 without shards. */
    private int shard;

    /** The shard with the first violation, once the trial has ended. */
    private Optional<Integer> brokenShard = Optional.empty();

    private TrialRun run;
    private TrialOutcome outcome;

    /** Null unless a guest has ended the trial, or the trial was left: then why it has no outcome. */
    private String stopped;

    /**
     * Prepares a trial, which {@link #advance} then simulates.
     *
     * @throws InputException if there is no such trial, or it has neither nodes nor services
     */
    TrialPlay(Situation.OfTrial situation, Protocols protocols) {
        this.situation = situation;
        this.protocols = protocols;
        Loaded loaded = new ScenarioLoader(protocols)
                .load(
                        situation.scenario(),
                        situation.settings().stream().map(Setting::parse).toList());
        variants = loaded.variants().size();
        if (situation.variant() < 1 || situation.variant() > variants) {
            throw new InputException("the variant must be " + (variants == 1 ? "1" : "between 1 and " + variants)
                    + ", not " + situation.variant());
        }
        if (situation.trial() < 1) {
            throw new InputException("the trial must be at least 1, not " + situation.trial());
        }
        variant = loaded.variants().get(situation.variant() - 1);
        spec = variant.scenario().trial(protocols);
        group = spec.cluster().map(ClusterSpec::group).orElse(null);
        if (group == null && spec.services().isEmpty()) {
            throw new InputException("this scenario has neither a group of nodes nor services to step through");
        }
        if (situation.shard().isPresent() && (group == null || group.shards().isEmpty())) {
            throw new InputException("this scenario has no shards (nodes.group.shards): leave out --show-shard");
        }
        shard = situation.shard().orElse(1);
        seed = TrialSeeds.of(variant.scenario().seed(), situation.trial());
        durationNanos = Math.max(1, variant.scenario().durationNanos());
        messages = new MessageTape(atNanos(), situation.message());
        recordFrom(0);
        messages.checkWanted();
    }

    private void recordFrom(long nanos) {
        if (run != null) {
            run.close();
        }
        recordedFrom = nanos;
        course = group == null
                ? Course.withoutNodes()
                : course(new Tape(group.count(), group.naming()), group.protocol());
        stretch = new Stretch(course.tape(), nanos, MOST_STEPS);
        services = spec.services().isEmpty() ? null : new ServiceTape(nanos, atNanos(), ServiceTape.MOST_REQUESTS);
        messages = messages.again();
        if (services != null) {
            services.watchQueues(messages::queue);
        }
        run = Trials.of(spec, seed, null, stretch, services, shard);
        // Libraries log only if there is a listener. The tape reads the lines from their steps.
        run.passLogsTo(line -> {});
    }

    private static <S, M extends Message, O extends Record> Course course(Tape tape, ProtocolSpec<S, M, O> protocol) {
        return Course.of(tape, protocol.provider(), protocol.options());
    }

    /** The moment of interest; a later one than the end would leave nothing to record. */
    private long atNanos() {
        return Math.min(situation.atNanos().orElse(0), durationNanos);
    }

    @Override
    public boolean advance(BooleanSupplier sliceIsOver) {
        while (outcome == null && stopped == null) {
            Optional<TrialOutcome> end;
            try {
                end = run.advance(hasGuests() ? EVENTS_OF_GUESTS : EVENTS, seed, situation.trial());
            } catch (InputException wrong) {
                // The lines after the first quote the node's log, which the tape has.
                String how = GuestFailure.in(wrong)
                        .orElseThrow(() -> wrong)
                        .getMessage()
                        .split("\n", 2)[0];
                stretch.failed(run.now(), how);
                stopped = "The trial ends early, at " + TimeText.seconds(run.now(), 3) + ": " + how;
                return false;
            }
            if (stretch.fullAt() >= 0 && stretch.fullAt() < atNanos()) {
                // Begins again, with the moment of interest in the middle.
                recordFrom(Math.max(
                        0, atNanos() - (stretch.fullAt() - course.tape().time(0)) / 2));
            } else if ((end.isPresent() || run.now() > atNanos()) && messages.missesMoment()) {
                recordFrom(recordedFrom);
            } else if (end.isPresent()) {
                finish(end.get());
            } else if (sliceIsOver.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    /** Marks the violations; or, if no shard was chosen, begins again with theirs or that of the operation of interest. */
    private void finish(TrialOutcome end) {
        Optional<HistoryResult> wrong =
                WrongAnswer.in(end.history(), group != null && group.protocol().readsMayBeStale());
        Optional<Integer> ofAnswer = shown().flatMap(any -> wrong)
                .flatMap(HistoryResult::conflict)
                .map(conflict -> shardOf(conflict.operations().get(conflict.culprit())));
        brokenShard = ShownShard.broken(end.record().verdicts()).or(() -> ofAnswer);
        // A report links to a slow operation by the time at which it began.
        int best = brokenShard
                .or(() -> shown().flatMap(any -> end.history().operations().stream()
                                .filter(each -> atNanos() > 0 && each.invokedNanos() == atNanos())
                                .findFirst())
                        .map(this::shardOf))
                .orElse(1);
        if (situation.shard().isEmpty() && shard == 1 && best != 1) {
            shard = best;
            recordFrom(0);
            return;
        }
        outcome = end;
        wrong.filter(any -> ofAnswer.orElse(shard) == shard)
                .ifPresent(result -> WrongAnswer.mark(course.tape(), result));
        markFailedChecks();
    }

    private int shardOf(Operation operation) {
        return 1
                + spec.cluster()
                        .orElseThrow()
                        .division()
                        .shardOf(operation.action().key());
    }

    private Optional<ShownShard> shown() {
        return ShownShard.of(run, shard);
    }

    private boolean hasGuests() {
        return group != null && group.hasGuests();
    }

    /** Shows a failed check of guests at its wrong answer, or at the last step if it judges the whole trial. */
    private void markFailedChecks() {
        Tape tape = course.tape();
        for (Verdict verdict : outcome.record().verdicts()) {
            if (verdict.status() == Verdict.Status.BROKEN && Checks.OF_ANSWERS.contains(verdict.name())) {
                wrongAnswer().ifPresent(culprit -> WrongAnswer.mark(tape, verdict, culprit));
            }
            if (hasGuests()
                    && stretch.fullAt() < 0
                    && verdict.status() == Verdict.Status.BROKEN
                    && tape.violations().stream().noneMatch(known -> known.law().equals(verdict.name()))) {
                tape.broken(tape.lastTime(), verdict.name(), verdict.detail());
            }
        }
    }

    private Optional<WorkloadOperation> wrongAnswer() {
        for (Object part : run.parts()) {
            if (part instanceof ClusterRun<?, ?> cluster) {
                return cluster.workloadCheck()
                        .filter(check -> !check.culprits().isEmpty())
                        .map(check -> check.culprits().getLast());
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        if (outcome == null && stopped == null && hasGuests()) {
            stopped = "The trial was left at " + TimeText.seconds(run.now(), 3) + ".";
            run.close();
        }
    }

    /** Returns how far the trial has come. Messages round the time of a failure, which must not lie after the end. */
    private long end() {
        return outcome != null ? outcome.record().simulatedNanos() : run.now() + (stopped == null ? 0 : MILLISECOND);
    }

    /** Returns what a person must know before looking at a trial of guests or shards, in sentences. */
    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        group.protocol()
                .whyNotRepeatable()
                .ifPresent(why -> notes.add("This is a new trial, not the one of any report: a seed does not repeat it,"
                        + " because " + why + "."));

        brokenShard
                .filter(other -> other != shard)
                .ifPresent(other -> notes.add("A check failed in shard " + other + "."));
        if (stopped != null) {
            notes.add(stopped);
        }
        return notes;
    }

    @Override
    public double share() {
        return outcome != null || stopped != null ? 1 : Math.min(1, run.now() / (double) durationNanos);
    }

    @Override
    public Course course() {
        return course;
    }

    @Override
    public Map<String, Object> overview() {
        Map<String, Object> overview = Overview.of(course.tape(), end());
        overview.put("kind", "trial");
        overview.put("title", variant.scenario().title());
        overview.put(
                "protocol", group == null ? "" : group.protocol().provider().name());
        overview.put("trial", situation.trial());
        overview.put("hash", outcome == null ? null : outcome.record().traceHash());
        overview.put("nodes", group == null ? List.of() : nodes());
        overview.put("services", (services != null && services.hasBalancers()) ? true : null);
        overview.put("queues", messages.isEmpty() ? null : true);
        overview.put("partial", partial());
        if (hasGuests()) {
            overview.put("guests", true);
            overview.put("notes", notes());
        }
        shown().ifPresent(one -> {
            overview.put("shard", shard);
            overview.put("shards", one.all().shards());
            overview.put("placement", one.note());
            overview.put("notes", notes());
        });
        overview.put("bands", bands());
        return overview;
    }

    private List<Object> nodes() {
        List<String> machines = shown().map(ShownShard::machines).orElse(List.of());
        boolean apart = group.places().stream().distinct().count() > 1;
        List<Object> nodes = new ArrayList<>();
        for (int i = 0; i < group.count(); i++) {
            Map<String, Object> node = JsonMap.of(
                    "name",
                    group.naming().of(i + 1),
                    "place",
                    apart ? named(group.places().get(i)) : "");
            if (!machines.isEmpty()) {
                node.put("machine", machines.get(i));
                node.put("place", machines.get(i));
            }
            nodes.add(node);
        }
        return nodes;
    }

    /** Says which part of the trial is recorded; null if all of it is. */
    private String partial() {
        if (stretch.fullAt() < 0 && (course.tape().count() == 0 || course.tape().kind(0) != Tape.Kind.BEFORE)) {
            return null;
        }
        long until = stretch.fullAt() < 0 ? run.now() : stretch.fullAt();
        return String.format(
                Locale.ROOT,
                "Only %.1f s to %.1f s can be stepped through: the trial has too many steps. Open another time to see"
                        + " more.",
                course.tape().time(0) / 1e9,
                until / 1e9);
    }

    private static String named(Place place) {
        return Stream.of(place.region(), place.zone(), place.rack())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("/"));
    }

    private List<FaultBand> faults() {
        return outcome == null
                ? List.of()
                : outcome.record().faults().stream()
                        .filter(fault -> shown().map(one -> one.feels(fault)).orElse(true))
                        .toList();
    }

    List<Aftermath.Event> aftermath(int position) {
        // Where only a part is recorded, the steps before the first and after the last are unknown.
        boolean isEdge = position == 0 || (position == course.tape().count() && stretch.fullAt() >= 0);
        return isEdge ? List.of() : Aftermath.of(course, position, faults(), end());
    }

    /** Leaves out crashes and pauses, which the nodes show. */
    List<String> faultsAt(int position) {
        long now = position == 0 ? -1 : course.tape().time(position - 1);
        return faults().stream()
                .filter(band -> band.fromNanos() <= now
                        && now < band.untilNanos()
                        && !band.disruption().stopsNodes())
                .map(FaultBand::what)
                .toList();
    }

    private List<Object> bands() {
        List<Object> bands = new ArrayList<>();
        faults().forEach(band ->
                bands.add(JsonMap.of("what", band.what(), "from", band.fromNanos(), "until", band.untilNanos())));
        return bands;
    }

    @Override
    public Map<String, Object> scene(int position, long logFrom, int logCount) {
        Map<String, Object> scene = course.scene(position, logFrom, logCount);
        scene.put("own", false);
        return scene;
    }

    /** The scenario with everything that selects the trial, as words of a command. */
    private String selected() {
        StringBuilder words = new StringBuilder(CommandLineText.quoted(situation.name()));
        situation.settings().forEach(each -> words.append(" --set ").append(CommandLineText.quoted(each)));
        return words
                + (variants == 1 ? "" : " --variant " + situation.variant())
                + (shown().isEmpty() ? "" : " --show-shard " + shard);
    }

    @Override
    public String command(int position) {
        OptionalLong at = position == 0
                ? OptionalLong.empty()
                : OptionalLong.of(course.tape().time(position - 1));
        // The terminal shows nodes only.
        return PlayerCommand.opening(
                (group == null ? "drydock view " : "drydock play ") + selected(), situation.trial(), at);
    }

    @Override
    public Optional<ServicesDesk> services() {
        return Optional.ofNullable(services).map(ServicesDesk::new);
    }

    @Override
    public Optional<MessagesDesk> messages() {
        return messages.isEmpty() ? Optional.empty() : Optional.of(new MessagesDesk(messages, end()));
    }

    @Override
    public PlayByHand takeOver(int position) {
        if (group == null) {
            throw new InputException("only a group of nodes can be taken over, and this scenario has none");
        }
        TrialMoment.requireNoGuests(group);
        List<String> settings = new ArrayList<>(situation.settings());
        if (spec.measure().startsRunning() && variant.scenario().measure().start() == TrialStart.AUTO) {
            settings.add("measure.start=running");
        }
        TrialMoment moment = new TrialMoment(
                situation.name(),
                settings,
                situation.variant(),
                situation.trial(),
                shard,
                stretch.sinceStart(position));
        return new PlayByHand(OwnPlay.open(protocols, "$ " + moment, name -> situation.scenario()), "", 1);
    }
}
