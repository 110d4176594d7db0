package dev.drydock.scenario.recount;

import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.scenario.recount.GroupTrial.Event;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Who runs and who leads, after the events so far. */
final class GroupRoles {

    final Set<Integer> running = new TreeSet<>();
    long highestLed = -1;

    private final Map<Integer, Long> claims = new TreeMap<>();

    void take(Event event) {
        switch (event.kind()) {
            case "START", "RESUME" -> running.add(event.node());
            case "PAUSE" -> running.remove(event.node());
            case "CRASH", "HALT" -> {
                running.remove(event.node());
                claims.remove(event.node());
            }
            default -> {}
        }
        if (event.detail() instanceof Note.RoleChanged(Role role, long term)) {
            claims.remove(event.node());
            if (role == Role.LEADER) {
                claims.put(event.node(), term);
                highestLed = Math.max(highestLed, term);
            }
        }
    }

    /** Returns the running node that leads the highest term that ever had a leader, or -1. */
    int leader() {
        for (int node : claims.keySet()) {
            if (running.contains(node) && claims.get(node) == highestLed) {
                return node;
            }
        }
        return -1;
    }
}
