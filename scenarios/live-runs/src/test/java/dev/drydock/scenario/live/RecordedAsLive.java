package dev.drydock.scenario.live;

import dev.drydock.live.conduct.RunResults;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.live.outcome.ControllerAction.What;
import dev.drydock.live.outcome.FailedAttempts;
import dev.drydock.live.outcome.FailedAttempts.How;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.protocol.NodeId;
import dev.drydock.record.Checks;
import dev.drydock.record.Disruption;
import dev.drydock.record.Ending;
import dev.drydock.record.Operation;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.Trial;
import dev.drydock.sim.fault.FaultPlan;
import dev.drydock.sim.node.Membership;
import dev.drydock.sim.random.RandomStreams;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A simulated trial of a group, and what the processes and the controller of a live one would have recorded of the same events. */
final class RecordedAsLive extends NotedNodes {
    final TrialOutcome simulated;

    private final TrialSpec spec;
    private final ClusterSpec cluster;
    private final long seed;
    private final Simulation clock;
    private final Membership membership;
    private final List<LiveEvent> events = new ArrayList<>();
    private final List<ControllerAction> actions = new ArrayList<>();

    /** When each node was started after its last crash. */
    private final Map<NodeId, Long> restarts = new HashMap<>();

    private final List<NodeId> frozen = new ArrayList<>();

    /** The requests and replies of each client process. */
    private final Map<String, List<TraceEvent>> exchanges = new HashMap<>();

    RecordedAsLive(TrialSpec spec, long seed) {
        super(spec.cluster().orElseThrow().group());
        this.spec = spec;
        this.cluster = spec.cluster().orElseThrow();
        this.seed = seed;
        this.clock = new Simulation(seed);
        this.membership = new Membership(
                cluster.group().members(), cluster.group().protocol().learners(), cluster.leastMembers());
        this.simulated = Trial.run(cluster, seed, 1, event -> {
            if (event.what() == TraceEvent.What.REQUEST || event.what() == TraceEvent.What.REPLY) {
                exchanges
                        .computeIfAbsent(event.node(), any -> new ArrayList<>())
                        .add(event);
            }
        });
    }

    /** Returns the record of the live twin, which has no counters. Called once. */
    TrialData data() {
        long end = cluster.measure().durationNanos();
        simulated.record().timeline().forEach(this::add);
        FaultPlan faults = new FaultPlan(cluster.faults(), end, new RandomStreams(seed)::stream);
        faults.start(clock, this, this);
        clock.runUntil(end);
        if (faults.open() > 0 || isStarting(end)) {
            log(end, What.RECOVERING, "-", "");
        }
        clock.runUntil(simulated.record().simulatedNanos());
        RunResults results = new RunResults(
                0,
                events,
                actions,
                Map.of(),
                Map.of(),
                List.of(),
                null,
                null,
                null,
                Stream.concat(faults.missing().stream(), failedTasks()).toList(),
                OptionalLong.empty(),
                List.of(),
                "",
                List.of());
        ClientReports reports = new ClientReports(spec, Optional.empty(), results, end);
        simulated.history().operations().stream().map(this::attempted).forEach(reports.operations::add);
        return new LiveTrialPlan(spec, seed, LiveTrialPlanTest.OPTIONS).material(1, results, reports);
    }

    /** Returns what the operator, which both kinds of run share, says of tasks that did not succeed. */
    private Stream<Miss> failedTasks() {
        return simulated.record().verdicts().stream()
                .filter(verdict -> verdict.name().equals(Checks.COMPLETE))
                .flatMap(verdict -> Stream.of(verdict.detail().split(Ending.SEPARATOR, -1)))
                .filter(item -> item.matches("(add|remove|members|transfer) .*"))
                .map(item -> new Miss(
                        item.contains(" was not answered when") ? Miss.Kind.UNFINISHED : Miss.Kind.REFUSED,
                        item.split(" at \\d| was not answered when", 2)[0],
                        item));
    }

    private void add(TimelineEvent event) {
        switch (event.kind()) {
            case LEARNER, FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER ->
                emit(event, LiveEvent.What.ROLE, event.kind().name());
            case STARTED -> emit(event, LiveEvent.What.STARTED, event.text());
            case CRASHED -> log(event.timeNanos(), What.DOWN, event.node(), "");
            case PAUSED -> log(event.timeNanos(), What.PAUSED, event.node(), "");
            case RESUMED -> log(event.timeNanos(), What.RESUMED, event.node(), "");
            case HALTED -> emit(event, LiveEvent.What.HALTED, event.text());
            case ASKED, DONE, REFUSED, GIVEN_UP ->
                clock.timer(() -> operated(event)).arm(event.timeNanos());
            case MEMBERS, REMARK -> {}
        }
    }

