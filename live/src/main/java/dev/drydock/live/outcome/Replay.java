package dev.drydock.live.outcome;

import dev.drydock.live.process.LiveEvent;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Tuning;
import dev.drydock.record.Beginning;
import dev.drydock.record.Disruption;
import dev.drydock.record.Ending;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
import dev.drydock.record.Outcome;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.ClientProgress;
import dev.drydock.record.course.Disturbances;
import dev.drydock.record.course.GroupBacklog;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.GroupEnding;
import dev.drydock.record.course.LeaderPatience;
import dev.drydock.record.course.Leadership;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.OperationCauses;
import dev.drydock.record.course.OperationStats;
import dev.drydock.record.course.TimelineRecorder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Replays the events of a live trial in order to the same classes that measure a simulated one. */
final class Replay {
    private final List<String> nodes;
    private final DisplayNames names;
    private final GroupCosts costs;
    private final long beganNanos;
    private final long endNanos;
    /** When the first node started, or the trial began if that was earlier. */
    private final long bootNanos;

    final Leadership leadership;
    final Optional<OperationStats> operations;
    final Optional<OperationCauses> causes;
    final TimelineRecorder course = new TimelineRecorder();
    private final Disturbances disturbances;
    private final LiveLayout layout;
    private final GroupCondition condition;
    final Optional<OperationReplay> attempts;
    private final Map<String, Integer> bands = new HashMap<>();
    private final List<OpenFault> faults = new ArrayList<>();
    /** The faults that were over by the end of the load, and whose delays cannot be seen from outside. */
    private final List<FaultBand> passed = new ArrayList<>();
    /** By {@link ControllerAction#instant}: when its last disturbance of the group began. */
    private final Map<Long, Long> applied = new HashMap<>();
    /** The reasons of the nodes that have halted although no disk had a fault. */
    private final NavigableMap<Integer, String> ownHalts = new TreeMap<>();

    /** The verdict on progress, once the controller has begun to undo faults ahead of their time. */
    private Optional<Verdict> beforeHealing = Optional.empty();

    /** Null unless the nodes started before the load, and had no leader when it began. */
    Beginning falseStart;

    /** That of the event which is being replayed. */
    private long instant;

    private boolean operated;
    private boolean begun;
    private boolean recovering;
    private boolean wiped;
    private boolean answered;

    private record OpenFault(ControllerAction began, int band) {}

    Replay(TrialData data, GroupCosts costs) {
        this.nodes = data.nodes();
        this.names = new DisplayNames(data);
        this.costs = costs;
        this.beganNanos = data.beganNanos();
        this.endNanos = data.window().endNanos();
        this.disturbances = new Disturbances(endNanos);
        this.bootNanos = data.events().stream()
                .filter(event -> event.what() == LiveEvent.What.STARTED && nodes.contains(event.process()))
                .mapToLong(LiveEvent::nanos)
                .reduce(beganNanos, Math::min);
        data.actions().stream()
                .filter(action -> action.instant() > 0 && disturbs(action))
                .forEach(action -> applied.merge(action.instant(), action.nanos() - beganNanos, Math::max));
        this.leadership = new Leadership(nodes.size(), data.window(), costs);
        leadership.expectLeaderAmong(data.layout().leaders());
        this.operations = data.operations()
                .map(all -> new OperationStats(data.window(), data.layout().clientPlaces()));
        if (data.layout().running()) {
            operations.ifPresent(OperationStats::markRunning);
        }
        Optional<TrialData.Patience> patience = data.layout().patience().filter(any -> operations.isPresent());
        this.layout = new LiveLayout(nodes, data.members(), data.layout().learners());
        this.condition = new GroupCondition(
                nodes.size(),
                leadership,
                layout,
                patience.map(TrialData.Patience::tuning).orElse(Tuning.NONE));
        this.causes = patience.map(
                each -> new OperationCauses(data.window(), condition, each.timeoutNanos(), each.giveUpNanos()));
        this.attempts =
                causes.map(each -> new OperationReplay(each, data.operations().orElseThrow(), layout::fault));
        causes.ifPresent(each -> each.splitByPlace(data.layout().clientPlaces()));
        causes.ifPresent(each -> each.load.countAsOverload(this::isOverload));
    }

