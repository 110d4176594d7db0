package dev.drydock.engine.balance;

import dev.drydock.protocol.balance.Servers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Writes notes for the timeline when the balancers of a service start or stop using servers. */
public final class TimelineNotes {
    /** If more servers than this change at once, the note contains only their number. */
    private static final int MOST_NAMED = 5;
    /** Maximum number of notes; later changes are not noted. */
    private static final int MOST_NOTES = 1_000;

    private final String service;
    private final boolean several;
    private final Consumer<String> timeline;
    private int count;

    /**
     * Creates the notes of one service.
     *
     * @param balancers number of balancers; if there are several, notes number them from 1
     * @param timeline receives each note at the time of the change
     */
    public TimelineNotes(String service, int balancers, Consumer<String> timeline) {
        this.service = service;
        this.several = balancers > 1;
        this.timeline = timeline;
    }

    /** Notes a change of the servers from which a balancer chooses. */
    void changed(int balancer, Servers before, Servers after) {
        if (count < MOST_NOTES) {
            add(balancer, "stops using", without(before, after));
            add(balancer, "starts using", without(after, before));
        }
    }

    /** Notes that a balancer starts or stops ignoring health. */
    void panics(int balancer, boolean begins) {
        if (count < MOST_NOTES) {
            add(balancer, begins ? "enters panic mode: too few servers are healthy" : "leaves panic mode");
        }
    }

    private void add(int balancer, String what, List<String> servers) {
        if (!servers.isEmpty()) {
            boolean many = servers.size() > MOST_NAMED;
            add(balancer, what + " " + (many ? servers.size() + " servers" : String.join(" ", servers)));
        }
    }

    private void add(int balancer, String what) {
        count++;
        timeline.accept((several ? "balancer " + (balancer + 1) : "the balancer") + " of " + service + " " + what);
    }

    private static List<String> without(Servers all, Servers others) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < all.count(); i++) {
            if (!others.contains(all.at(i))) {
                names.add(all.name(all.at(i)));
            }
        }
        return names;
    }
}
