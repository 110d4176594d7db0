package dev.drydock.player.own;

import dev.drydock.check.schedule.Group;
import dev.drydock.player.own.Outlook.Due;
import dev.drydock.player.own.Outlook.Flight;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.TimerName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The moments of a play at which a reader can stop: after each step together with those that follow at once, and after each
 * command that changes links, messages or the time without any step.
 */
final class Frames {
    private final Group<?, ?> group;
    private final Tape tape;
    private final Clockwork clockwork;
    private final IntFunction<Optional<StateView>> disks;
    private final List<Outlook> all = new ArrayList<>();
    private List<Outlook.Cut> cuts;

    /** The position at which the current command began. */
    private int begun;

    /** @param disks returns what a node that is down would start with */
    Frames(Group<?, ?> group, Tape tape, Clockwork clockwork, IntFunction<Optional<StateView>> disks) {
        this.group = group;
        this.tape = tape;
        this.clockwork = clockwork;
        this.disks = disks;
        cuts = Wiring.cuts(group);
        begun = tape.count();
        all.add(look(begun, "", true));
    }

    int last() {
        return all.size() - 1;
    }

    Outlook get(int frame) {
        return all.get(frame);
    }

    /** Returns the first frame at or after a position. */
    int at(int position) {
        int low = 0;
        int high = last();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (all.get(middle).position() < position) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    void afterStep() {
        int step = tape.count() - 1;
        boolean follows = step > begun
                && tape.node(step) == tape.node(step - 1)
                && (tape.content(step) instanceof Input.Persisted<?>
                        || tape.content(step) instanceof Input.ClockReading<?>
                        || tape.content(step) instanceof Input.SnapshotTaken<?>);
        if (follows) {
            all.set(last(), look(all.getLast().firstStep(), "", false));
        } else {
            all.add(look(step, "", false));
        }
    }

    void afterCommand(List<String> command) {
        Outlook before = all.getLast();
        cuts = Wiring.cuts(group);
        Outlook now = look(before.firstStep(), before.event(), true);
        String event = EventText.of(command, before, now);
        if (event.isEmpty()) {
            all.set(last(), now);
        } else {
            all.add(look(now.position(), event, true));
        }
        begun = tape.count();
    }

    /** Lets the next command go on with the last one, as if they were one. */
    void resume() {
        if (!all.getLast().event().isEmpty()) {
            all.removeLast();
        }
    }

    /** @param anew false if no disk can have changed while its node was down */
    private Outlook look(int firstStep, String event, boolean anew) {
        List<Outlook.Node> before = all.isEmpty() ? List.of() : all.getLast().nodes();
        List<Outlook.Node> nodes = new ArrayList<>();
        for (int node = 1; node <= group.size(); node++) {
            Outlook.Node was = node <= before.size() ? before.get(node - 1) : null;
            if (group.isUp(node)) {
                nodes.add(new Outlook.Node(true, group.node(node).awaitsSync(), timers(node, was), Optional.empty()));
            } else {
                boolean same = !anew && was != null && !was.isUp();
                nodes.add(same ? was : new Outlook.Node(false, false, List.of(), disks.apply(node)));
            }
        }
        List<Flight> messages = clockwork.flights();
        return new Outlook(
                firstStep,
                tape.count(),
                event,
                group.nowNanos(),
                messages,
                nodes,
                cuts,
                group.leader().orElse(0));
    }

    private List<Due> timers(int node, Outlook.Node was) {
        List<Due> timers = new ArrayList<>();
        for (TimerName timer : group.node(node).timers()) {
            long due = group.node(node).dueNanos(timer);
            timers.add((was == null ? List.<Due>of() : was.timers())
                    .stream()
                            .filter(each -> each.timer().equals(timer) && each.nanos() == due)
                            .findFirst()
                            .orElseGet(() -> new Due(node, timer, group.nowNanos(), due)));
        }
        return timers;
    }
}