    /** From outside, overload is a working group that once answered in time, and no longer does. */
    private boolean isOverload(OperationCause cause) {
        return answered
                && switch (cause) {
                    case ANSWER, NO_FREE_CLIENT -> true;
                    case FAULT ->
                        layout.faults.stream()
                                .allMatch(fault -> fault.disruption().slowsNodes());
                    default -> false;
                };
    }

    /** Adds whether the backlog of an open loop kept growing, or the group collapsed. */
    void measureOverload(long end, TrialData.Layout clients, Map<String, Double> measures) {
        if (operations.isEmpty()) {
            return;
        }
        List<FaultBand> ofGroup = course.bands(end).stream()
                .filter(band -> band.disruption().target() != Disruption.Target.SERVERS)
                .toList();
        boolean queues = causes.filter(each -> each.load.endsQueueing()).isPresent();
        List<FaultBand> all = new GroupBacklog(operations.orElseThrow(), ofGroup, clients.lastingRate(), queues, end)
                .measure(clients.spike(), measures);
        if (causes.filter(each -> each.load.endsCollapsed(all, end)).isPresent()) {
            measures.put(Measures.OVERLOADED, 1.0);
        }
    }

    void replay(TimedEvent timed) {
        costs.advance(timed.time());
        attempts.ifPresent(each -> each.advance(timed.time()));
        long at = timed.what() instanceof LiveEvent event ? Math.min(event.nanos(), beganNanos) : beganNanos;
        if (at < beganNanos) {
            leadership.startedEarlier(Math.max(0, at - bootNanos));
        } else {
            begin();
        }
        instant = timed.what() instanceof ControllerAction action ? action.instant() : 0;
        switch (timed.what()) {
            case LiveEvent event -> onProcessEvent(timed.time(), event);
            case ControllerAction action -> onAction(timed.time(), action);
            case TrialData.Attempted ended -> {
                answered |= ended.operation().outcome() == Outcome.OK;
                operations.orElseThrow().ended(ended.endedNanos(), ended.operation(), ended.attempts());
                attempts.ifPresent(each -> each.ended(ended));
            }
            default -> throw new IllegalArgumentException("nothing is known of " + timed.what());
        }
    }

    /** Marks time 0, unless that has been done. */
    void begin() {
        if (!begun) {
            begun = true;
            leadership.startedEarlier(earlierNanos());
            leadership.markRunning();
            if (earlierNanos() > 0 && leadership.hasRoles() && !leadership.isPresent()) {
                long waited = earlierNanos() / 1_000_000 * 1_000_000;
                falseStart = new Beginning(earlierNanos(), List.of(LeaderPatience.exhausted("the group", waited)));
            }
        }
    }

    /** Returns how long before time 0 the first node started. */
    long earlierNanos() {
        return beganNanos - bootNanos;
    }

    /** Returns true if the events so far leave a group that cannot answer. */
    boolean isInTrouble(long now) {
        return !nodes.isEmpty() && condition.trouble(now) != null;
    }

    /** Returns the times in which the group can have held up these calls by more than a lack of capacity. */
    List<FaultBand> passing(TrialData.Calls calls) {
        List<FaultBand> spells = attempts.map(
                        each -> each.waits(calls, passed, endNanos).passing())
                .orElse(List.of());
        // A server's work between its calls interrupts the spells of one fault.
        return Stream.concat(spells.stream(), passed.stream().filter(fault -> isMostlyIn(spells, fault)))
                .toList();
    }

    private static boolean isMostlyIn(List<FaultBand> spells, FaultBand fault) {
        long covered = spells.stream()
                .mapToLong(spell -> Math.max(
                        0,
                        Math.min(spell.untilNanos(), fault.untilNanos())
                                - Math.max(spell.fromNanos(), fault.fromNanos())))
                .sum();
        return 2 * covered > fault.untilNanos() - fault.fromNanos();
    }

    /** Returns the verdict on progress; empty without clients. */
    Optional<Verdict> progress() {
        return beforeHealing.or(this::judgeProgress);
    }

