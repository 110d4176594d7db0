package dev.drydock.cli.run;

import dev.drydock.cli.given.Time;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** Options that select which events of a trace are printed. */
final class TraceFilter implements Predicate<TraceEvent> {
    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Show events starting at this time, such as 20s.",
            converter = Time.class)
    private Long fromNanos;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Show events up to this time.",
            converter = Time.class)
    private Long untilNanos;

    @Option(
            names = "--node",
            paramLabel = "NAME",
            description = "Show only events for this node or client; may be repeated.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--all", description = "Print all events.")
    private boolean all;

    @Option(names = "--log-stderr", description = "Show only the standard error output of external programs.")
    private boolean onlyLogs;

    private final SortedSet<String> seen = new TreeSet<>();

    /** Returns the filter that selects the nodes' logs, or nothing. */
    static TraceFilter of(boolean logs) {
        TraceFilter filter = new TraceFilter();
        filter.onlyLogs = logs;
        return filter;
    }

    /** Lets {@code --node} name a program's n0 by its position too. */
    void resolve(NodeNaming names) {
        nodes.replaceAll(names::of);
    }

    /** Returns true if events are to be printed. */
    boolean isGiven() {
        return all || onlyLogs || fromNanos != null || untilNanos != null || !nodes.isEmpty();
    }

    /** Reports names given to {@code --node} that did not occur in the trial; call it after the last event. */
    Optional<String> unknown() {
        return nodes.stream()
                .filter(node -> !seen.contains(node))
                .findFirst()
                .map(node -> "--node: unknown node or client '" + node + "'; this trial has "
                        + String.join(", ", like(node)));
    }

    /** Returns the names that begin with the same letter, or else those of the nodes. */
    private List<String> like(String name) {
        char letter = seen.stream().anyMatch(each -> name.startsWith(each.substring(0, 1))) ? name.charAt(0) : 'n';
        return seen.stream().filter(each -> each.charAt(0) == letter).toList();
    }

    @Override
    public boolean test(TraceEvent event) {
        if (!nodes.isEmpty() && !event.node().equals("-")) {
            seen.add(event.node());
        }
        return isGiven()
                && (!onlyLogs || event.peer().equals(TraceEvent.STDERR))
                && (fromNanos == null || event.timeNanos() >= fromNanos)
                && (untilNanos == null || event.timeNanos() <= untilNanos)
                && (nodes.isEmpty() || nodes.contains(event.node()) || nodes.contains(event.peer()));
    }
}
