package dev.drydock.scenario.limit;

import java.util.Locale;

/** A part of the model, and a section of the manual's page about limits. */
public enum Topic {
    PROCESSORS(true),
    CONNECTIONS(true),
    QUEUES(true),
    DISCOVERY(true),
    BALANCING(true),
    GROUPS(false),
    ORCHESTRATORS(false);

    private final boolean ofService;

    Topic(boolean ofService) {
        this.ofService = ofService;
    }

    /** Returns true if its limits concern one service or queue at a time. */
    boolean isOfService() {
        return ofService;
    }

    /** Returns the page and section of the manual. */
    public String page() {
        return "limits.md#" + name().toLowerCase(Locale.ROOT);
    }
}
