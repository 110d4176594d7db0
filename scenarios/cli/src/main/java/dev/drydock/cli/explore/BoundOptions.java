package dev.drydock.cli.explore;

import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import java.util.EnumSet;
import picocli.CommandLine.Option;

/** The options that bound a search. Each is null unless it was given. */
final class BoundOptions {
    @Option(names = "--members", paramLabel = "N", description = "Number of members, up to 9.")
    private String members;

    @Option(names = "--writes", paramLabel = "N", description = "Max writes: w1, w2 and so on, each to any node.")
    private String writes;

    @Option(names = "--reads", paramLabel = "N", description = "Max reads.")
    private String reads;

    @Option(
            names = "--one-client",
            negatable = true,
            description = "Let one client send all writes and reads, each after the answer to the one before.")
    private Boolean oneClient;

    @Option(names = "--cas", paramLabel = "N", description = "Max compare-and-sets, each of any other request's value.")
    private String cas;

    @Option(names = "--keys", paramLabel = "N", description = "Number of keys that requests choose from, up to 3.")
    private String keys;

    @Option(names = "--timeouts", paramLabel = "N", description = "Max timers that fire, heartbeats too; or any.")
    private String timeouts;

    @Option(
            names = {"--terms", "--ballots"},
            paramLabel = "N",
            description = "Highest term, or round of a ballot; or any.")
    private String terms;

    @Option(names = "--crashes", paramLabel = "N", description = "Max crashes, each with a restart; or any.")
    private String crashes;

    @Option(
            names = "--slow-disks",
            negatable = true,
            description = "Let each write to a disk finish in a step of its own, so that a crash can come first.")
    private Boolean slowDisks;

    @Option(names = "--corruptions", paramLabel = "N", description = "Max crashes that cut off the end of a journal.")
    private String corruptions;

    @Option(names = "--duplicates", paramLabel = "N", description = "Max messages that arrive again; or any.")
    private String duplicates;

    @Option(names = "--retries", paramLabel = "N", description = "Max requests that clients send again; or any.")
    private String retries;

    @Option(names = "--changes", paramLabel = "N", description = "Max requests to change the members or the leader.")
    private String changes;

    @Option(names = "--spares", paramLabel = "N", description = "Number of nodes that a change can add, up to 3.")
    private String spares;

    @Option(
            names = "--ordered",
            negatable = true,
            description =
                    "Keep the order of the messages from one node to another. Default: what the protocol assumes.")
    private Boolean ordered;

    @Option(
            names = "--lossless",
            negatable = true,
            description =
                    "Lose messages only when their sender or receiver crashes. Default: what the protocol assumes.")
    private Boolean lossless;

    @Option(names = "--depth", paramLabel = "N", description = "Stop after all schedules of this number of steps.")
    private String depth;

    @Option(
            names = "--fold",
            negatable = true,
            description = "Count states that differ only in the names of nodes as one, if the nodes act alike. Default:"
                    + " on, except for two-phase-commit.")
    private Boolean fold;

    @Option(
            names = "--prune",
            negatable = true,
            description = "Take messages out of states once they can have no effect. Default: on, except for"
                    + " two-phase-commit.")
    private Boolean prune;

    @Option(
            names = "--progress",
            negatable = true,
            description = "Check that a new write is possible from every state. Default: on.")
    private Boolean progress;

    @Option(
            names = "--skip-idle-deliveries",
            negatable = true,
            description = "Deliver no message that changes nothing. Default: on, unless --no-prune is given.")
    private Boolean skipIdleDeliveries;

    @Option(
            names = "--skip-idle-inputs",
            negatable = true,
            description = "Try no timeout or request that changes nothing. Default: on.")
    private Boolean skipIdleInputs;

    @Option(
            names = "--skip-losses",
            negatable = true,
            description = "Take a lost message for one that never arrives. Default: on.")
    private Boolean skipLosses;

    @Option(
            names = "--skip-downtime",
            negatable = true,
            description = "Make a crash and its restart one step. Default: on.")
    private Boolean skipDowntime;

    @Option(
            names = "--forget-journals",
            negatable = true,
            description = "Leave journals out of states after the last crash. Default: on.")
    private Boolean forgetJournals;

    @Option(
            names = "--clients-in-order",
            negatable = true,
            description = "Let the client of w1 ask before that of w2. Default: on.")
    private Boolean clientsInOrder;

    @Option(
            names = "--no-reductions",
            description = "Turn off --fold, --prune and the six options above, to count states as TLC does.")
    private boolean noReductions;

