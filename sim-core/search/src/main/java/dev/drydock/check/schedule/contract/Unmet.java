package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.guided.Driver;
import java.util.List;

/** Ends a schedule in which no law is broken, but the group has not done what it promises. */
class Unmet extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The events that show it; empty if they are too many to follow. */
    final transient List<Event> shown;

    Unmet(String sentence, List<Event> shown) {
        super(sentence, null, false, false);
        this.shown = List.copyOf(shown);
    }

    Unmet(String sentence) {
        this(sentence, List.of());
    }

    /** Ends a schedule whose group acknowledges no write although all faults have ended. */
    static final class NoProgress extends Unmet {
        private static final long serialVersionUID = 1;

        NoProgress(Driver<?, ?> driver) {
            super("no new write is acknowledged, although all faults have ended"
                    + driver.nodes().stream()
                            .flatMap(
                                    node -> driver
                                            .group
                                            .node(node)
                                            .halted()
                                            .map(why -> "; n" + node + " has halted: " + why)
                                            .stream())
                            .findFirst()
                            .orElse(""));
        }
    }
}
