package dev.drydock.check.schedule;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.TimerName;

/**
 * One event of a schedule, as a value, so that schedules can be stored, shortened and replayed. Its text is the {@link
 * Script} command that performs it.
 */
public sealed interface Action extends Event {

    /** Performs the action; returns false, and does nothing, if it is not possible now. */
    @Override
    boolean perform(Group<?, ?> group);

    /** Starts every node that is down. */
    record StartAll() implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            group.startAll();
            return true;
        }

        @Override
        public String toString() {
            return "start";
        }
    }

    /** Makes writes durable only by {@link Sync}. */
    record SlowDisks() implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            group.slowDisks();
            return true;
        }

        @Override
        public String toString() {
            return "slow-disks";
        }
    }

    /** The outcome for a message. */
    enum Fate {
        DELIVER,
        LOSE,
        DUPLICATE
    }

    /** Delivers, loses or duplicates one of the messages in flight from one node to another, counted from 1. */
    record OneMessage(Fate fate, int from, int to, int which) implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            return group.place(from, to, which).map(place -> meet(group, place)).orElse(false);
        }

        private boolean meet(Group<?, ?> group, int place) {
            if (!group.channels().objection(group, fate, place).isEmpty()) {
                return false;
            }
            switch (fate) {
                case DELIVER -> group.deliver(place);
                case LOSE -> group.lose(place);
                case DUPLICATE -> group.duplicate(place);
            }
            return true;
        }

        @Override
        public String toString() {
            return Transcript.word(fate.name()) + "-one n" + from + " n" + to + (which == 1 ? "" : " " + which);
        }
    }

    /** Fires a timer if it is set. */
    record Timeout(int node, TimerName timer) implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            boolean set = group.node(node).timers().contains(timer);
            if (set) {
                group.timeout(node, timer);
            }
            return set;
        }

        @Override
        public String toString() {
            return "timeout n" + node + " " + Transcript.of(timer);
        }
    }

    /** Makes a node's oldest write durable. */
    record Sync(int node) implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            boolean waits = group.node(node).awaitsSync();
            if (waits) {
                group.sync(node);
            }
            return waits;
        }

        @Override
        public String toString() {
            return "sync n" + node;
        }
    }

    /** Crashes a node. */
    record Crash(int node) implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            boolean up = group.isUp(node);
            group.crash(node);
            return up;
        }

        @Override
        public String toString() {
            return "crash n" + node;
        }
    }

    /** Restarts a node. */
    record Start(int node) implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            boolean down = !group.isUp(node);
            group.start(node);
            return down;
        }

        @Override
        public String toString() {
            return "start n" + node;
        }
    }

    /** Cuts a node off from all others. */
    record Isolate(int node) implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            if (group.channels().lossless()) {
                return false;
            }
            group.isolate(node);
            return true;
        }

        @Override
        public String toString() {
            return "isolate n" + node;
        }
    }

    /** Restores all links. */
    record Mend() implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            group.mend();
            return true;
        }

        @Override
        public String toString() {
            return "heal";
        }
    }

    /** Sends a client's or an operator's request to a node. */
    record Ask(int node, ClientRequest request) implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            boolean up = group.isUp(node);
            if (up) {
                group.request(node, request);
            }
            return up;
        }

        @Override
        public String toString() {
            String who = " n" + node + " ";
            long sequence = Math.abs(request.id().sequence());
            String client = " #" + request.id().session() + (sequence > 1 ? "." + sequence : "");
            if (request.command() instanceof KeyValueCommand.Cas cas) {
                return "cas" + who + cas.expected() + " " + cas.value() + client;
            }
            String what = request.command() instanceof Administration
                    ? "administer" + who + Transcript.of(request.command())
                    : request.command().readOnly()
                            ? "read" + who + request.command().touches()
                            : "write" + who + Transcript.of(request.command());
            return what + client;
        }
    }

    /** Makes a node's clock jump. */
    record JumpClock(int node, long nanos) implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            group.jumpClock(node, nanos);
            return true;
        }

        @Override
        public String toString() {
            return "jump-clock n" + node + " " + nanos;
        }
    }

    /** Advances all clocks. */
    record Pass(long nanos) implements Action {
        @Override
        public boolean perform(Group<?, ?> group) {
            group.pass(nanos);
            return true;
        }

        @Override
        public String toString() {
            return "pass " + nanos;
        }
    }
}
