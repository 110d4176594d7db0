package dev.drydock.report.monitor;

import dev.drydock.record.FaultBand;
import dev.drydock.record.ReplicaPoint;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.monitor.Metric;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The signals of what a trial has recorded as events: states of nodes and servers, replicas, and faults. */
final class EventSignals {
    private static final List<Kind> ROLES =
            List.of(Kind.LEARNER, Kind.FOLLOWER, Kind.PRE_CANDIDATE, Kind.CANDIDATE, Kind.LEADER);

    private final TrialRecord trial;
    private final Map<String, List<TimelineEvent>> byProcess = new LinkedHashMap<>();
    private final List<Signal> signals = new ArrayList<>();
    private final long until;

    private EventSignals(TrialRecord trial) {
        this.trial = trial;
        this.until = firstRemark(trial.timeline(), TimelineEvent.Mark.FULL);
        trial.timeline()
                .forEach(event -> byProcess
                        .computeIfAbsent(event.node(), name -> new ArrayList<>())
                        .add(event));
    }

    static List<Signal> of(TrialRecord trial) {
        EventSignals all = new EventSignals(trial);
        all.byProcess.forEach((name, events) -> {
            if (name.matches("n\\d+")) {
                all.addNode(name, events);
            }
        });
        all.addServers();
        all.addReplicas();
        all.addFaults();
        return all.signals;
    }

    /** Returns true if the timeline lacks the later events of some processes. */
    static boolean isCutOff(TrialRecord trial) {
        return Stream.of(TimelineEvent.Mark.FULL, TimelineEvent.Mark.CRASHES_FULL)
                .anyMatch(mark -> firstRemark(trial.timeline(), mark) < Long.MAX_VALUE);
    }

    /** Returns when a remark was first made; the largest time if it never was. */
    private static long firstRemark(List<TimelineEvent> events, TimelineEvent.Mark mark) {
        return events.stream()
                .filter(event -> event.mark() == mark)
                .mapToLong(TimelineEvent::timeNanos)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private void add(Metric metric, LongToDoubleFunction value, String process, String component, String... more) {
        signals.add(signal(metric, value, process, component, more).until(until));
    }

    private static Signal signal(
            Metric metric, LongToDoubleFunction value, String process, String component, String... more) {
        String[] labels = Stream.concat(Stream.of("process", process, "component", component), Stream.of(more))
                .toArray(String[]::new);
        return Signal.of(metric, value, labels);
    }

    /** A node that is not up has no role: a file cannot mark series as stale, as a failed scrape does. */
    private void addNode(String name, List<TimelineEvent> events) {
        Steps up = nodeUp(events);
        Steps role = new Steps();
        Steps term = new Steps();
        Steps elections = new Steps();
        int candidacies = 0;
        for (TimelineEvent event : events) {
            if (event.kind() == Kind.STARTED) {
                role.set(event.timeNanos(), ROLES.indexOf(Kind.FOLLOWER));
            } else if (ROLES.contains(event.kind())) {
                role.set(event.timeNanos(), ROLES.indexOf(event.kind()));
                term.set(event.timeNanos(), (double) event.term());
                candidacies += event.kind() == Kind.CANDIDATE ? 1 : 0;
                elections.set(event.timeNanos(), candidacies);
            }
        }
        add(Metric.UP, up, name, "node");
        for (Kind each : ROLES) {
            int index = ROLES.indexOf(each);
            add(
                    Metric.ROLE,
                    nanos -> (int) role.applyAsDouble(nanos) == index ? up.applyAsDouble(nanos) : 0,
                    name,
                    "node",
                    "role",
                    each.name().toLowerCase(Locale.ROOT));
        }
        add(Metric.TERM, term, name, "node");
        add(Metric.ELECTIONS, elections, name, "node");
    }

    private static Steps nodeUp(List<TimelineEvent> events) {
        Steps up = new Steps();
        for (TimelineEvent event : events) {
            switch (event.kind()) {
                case STARTED, RESUMED -> up.set(event.timeNanos(), 1);
                case CRASHED, HALTED, PAUSED -> up.set(event.timeNanos(), 0);
                default -> {}
            }
        }
        return up;
    }

    /** A server runs from the start. Its crashes and pauses may overlap, and the end of one does not end the other. */
    private static Steps serverUp(List<TimelineEvent> events) {
        Steps up = new Steps();
        up.set(Long.MIN_VALUE, 1);
        boolean down = false;
        boolean paused = false;
        for (TimelineEvent event : events) {
            switch (event.kind()) {
                case CRASHED, HALTED -> down = true;
                case STARTED -> down = false;
                case PAUSED -> paused = true;
                case RESUMED -> paused = false;
                default -> {}
            }
            up.set(event.timeNanos(), down || paused ? 0 : 1);
        }
        return up;
    }

    /** Servers may be containers, which come and go; the replicas then say how many there are. */
    private void addServers() {
        if (!trial.replicas().isEmpty()) {
            return;
        }
        String entry = CurveSignals.entry(trial).orElse("");
        Map<String, Long> knownUntil = new LinkedHashMap<>();
        for (ServerLoad load : trial.loads()) {
            long listed = firstRemark(eventsOf(load, entry), TimelineEvent.Mark.CRASHES_FULL);
            knownUntil.merge(load.service(), Math.min(until, listed), Math::min);
        }
        for (ServerLoad load : trial.loads()) {
            signals.add(
                    signal(Metric.UP, serverUp(eventsOf(load, entry)), load.service() + "-" + load.server(), "server")
                            .until(knownUntil.get(load.service())));
        }
    }

    private List<TimelineEvent> eventsOf(ServerLoad load, String entry) {
        String shown = load.service().equals(entry) ? load.server() : load.service() + "." + load.server();
        return byProcess.getOrDefault(shown, List.of());
    }

    private void addReplicas() {
        Map<String, List<ReplicaPoint>> byWorkload = new LinkedHashMap<>();
        trial.replicas()
                .forEach(point -> byWorkload
                        .computeIfAbsent(point.workload(), name -> new ArrayList<>())
                        .add(point));
        byWorkload.forEach((workload, points) -> {
            signals.add(Signal.of(Metric.REPLICAS_WANTED, steps(points, ReplicaPoint::wanted), "workload", workload));
            signals.add(
                    Signal.of(Metric.REPLICAS_AVAILABLE, steps(points, ReplicaPoint::available), "workload", workload));
            signals.add(Signal.of(Metric.REPLICAS_SERVING, steps(points, ReplicaPoint::serving), "workload", workload));
        });
    }

    private static Steps steps(List<ReplicaPoint> points, ToDoubleFunction<ReplicaPoint> number) {
        Steps steps = new Steps();
        points.forEach(point -> steps.set(point.timeNanos(), number.applyAsDouble(point)));
        return steps;
    }

    private void addFaults() {
        Map<String, List<FaultBand>> byText = new LinkedHashMap<>();
        trial.faults()
                .forEach(band -> byText.computeIfAbsent(band.what(), what -> new ArrayList<>())
                        .add(band));
        byText.forEach((what, bands) -> signals.add(Signal.of(
                Metric.FAULT, nanos -> bands.stream().anyMatch(band -> lasts(band, nanos)) ? 1 : 0, "fault", what)));
    }

    /** A fault that never ended is recorded as ending with the trial. */
    private boolean lasts(FaultBand band, long nanos) {
        return band.fromNanos() <= nanos && (nanos < band.untilNanos() || band.untilNanos() >= trial.simulatedNanos());
    }
}
