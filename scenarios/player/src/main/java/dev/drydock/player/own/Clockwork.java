package dev.drydock.player.own;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Group;
import dev.drydock.player.own.Outlook.Flight;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.TimerName;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets time run in a group: messages arrive after a fixed delay or are lost, timers fire when they are due, and writes finish
 * at once. Running for two times in a row gives the same steps as running for their sum.
 */
final class Clockwork {
    private static final long DELAY = 15_000_000;

    /** Links differ by up to four times this, so that messages that leave together do not arrive together. */
    private static final long DELAY_STEP = 1_000_000;

    /** Between two events, so that a time names each of them. */
    private static final long GAP = 1_000;

    private final Group<?, ?> group;
    private final RandomStream losses = new RandomStreams(0).stream("play/loss");
    private double loss;
    private List<Flight> flights = List.of();
    private int sent;
    private long lastEvent = -GAP;

    Clockwork(Group<?, ?> group) {
        this.group = group;
    }

    /** Sets the share of the messages that are lost from now on, such as {@code 10%}. */
    void lose(String percent) {
        if (!percent.matches("(100|[0-9]{1,2}(\\.[0-9]{1,6})?)%")) {
            throw new InputException("loss must be a percentage from 0% to 100%, not " + percent);
        }
        loss = Double.parseDouble(percent.replace("%", "")) / 100;
    }

    /** Returns the messages in flight; those that are new since the last call were sent now. */
    @SuppressWarnings("ReferenceEquality") // Equal messages may have been sent at different times.
    List<Flight> flights() {
        List<Flight> now = new ArrayList<>();
        int old = 0;
        for (Envelope<?> envelope : group.messages()) {
            while (old < flights.size() && flights.get(old).envelope() != envelope) {
                old++;
            }
            now.add(old < flights.size() ? flights.get(old++) : depart(envelope));
        }
        flights = now;
        return now;
    }

    private Flight depart(Envelope<?> envelope) {
        long delay = DELAY + (envelope.from().number() + 2L * envelope.to().number()) % 5 * DELAY_STEP;
        return new Flight(++sent, envelope, group.nowNanos(), group.nowNanos() + delay);
    }

    /**
     * Lets time pass.
     *
     * @param guard runs after each event, and may end the run with an {@link InputException}
     */
    void run(long nanos, Runnable guard) {
        long end = group.nowNanos() + nanos;
        while (happens(end)) {
            guard.run();
        }
        group.pass(end - group.nowNanos());
    }

    /** Makes the next event happen, unless it comes after the end. */
    private boolean happens(long end) {
        long due = Long.MAX_VALUE;
        Runnable event = null;
        List<Flight> all = flights();
        for (int place = 0; place < all.size(); place++) {
            if (all.get(place).arrives() < due) {
                int chosen = place;
                due = all.get(place).arrives();
                event = () -> deliver(chosen);
            }
        }
        for (int number = 1; number <= group.size(); number++) {
            int node = number;
            if (group.node(node).awaitsSync()) {
                due = 0;
                event = () -> group.sync(node);
            }
            for (TimerName timer : group.node(node).timers()) {
                if (group.node(node).dueNanos(timer) < due) {
                    due = group.node(node).dueNanos(timer);
                    event = () -> group.timeout(node, timer);
                }
            }
        }
        long time = Math.max(Math.max(due, lastEvent + GAP), group.nowNanos());
        if (event == null || time > end) {
            return false;
        }
        group.pass(time - group.nowNanos());
        lastEvent = time;
        event.run();
        return true;
    }

    private void deliver(int place) {
        flights = new ArrayList<>(flights);
        flights.remove(place);
        if (loss > 0 && !group.channels().lossless() && losses.nextBoolean(loss)) {
            group.lose(place);
        } else {
            group.deliver(place);
        }
    }
}
