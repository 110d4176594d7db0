package dev.drydock.player.tape;

import dev.drydock.engine.node.Deadlines;
import dev.drydock.engine.node.NodeMoment.Due;
import dev.drydock.protocol.TimerName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** When the timers of all nodes are due, at each position of a simulated trial. */
public final class Timers {
    private final List<List<Settings>> nodes = new ArrayList<>();

    /** The deadlines of one timer, each with the position from which it holds. */
    private static final class Settings {
        private final TimerName timer;
        private int[] positions = new int[16];
        private long[] deadlines = new long[16];
        private int size;

        Settings(TimerName timer) {
            this.timer = timer;
        }

        void set(int position, long deadline) {
            if (size > 0 && deadlines[size - 1] == deadline) {
                return;
            }
            if (size > 0 && positions[size - 1] == position) {
                size--;
            } else if (size == positions.length) {
                positions = Arrays.copyOf(positions, 2 * size);
                deadlines = Arrays.copyOf(deadlines, 2 * size);
            }
            positions[size] = position;
            deadlines[size++] = deadline;
        }

        long at(int position) {
            int place = Arrays.binarySearch(positions, 0, size, position);
            int last = place < 0 ? -place - 2 : place;
            return last < 0 ? Deadlines.NEVER : deadlines[last];
        }
    }

    Timers(int count) {
        for (int i = 0; i < count; i++) {
            nodes.add(new ArrayList<>());
        }
    }

    /** Records all timers that a node, from 1, has set from a position on. */
    void set(int node, int position, List<Due> running) {
        List<Settings> known = nodes.get(node - 1);
        int found = 0;
        for (Settings settings : known) {
            long deadline = Deadlines.NEVER;
            for (Due due : running) {
                if (due.timer().equals(settings.timer)) {
                    deadline = due.nanos();
                    found++;
                }
            }
            settings.set(position, deadline);
        }
        if (found < running.size()) {
            for (Due due : running) {
                if (known.stream().noneMatch(settings -> settings.timer.equals(due.timer()))) {
                    known.add(new Settings(due.timer()));
                    known.getLast().set(position, due.nanos());
                }
            }
        }
    }

    /** Returns the timers that a node that runs has set at a position, the earliest first. */
    public List<Due> at(int node, int position) {
        return nodes.get(node - 1).stream()
                .map(settings -> new Due(settings.timer, settings.at(position)))
                .filter(due -> due.nanos() != Deadlines.NEVER)
                .sorted(Comparator.comparingLong(Due::nanos))
                .toList();
    }
}