    private Optional<Verdict> judgeProgress() {
        if (hasHalted()) {
            return operations.map(any -> ClientProgress.halted(
                    nodes.get(ownHalts.firstKey()), ownHalts.firstEntry().getValue()));
        }
        boolean hindered = ClientProgress.isHindered(condition, layout.hasCutLinks());
        boolean cutShort = attempts.filter(OperationReplay::wasCutShort).isPresent();
        return operations
                .map(each -> disturbances.progress(each, hindered, operated ? "fault or change" : "fault", endNanos))
                .map(verdict -> ClientProgress.unlessCutShort(verdict, cutShort));
    }

    /** Returns how the events so far leave the group; empty if it is whole. */
    Optional<Ending> ending(long now) {
        List<Integer> members = IntStream.range(0, nodes.size())
                .filter(layout::isMember)
                .boxed()
                .toList();
        boolean answers = operations
                .filter(each -> GroupEnding.answers(each, disturbances.last(), now))
                .isPresent();
        GroupEnding group = GroupEnding.of(condition, members, answers, recovering);
        return ownHalts.entrySet().stream()
                .filter(halt -> layout.isMember(halt.getKey()))
                .findFirst()
                .map(halt -> group.afterHalt("the group", nodes.get(halt.getKey()), halt.getValue(), hasHalted()))
                .orElseGet(() -> group.ending("", false));
    }

    private boolean hasHalted() {
        return ClientProgress.hasHalted(condition, ownHalts::containsKey);
    }

    private void onProcessEvent(long now, LiveEvent event) {
        int node = nodes.indexOf(event.process());
        String name = names.shown(event.process());
        switch (event.what()) {
            case STARTED -> started(now, node, event);
            case ROLE -> {
                Role role = Role.valueOf(event.detail());
                course.add(now, Kind.valueOf(role.name()), name, event.term(), "");
                if (node >= 0) {
                    condition.changesRole(now, node, role, false);
                    leadership.changeRole(now, node, role, event.term());
                }
            }
            case MEMBERS -> course.add(now, Kind.MEMBERS, name, 0, event.detail());
            case REMARK -> course.add(now, Kind.REMARK, name, 0, event.detail());
            case HALTED -> goesDown(now, event.process(), Kind.HALTED, event.detail());
            case HALTED_ITSELF -> {
                goesDown(now, event.process(), Kind.HALTED, event.detail());
                if (!wiped) {
                    ownHalts.put(node, event.detail());
                }
            }
            case READY, DROPPED, LEADER, CONDITION, LISTED, TRACE, REFUSED, ENDING, INTERNAL_ERROR -> {}
        }
    }

    private void started(long now, int node, LiveEvent event) {
        boolean again = bands.containsKey("down " + event.process());
        if (again && node >= 0) {
            disturbances.add(now);
        }
        close(now, "down " + event.process());
        course.add(now, Kind.STARTED, names.shown(event.process()), 0, event.detail());
        if (node >= 0) {
            ownHalts.remove(node);
            condition.becomes(now, node, Kind.STARTED);
            leadership.setRunning(now, node, true);
        }
    }

    private void onAction(long now, ControllerAction action) {
        String subject = action.subject();
        String text = action.text();
        switch (action.what()) {
            case DOWN -> {
                // A halted node went down before its process ended.
                if (!isOpen("down " + subject)) {
                    goesDown(now, subject, Kind.CRASHED, text);
                }
            }
            case PAUSED, RESUMED -> runs(now, subject, action.what() == ControllerAction.What.RESUMED);
            case CUT, FAULT -> begins(now, action);
            case UNREACHABLE -> {
                condition.changes(now);
                layout.unreachable.put(subject, List.of(text.split(" ")));
            }
            case MEMBERS -> {
                condition.changes(now);
                layout.memberships = Arrays.stream(text.split(",", -1))
                        .map(members -> List.of(members.split(" ")))
                        .toList();
                if (!isOpen("operator")) {
                    layout.settled = layout.memberships;
                }
            }
            case LEARNERS -> {
                condition.changes(now);
                layout.learners = List.of(text.split(" "));
            }
            case CONDITION -> {}
            case RECOVERING -> recovering |= text.isEmpty();
            case HEALING -> beforeHealing = judgeProgress();
            case OVER ->
                faults.stream()
                        .filter(fault -> fault.began().text().equals(text)
                                && fault.began().instant() == action.instant())
                        .findFirst()
                        .ifPresent(fault -> ends(now, fault));
            case HANDOVER -> condition.operates(now, true);
            case ASKED, DONE, REFUSED, GIVEN_UP -> operated(now, action);
            case REMARK -> course.add(now, Kind.REMARK, names.shown(subject), 0, text);
        }
    }

