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
    @Option(names = "--members", paramLabel = "N", description = "Number of nodes in the group, up to 9.")
    private String members;

    @Option(
            names = "--writes",
            paramLabel = "N",
            description = "Maximum number of writes. The writes are named w1, w2 and so on. Each write can be"
                    + " sent to any node.")
    private String writes;

    @Option(names = "--reads", paramLabel = "N", description = "Maximum number of reads.")
    private String reads;

    @Option(
            names = "--one-client",
            negatable = true,
            description = "Send all writes and reads from a single client, one request at a time.")
    private Boolean oneClient;

    @Option(
            names = "--cas",
            paramLabel = "N",
            description = "Maximum number of compare-and-set operations. An operation's expected value can be a"
                    + " value written by another request.")
    private String cas;

    @Option(names = "--keys", paramLabel = "N", description = "Number of distinct keys used in requests (at most 3).")
    private String keys;

    @Option(
            names = "--timeouts",
            paramLabel = "N",
            description = "Maximum number of timeouts, including heartbeats. Use 'any' for no limit.")
    private String timeouts;

    @Option(
            names = {"--terms", "--ballots"},
            paramLabel = "N",
            description = "Highest term or ballot number allowed. Use 'any' for no limit.")
    private String terms;

    @Option(
            names = "--crashes",
            paramLabel = "N",
            description = "Maximum number of crashes. Use 'any' for no limit. Nodes restart after they crash.")
    private String crashes;

    @Option(
            names = "--slow-disks",
            negatable = true,
            description =
                    "Make each disk write a separate step, so that a node can crash before the write" + " completes.")
    private Boolean slowDisks;

    @Option(
            names = "--corruptions",
            paramLabel = "N",
            description = "Maximum number of crashes that truncate a node's journal.")
    private String corruptions;

    @Option(
            names = "--duplicates",
            paramLabel = "N",
            description = "Maximum number of duplicated messages. Use 'any' for no limit.")
    private String duplicates;

    @Option(
            names = "--retries",
            paramLabel = "N",
            description = "Maximum number of client retries. Use 'any' for no limit.")
    private String retries;

    @Option(
            names = "--changes",
            paramLabel = "N",
            description = "Maximum number of membership changes and leadership transfers.")
    private String changes;

    @Option(
            names = "--spares",
            paramLabel = "N",
            description = "Number of spare nodes that can join the group (at most 3).")
    private String spares;

    @Option(
            names = "--ordered",
            negatable = true,
            description = "Deliver messages between each pair of nodes in order. The default depends on the protocol.")
    private Boolean ordered;

    @Option(
            names = "--lossless",
            negatable = true,
            description =
                    "Drop messages only when the sender or receiver crashes. The default depends on the protocol.")
    private Boolean lossless;

    @Option(names = "--depth", paramLabel = "N", description = "Maximum number of steps in a schedule.")
    private String depth;

    @Option(
            names = "--fold",
            negatable = true,
            description = "Merge states that differ only in node names, if the nodes are symmetric. Enabled by"
                    + " default for every protocol except 'two-phase-commit'.")
    private Boolean fold;

    @Option(
            names = "--prune",
            negatable = true,
            description = "Discard messages that can no longer have any effect. Enabled by default for every"
                    + " protocol except 'two-phase-commit'.")
    private Boolean prune;

    @Option(
            names = "--progress",
            negatable = true,
            description = "Check that the cluster can always recover and complete a new write. Default: on.")
    private Boolean progress;

    @Option(
            names = "--skip-idle-deliveries",
            negatable = true,
            description =
                    "Skip message deliveries that would have no effect. Default: on, unless --no-prune is" + " given.")
    private Boolean skipIdleDeliveries;

    @Option(
            names = "--skip-idle-inputs",
            negatable = true,
            description = "Skip timeouts and requests that would have no effect. Default: on.")
    private Boolean skipIdleInputs;

    @Option(
            names = "--skip-losses",
            negatable = true,
            description = "Model message loss as an indefinite delay. Default: on.")
    private Boolean skipLosses;

    @Option(
            names = "--skip-downtime",
            negatable = true,
            description = "Treat a crash and the following restart as one step. Default: on.")
    private Boolean skipDowntime;

    @Option(
            names = "--forget-journals",
            negatable = true,
            description = "Once no more crashes can occur, ignore the nodes' journals when comparing states."
                    + " Default: on.")
    private Boolean forgetJournals;

    @Option(
            names = "--clients-in-order",
            negatable = true,
            description = "Submit writes in numerical order (w1, then w2, and so on). Default: on.")
    private Boolean clientsInOrder;

    @Option(
            names = "--no-reductions",
            description = "Turn off --fold, --prune, --forget-journals, --clients-in-order and all --skip-*"
                    + " options. States are then counted the same way as in the TLC model checker.")
    private boolean noReductions;

    @Option(
            names = "--law-memory",
            negatable = true,
            description = "Track the history that is needed to check some invariants. States with different"
                    + " histories are counted separately. With --no-law-memory, invariants that depend on"
                    + " earlier events are reported as 'not checked'. Default: on.")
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
