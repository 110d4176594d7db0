package dev.drydock.live.conduct;

import dev.drydock.live.plan.Plans;
import dev.drydock.live.process.Events;
import dev.drydock.live.process.LiveEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;

/** Standard output of a run's processes, in the order in which it was read. */
final class ProcessOutput {
    private static final int MOST_EVENTS = 2_000_000;
    private static final int MOST_OTHER_LINES = 100;

    private final List<LiveEvent> events = new ArrayList<>();
    private final Map<String, List<String>> results = new HashMap<>();
    private final List<String> otherLines = new ArrayList<>();
    private final Set<String> shortened = new TreeSet<>();

    /** Adds a line of a process. Returns the event in it, if it is one. */
    synchronized Optional<LiveEvent> add(String process, String line) {
        Optional<String> result = Events.resultIn(line);
        if (result.isPresent()) {
            results.computeIfAbsent(process, any -> new ArrayList<>()).add(result.get());
            return Optional.empty();
        }
        if (line.startsWith("{")) {
            try {
                LiveEvent event = Plans.json().readValue(line, LiveEvent.class);
                if (event.what() == LiveEvent.What.DROPPED
                        || (events.size() >= MOST_EVENTS && event.what().isExpendable())) {
                    shortened.add(process);
                } else {
                    events.add(event);
                }
                return Optional.of(event);
            } catch (JacksonException e) {
                // Not an event: kept with the other output.
            }
        }
        if (!line.isBlank() && otherLines.size() < MOST_OTHER_LINES) {
            otherLines.add(process + ": " + line);
        }
        return Optional.empty();
    }

    /** Returns all events so far. */
    synchronized List<LiveEvent> all() {
        return List.copyOf(events);
    }

    /** Returns the processes of which events were dropped, there or here. */
    synchronized List<String> shortened() {
        return List.copyOf(shortened);
    }

    /** Returns the lines that are not events, such as messages of a failing Java machine. */
    synchronized List<String> otherLines() {
        return List.copyOf(otherLines);
    }

    /** Returns the {@linkplain Events#result results} of a process so far. */
    synchronized List<String> results(String process) {
        return List.copyOf(results.getOrDefault(process, List.of()));
    }
}
