package dev.drydock.report.failure;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Conflict;
import dev.drydock.record.FaultBand;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Violation;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Places;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Finds the events of a trial that led to the violation of an invariant, as far as the record has them. */
final class FailureEvents {
    private static final int MOST = 8;

    /** One event in words. */
    record Event(long nanos, String text) {
        String time() {
            return TimeText.seconds(nanos, 3);
        }
    }

    private FailureEvents() {}

    /** Lists the events in order of time, of which the last is the violation; empty if there is nothing to add to it. */
    static List<Event> of(RunRecord run, Failure failure) {
        Violation violation = failure.violation().orElse(Violation.PLAIN);
        if (violation.nodes().isEmpty()) {
            return List.of();
        }
        long end = violation.nanos();
        List<Long> terms = violation.terms();
        TrialRecord trial = failure.first().orElseThrow();
        SortedMap<String, String> places = Places.of(run);
        List<Event> events = new ArrayList<>();
        for (TimelineEvent event : trial.timeline()) {
            boolean matters = event.kind() == TimelineEvent.Kind.LEADER
                    ? terms.isEmpty() || terms.contains(event.term())
                    : violation.nodes().contains(event.node());
            // What happens at the same moment is the violation itself, which is described last.
            if (event.timeNanos() < end - 1_000 && matters) {
                words(event)
                        .ifPresent(words -> events.add(
                                new Event(event.timeNanos(), Places.named(places, event.node()) + " " + words)));
            }
        }
        for (FaultBand fault : trial.faults()) {
            if (fault.fromNanos() <= end && !fault.disruption().stopsNodes()) {
                events.add(new Event(fault.fromNanos(), "fault: " + Places.named(places, fault.what())));
            }
        }
        events.sort(Comparator.comparingLong(Event::nanos));
        List<Event> last = new ArrayList<>(events.subList(Math.max(0, events.size() - MOST), events.size()));
        if (!last.isEmpty()) {
            last.add(new Event(end, violation.gist()));
        }
        return last;
    }

    /**
     * Lists faults and new leaders during the operations that conflict, which usually explain why clients saw a wrong
     * value.
     */
    static List<Event> during(RunRecord run, TrialRecord trial) {
        SortedMap<String, String> places = Places.of(run);
        Conflict conflict = trial.conflict();
        long from = conflict.operations().getFirst().invokedNanos();
        long until = conflict.operations().get(conflict.culprit()).completedNanos();
        Stream<Event> leaders = trial.timeline().stream()
                .filter(event -> event.kind() == TimelineEvent.Kind.LEADER)
                .map(event -> new Event(
                        event.timeNanos(),
                        Places.named(places, event.node()) + " " + words(event).orElseThrow()));
        Stream<Event> faults = trial.faults().stream()
                .map(fault -> new Event(fault.fromNanos(), "fault: " + Places.named(places, fault.what())));
        List<Event> events = Stream.concat(leaders, faults)
                .filter(event -> event.nanos() >= from && event.nanos() <= until)
                .sorted(Comparator.comparingLong(Event::nanos))
                .toList();
        return events.subList(Math.max(0, events.size() - MOST), events.size());
    }

    private static Optional<String> words(TimelineEvent event) {
        return switch (event.kind()) {
            case LEADER -> Optional.of("became leader" + (event.term() == 0 ? "" : " in term " + event.term()));
            case STARTED -> event.timeNanos() == 0 ? Optional.empty() : Optional.of("started");
            case CRASHED -> Optional.of("crashed");
            case HALTED -> Optional.of("halted");
            case PAUSED -> Optional.of("was paused");
            case RESUMED -> Optional.of("continued");
            case REMARK -> Optional.of(event.text()).filter(any -> event.mark() == TimelineEvent.Mark.LOST_WRITES);
            case MEMBERS -> Optional.of("learned the members " + event.text());
            default -> Optional.empty();
        };
    }

    /** Returns events as a table. */
    static Block table(List<Event> events) {
        return new Block.Table(
                List.of(Column.number("time"), Column.text("event")),
                events.stream()
                        .map(event -> List.of(Cell.of(event.time()), Cell.of(event.text())))
                        .toList());
    }
}