    private void operated(TimelineEvent event) {
        log(event.timeNanos(), What.valueOf(event.kind().name()), "-", event.text());
        follow(event);
        log(
                event.timeNanos(),
                What.MEMBERS,
                "-",
                membership.possible().stream()
                        .map(members -> members.stream().map(NodeId::toString).collect(Collectors.joining(" ")))
                        .collect(Collectors.joining(",")));
        log(
                event.timeNanos(),
                What.LEARNERS,
                "-",
                nodes().stream()
                        .filter(membership::isLearner)
                        .map(NodeId::toString)
                        .collect(Collectors.joining(" ")));
    }

    /** Changes the members as the operator has. */
    private void follow(TimelineEvent event) {
        String[] words = event.text().split(":", -1)[0].split(" ", -1);
        if (words[0].equals("transfer")) {
            return;
        }
        List<NodeId> named = Stream.of(words)
                .skip(1)
                .map(name -> new NodeId(Integer.parseInt(name.substring(1))))
                .toList();
        boolean removes = words[0].equals("remove");
        if (event.kind() == TimelineEvent.Kind.ASKED) {
            membership.changing(members -> {
                members.removeIf(node -> words[0].equals("members") || named.contains(node));
                members.addAll(removes ? List.of() : named);
                return members;
            });
        } else if (event.kind() == TimelineEvent.Kind.DONE) {
            membership.changed();
            named.stream().filter(any -> removes).forEach(membership::removed);
        } else if (event.text().endsWith("there was no answer in time")) {
            membership.unsettled();
        } else {
            membership.unchanged();
        }
    }

    private void emit(TimelineEvent event, LiveEvent.What what, String detail) {
        // A node takes a role only after the controller has resumed it.
        long at = event.timeNanos() + (what == LiveEvent.What.ROLE && event.timeNanos() > 0 ? 1 : 0);
        events.add(new LiveEvent(at, event.node(), what, detail, event.term()));
    }

    private void log(long at, What what, String subject, String text) {
        actions.add(new ControllerAction(at, what, subject, text, null, at + 1));
    }

    private Attempted attempted(Operation operation) {
        boolean isGivenUp = operation.completedNanos() == Long.MAX_VALUE;
        long ended = isGivenUp
                ? operation.intendedNanos() + cluster.workload().orElseThrow().giveUpNanos()
                : operation.completedNanos();
        List<FailedAttempts> failures = new ArrayList<>();
        int attempts = 0;
        int asked = -1;
        How how = How.TIMED_OUT;
        for (TraceEvent event : exchanges.get("c" + operation.process())) {
            if (event.timeNanos() < operation.invokedNanos() || event.timeNanos() > ended) {
                continue;
            }
            if (event.what() == TraceEvent.What.REQUEST) {
                if (attempts++ > 0) {
                    failures.add(new FailedAttempts(how, asked, event.timeNanos(), 1));
                }
                asked = Integer.parseInt(event.peer().substring(1)) - 1;
                how = How.TIMED_OUT;
            } else if (event.peer().equals("n" + (asked + 1))) {
                how = event.detail().contains("Refused") ? How.REFUSED : How.REDIRECTED;
            }
        }
        if (isGivenUp && how.isTimeout()) {
            failures.add(new FailedAttempts(how, asked, ended, 0));
        }
        return new Attempted(operation, ended, attempts, failures);
    }

    /** Returns true if a member is restarting, and not frozen. */
    private boolean isStarting(long end) {
        return restarts.entrySet().stream()
                .filter(restart -> membership.includes(restart.getKey()) && !frozen.contains(restart.getKey()))
                .anyMatch(restart -> simulated.record().timeline().stream()
                        .noneMatch(event -> event.kind() == TimelineEvent.Kind.STARTED
                                && event.node().equals(restart.getKey().toString())
                                && event.timeNanos() >= restart.getValue()
                                && event.timeNanos() <= end));
    }

    @Override
    public boolean isMember(NodeId node) {
        return membership.includes(node);
    }

    @Override
    public boolean isLearner(NodeId node) {
        return membership.isLearner(node);
    }

    @Override
    public void start(List<NodeId> nodes) {
        nodes.forEach(node -> restarts.put(node, clock.now()));
    }

    @Override
    public void crash(List<NodeId> nodes, boolean torn) {
        nodes.forEach(restarts::remove);
        resume(nodes);
    }

    @Override
    public void pause(List<NodeId> nodes) {
        frozen.addAll(nodes);
    }

    @Override
    public void resume(List<NodeId> nodes) {
        frozen.removeAll(nodes);
    }

    @Override
    public void wipe(List<NodeId> nodes) {
        crash(nodes, false);
    }

    @Override
    public void cut(SortedMap<NodeId, SortedSet<NodeId>> unreachable) {
        unreachable.forEach((node, others) -> log(
                clock.now(),
                What.UNREACHABLE,
                node.toString(),
                others.stream().map(NodeId::toString).collect(Collectors.joining(" "))));
    }

    @Override
    public Runnable began(String what, Disruption disruption, boolean cuts) {
        long instant = clock.now() + 1;
        actions.add(new ControllerAction(clock.now(), cuts ? What.CUT : What.FAULT, "-", what, disruption, instant));
        return () -> actions.add(new ControllerAction(clock.now(), What.OVER, "-", what, null, instant));
    }
}