    private void operated(long now, ControllerAction action) {
        operated = true;
        disturbances.add(now);
        course.add(now, Kind.valueOf(action.what().name()), "-", 0, action.text());
        if (action.what() == ControllerAction.What.ASKED) {
            open(now, "operator", "operator: " + action.text(), Disruption.TASK);
        } else {
            condition.operates(now, false);
            close(now, "operator");
        }
    }

    private void begins(long now, ControllerAction fault) {
        faults.add(new OpenFault(fault, course.open(now, fault.text(), fault.disruption())));
        if (hitsGroup(fault)) {
            disturbed(now);
            wiped |= fault.disruption().hitsNodesBy(Disruption.WIPE);
            if (mayDelay(fault.disruption())) {
                layout.faults.add(fault);
            }
        }
    }

    /** Returns true if a fault can hold up operations unseen. All that the others do shows in processes and links. */
    private static boolean mayDelay(Disruption fault) {
        return fault.slowsNodes() || fault.hitsNodesBy("network") || fault.hitsNodesBy("clock");
    }

    private void ends(long now, OpenFault fault) {
        faults.remove(fault);
        if (layout.faults.remove(fault.began()) && now < endNanos) {
            passed.add(new FaultBand("fault", Math.max(0, fault.began().nanos() - beganNanos), now));
        }
        course.close(now, fault.band());
        if (hitsGroup(fault.began())) {
            disturbances.add(now);
        }
    }

    private boolean disturbs(ControllerAction action) {
        return switch (action.what()) {
            case DOWN, PAUSED -> nodes.contains(action.subject());
            case CUT, FAULT -> hitsGroup(action);
            default -> false;
        };
    }

    private static boolean hitsGroup(ControllerAction fault) {
        return fault.disruption().target() != Disruption.Target.SERVERS;
    }

    /** A process that is down stays so, whether it is frozen or not. */
    private void runs(long now, String process, boolean running) {
        if (isOpen("down " + process)) {
            return;
        }
        if (running) {
            close(now, "pause " + process);
        } else {
            stop(now, "pause " + process, Disruption.PAUSE, process);
        }
        course.add(now, running ? Kind.RESUMED : Kind.PAUSED, names.shown(process), 0, "");
        int node = nodes.indexOf(process);
        if (node >= 0) {
            disturbances.add(now);
            condition.becomes(now, node, running ? Kind.RESUMED : Kind.PAUSED);
            leadership.setRunning(now, node, running);
        }
    }

    private void goesDown(long now, String process, Kind kind, String why) {
        String name = names.shown(process);
        close(now, "pause " + process);
        stop(now, "down " + process, kind == Kind.HALTED ? Disruption.HALT : Disruption.CRASH, process);
        course.add(now, kind, name, 0, why);
        int node = nodes.indexOf(process);
        if (node >= 0) {
            condition.becomes(now, node, kind);
            leadership.crash(now, node);
        }
    }

    /** Records the beginning of a disturbance. Those of one instant are one fault, which starts when all are applied. */
    private void disturbed(long now) {
        disturbances.add(now);
        operations.ifPresent(each -> each.startFault(applied.getOrDefault(instant, now)));
    }

    private boolean isOpen(String key) {
        return bands.containsKey(key);
    }

    private void stop(long now, String key, String kind, String process) {
        String name = names.shown(process);
        if (nodes.contains(process)) {
            disturbed(now);
        }
        Disruption disruption = nodes.contains(process)
                ? Disruption.ofNodes(kind, List.of(List.of(name)))
                : Disruption.of(Disruption.Target.SERVERS, kind, name.substring(0, name.lastIndexOf('.') + 1));
        open(now, key, kind + " " + name, disruption);
    }

    private void open(long now, String key, String what, Disruption disruption) {
        close(now, key);
        bands.put(key, course.open(now, what, disruption));
    }

    private void close(long now, String key) {
        Integer band = bands.remove(key);
        if (band != null) {
            course.close(now, band);
        }
    }
}