    @Option(
            names = "--law-memory",
            negatable = true,
            description = "Make what invariants remember part of a state; they cannot pass without it. Default: on.")
    private Boolean lawMemory;

    private String given(Bound bound) {
        return switch (bound) {
            case MEMBERS -> members;
            case SPARES -> spares;
            case TERMS -> terms;
            case WRITES -> writes;
            case READS -> reads;
            case RETRIES -> retries;
            case TIMEOUTS -> timeouts;
            case CRASHES -> crashes;
            case CORRUPTIONS -> corruptions;
            case DUPLICATES -> duplicates;
            case CHANGES -> changes;
            case DEPTH -> depth;
            case KEYS -> keys;
            case CAS -> cas;
        };
    }

    private Boolean given(Switch which) {
        return switch (which) {
            case SLOW_DISKS -> slowDisks;
            case FOLD -> fold;
            case PRUNE -> prune;
            case PROGRESS -> progress;
            case ORDERED -> ordered;
            case LOSSLESS -> lossless;
            case SKIP_IDLE_DELIVERIES -> skipIdleDeliveries;
            case SKIP_IDLE_INPUTS -> skipIdleInputs;
            case SKIP_LOSSES -> skipLosses;
            case SKIP_DOWNTIME -> skipDowntime;
            case FORGET_JOURNALS -> forgetJournals;
            case CLIENTS_IN_ORDER -> clientsInOrder;
            case LAW_MEMORY -> lawMemory;
            case ONE_CLIENT -> oneClient;
        };
    }

    /** Returns the given bounds, and the defaults for all others. */
    SearchBounds over(SearchBounds defaults) {
        SearchBounds bounds = noReductions ? defaults.withReductions(false) : defaults;
        // Both reductions are about messages that change nothing.
        bounds = Boolean.FALSE.equals(prune) ? bounds.with(Switch.SKIP_IDLE_DELIVERIES, false) : bounds;
        for (Bound bound : Bound.values()) {
            bounds = given(bound) == null ? bounds : with(bounds, bound, given(bound));
        }
        for (Switch which : Switch.values()) {
            bounds = given(which) == null ? bounds : bounds.with(which, given(which));
        }
        return bounds;
    }

    private static SearchBounds with(SearchBounds bounds, Bound bound, String text) {
        if (!text.matches("any|-?[0-9]{1,9}")) {
            throw new InputException("--" + bound.word() + " must be a whole number, not '" + text + "'");
        }
        try {
            return bounds.with(bound, text.equals("any") ? SearchBounds.ANY : Integer.parseInt(text));
        } catch (InputException wrong) {
            throw new InputException("--" + wrong.getMessage(), wrong);
        }
    }

    /** Returns what random schedules may do. They count nothing, so a bound can only switch a fault off. */
    Limits limits(SearchBounds bounds) {
        Limits limits = Limits.of(bounds.get(Bound.MEMBERS)).withSpares(bounds.get(Bound.SPARES));
        limits = keys == null ? limits : limits.withKeys(bounds.get(Bound.KEYS));
        limits = limits.withProgress(bounds.has(Switch.PROGRESS)).withSwaps(cas == null);
        if (cas != null && bounds.get(Bound.CAS) > 0) {
            throw new InputException("random schedules have no bound on cas; leave out --cas, or set it to 0 for none");
        }
        for (Bound bound : EnumSet.complementOf(EnumSet.of(Bound.MEMBERS, Bound.SPARES, Bound.KEYS, Bound.CAS))) {
            if (given(bound) != null && !(BoundsText.FAULTS.containsKey(bound) && bounds.get(bound) == 0)) {
                throw new InputException("random schedules have no bound on " + bound.word() + "; leave out --"
                        + bound.word()
                        + (BoundsText.FAULTS.containsKey(bound) ? ", or set it to 0 for none" : " or --random"));
            }
            limits = given(bound) == null ? limits : limits.without(BoundsText.FAULTS.get(bound));
        }
        if (Boolean.TRUE.equals(oneClient)) {
            throw new InputException("random schedules have many clients; leave out --one-client or --random");
        }
        if (fold != null || prune != null) {
            throw new InputException("random schedules do not fold or prune; leave out that option");
        }
        if (noReductions || lawMemory != null || Switch.REDUCTIONS.stream().anyMatch(each -> given(each) != null)) {
            throw new InputException(
                    "random schedules count no states, so they have no reductions; leave out that option");
        }
        return Boolean.FALSE.equals(slowDisks) ? limits.without(Fault.SLOW_DISK) : limits;
    }
}
