package dev.drydock.check.schedule;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.text.ThrowSite;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Events that break a law, with the group in which they do. {@link Reducer} makes them few.
 *
 * @param law the name of the law, or the simple name of the exception that the protocol threw
 * @param violation the law, a colon, and how it was broken
 * @param members number of members, which are all down at first
 * @param spares number of further nodes that are not members
 * @param events all of them are possible, and the last one breaks the law; after the last one, a group that
 *     breaks {@link FairEnding#LAW} is stuck
 */
public record Failure(String law, String violation, int members, int spares, List<Event> events, Stuck stuck) {
    /** Begins the line that marks a script as a regression test; the name of the law follows. */
    public static final String REGRESSION = "# regression: ";

    /** The last command of a regression test. */
    public static final String EXPECTATION = "expect not broken";

    /** The last command of a regression test for {@link FairEnding#LAW}. */
    static final String PROGRESS = "expect progress";

    private static final int COLUMNS = 76;

    /** What a group that makes no progress leaves unanswered. */
    public enum Stuck {
        /** It breaks another invariant, throws an exception, or stalls only while clients are silent. */
        NONE,
        WRITES,
        READS,
        RETRIES
    }

    public Failure {
        events = List.copyOf(events);
    }

    /** Creates a failure in which nothing is known to be stuck. */
    public Failure(String law, String violation, int members, int spares, List<Event> events) {
        this(law, violation, members, spares, events, Stuck.NONE);
    }

    /** Returns how the law was broken: the violation without the law. */
    public String how() {
        return violation.substring(law.length() + 1).strip();
    }

    /**
     * Returns a script that {@code drydock play} opens as it is. It is a regression test, too: {@code drydock play FILE
     * --check} fails for as long as its commands break a law, and skips those that are no longer possible.
     *
     * @param protocol the name of the protocol's provider; empty if it is not known
     * @param options of the group, such as {@code preVote=false}
     */
    public List<String> script(String protocol, List<String> options) {
        String title = "How " + (protocol.isEmpty() ? "the protocol" : protocol)
                + (isException() ? " throws " : " breaks ") + law;
        List<String> lines = new ArrayList<>(script(title, protocol, options, members, spares, events));
        lines.add(1, REGRESSION + law);
        lines.addAll(comment(violation));
        lines.add("$ " + (law.equals(FairEnding.LAW) ? PROGRESS : EXPECTATION));
        return List.copyOf(lines);
    }

    /** Returns a script of any events, which need not break a law. */
    public static List<String> script(
            String title, String protocol, List<String> options, int members, int spares, List<Event> events) {
        List<String> lines = new ArrayList<>();
        lines.add("# title: " + title);
        if (!protocol.isEmpty()) {
            lines.add("$ protocol " + protocol);
        }
        lines.add(("$ group " + members + " " + String.join(" ", options)).strip());
        for (int spare = 0; spare < spares; spare++) {
            lines.add("$ spare");
        }
        commands(events).forEach(command -> lines.add("$ " + command));
        return List.copyOf(lines);
    }

    /** Number of its events, without those that start all nodes, make disks slow or choose channels. */
    public int steps() {
        return (int) events.stream().filter(event -> !setsUp(event)).count();
    }

    static boolean setsUp(Event event) {
        return event instanceof Action.StartAll || Shrinking.isOfDisks(event) || event instanceof Event.UseChannels;
    }

    /** Whether the protocol threw an exception, which takes the place of the law. */
    public boolean isException() {
        return ThrowSite.namesException(law);
    }

    /**
     * Returns the script command of each event. Clients are numbered from 1 in the order of their first requests. A
     * repetition of a client's latest request is {@code again}, and its other requests end with its number.
     */
    public List<String> commands() {
        return commands(events);
    }

    /** Returns the events with the clients that a script gives them, which a search may have numbered otherwise. */
    public List<Event> eventsOfScript() {
        return numbered(events);
    }

    private static List<Event> numbered(List<Event> events) {
        UnaryOperator<ClientRequest> numbered = ScriptNames.ofClients();
        List<Event> all = new ArrayList<>();
        for (Event event : events) {
            all.add(
                    event instanceof Action.Ask ask
                            ? new Action.Ask(ask.node(), numbered.apply(ask.request()))
                            : event);
        }
        return List.copyOf(all);
    }

    private static List<String> commands(List<Event> events) {
        List<ClientRequest> requests = new ArrayList<>();
        List<String> commands = new ArrayList<>();
        for (Event event : numbered(events)) {
            commands.add(event instanceof Action.Ask ask ? command(ask, requests) : event.toString());
        }
        return List.copyOf(commands);
    }

    private static String command(Action.Ask ask, List<ClientRequest> earlier) {
        String node = " n" + ask.node();
        RequestId id = ask.request().id();
        List<ClientRequest> own = earlier.stream()
                .filter(each -> each.id().session() == id.session())
                .toList();
        if (!own.isEmpty() && own.getLast().equals(ask.request())) {
            return "again" + node + " " + id.session();
        } else if (!own.contains(ask.request())) {
            earlier.add(ask.request());
        }
        return command(node, ask.request().command())
                + (own.isEmpty() ? "" : " #" + id.session() + "." + Math.abs(id.sequence()));
    }

    private static String command(String node, Command command) {
        if (command instanceof Administration) {
            return "administer" + node + " " + Transcript.of(command);
        }
        if (command.readOnly()) {
            return "read" + node + (command.equals(Word.read()) ? "" : " " + command.touches());
        }
        if (command instanceof KeyValueCommand.Cas cas) {
            return "cas" + node + " " + cas.expected() + " " + cas.value();
        }
        return "write" + node + " " + Transcript.of(command);
    }

    /** Returns a text as comment lines that fit a terminal. */
    private static List<String> comment(String text) {
        List<String> lines = new ArrayList<>();
        String line = "#";
        for (String word : text.strip().split("\\s+", -1)) {
            if (line.length() > 1 && line.length() + 1 + word.length() > COLUMNS) {
                lines.add(line);
                line = "#";
            }
            line += " " + word;
        }
        lines.add(line);
        return lines;
    }
}
