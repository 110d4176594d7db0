package dev.drydock.live.outcome;

import dev.drydock.live.process.LiveEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What faults did to the servers of a live service over time. */
final class ServerHistory {
    /** By server: its states in the order of time. */
    private final List<List<Change>> changes = new ArrayList<>();

    private record Change(long nanos, List<ServerState> states) {}

    ServerHistory(TrialData.Served served, TrialData data) {
        for (TrialData.Server server : served.servers()) {
            changes.add(data.actions().stream()
                    .filter(action -> action.what() == ControllerAction.What.CONDITION
                            && action.subject().equals(server.process()))
                    .map(action -> new Change(inEffect(action, data), states(action)))
                    .sorted(Comparator.comparingLong(Change::nanos))
                    .toList());
        }
    }

    private static List<ServerState> states(ControllerAction change) {
        return Arrays.stream(change.text().split(" ")).map(ServerState::valueOf).toList();
    }

    /** Returns when a change took effect. A server that was killed counts as crashed until its new process is ready. */
    private static long inEffect(ControllerAction change, TrialData data) {
        long asked = change.nanos() - data.beganNanos();
        Optional<Long> down = data.actions().stream()
                .filter(action -> action.what() == ControllerAction.What.DOWN
                        && action.subject().equals(change.subject()))
                .map(ControllerAction::nanos)
                .filter(nanos -> nanos <= change.nanos())
                .max(Long::compare);
        if (down.isEmpty() || states(change).contains(ServerState.CRASHED)) {
            return asked;
        }
        return data.events().stream()
                .filter(event -> event.what() == LiveEvent.What.STARTED)
                .filter(event -> event.process().equals(change.subject()) && event.nanos() > down.get())
                .mapToLong(event -> Math.max(asked, event.nanos() - data.beganNanos()))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns true if any server had such a state between two times since the start of the run. */
    boolean any(Predicate<ServerState> wanted, long from, long until) {
        return IntStream.range(0, changes.size())
                .anyMatch(server -> during(server, from, until).stream().anyMatch(wanted));
    }

    /** Returns the states that a server, from 0, had between two times since the start of the run, from the worst. */
    Set<ServerState> during(int server, long from, long until) {
        Set<ServerState> states = EnumSet.of(ServerState.WELL);
        for (Change change : changes.get(server)) {
            if (change.nanos() <= from) {
                states.clear();
            }
            if (change.nanos() <= until) {
                states.addAll(change.states());
            }
        }
        return states;
    }
}
