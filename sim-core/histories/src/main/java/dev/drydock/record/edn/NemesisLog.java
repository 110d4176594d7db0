package dev.drydock.record.edn;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the events of processes that are not clients until their times can be determined. */
final class NemesisLog {

    /**
     * @param clientsBefore number of client events before it in the file
     */
    private record Entry(NemesisEvent event, GivenTime time, int clientsBefore) {}

    private final List<Entry> entries = new ArrayList<>();

    void add(RawOperation draft, int clientsBefore) {
        NemesisEvent event = new NemesisEvent(
                withoutColon(draft.process),
                withoutColon(draft.type),
                withoutColon(draft.function),
                draft.value == null ? "nil" : draft.value.text(),
                0,
                draft.line);
        entries.add(new Entry(event, draft.time, clientsBefore));
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    private static String withoutColon(EdnValue value) {
        String text = value == null ? "" : value.text();
        return text.startsWith(":") ? text.substring(1) : text;
    }

    /**
     * Returns the events in order of time. If clients' events have times too, each event has its own time, otherwise
     * that of the preceding client event.
     */
    List<NemesisEvent> events(EventTimes scale, Chronology clients) {
        List<NemesisEvent> found = new ArrayList<>(entries.size());
        for (Entry entry : entries) {
            long time = clients.times.length == 0
                    ? entry.time().whole()
                    : clients.timed && entry.time().isGiven()
                            ? scale.of(entry.time())
                            : clients.times[Math.max(entry.clientsBefore() - 1, 0)];
            NemesisEvent event = entry.event();
            found.add(new NemesisEvent(
                    event.process(), event.type(), event.function(), event.value(), time, event.line()));
        }
        found.sort(Comparator.comparingLong(NemesisEvent::nanos));
        return found;
    }
}
