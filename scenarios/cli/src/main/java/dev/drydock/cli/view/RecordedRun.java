package dev.drydock.cli.view;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.FaultBand;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.chart.Lanes;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * A live trial in the player, with the methods of {@link dev.drydock.player.PlayerDesk}. Live runs store when nodes changed
 * their role, crashed or stopped, the faults, and the clients' operations of the first trial; not the messages, nor which
 * node answered a client. So there are no arrows, and the page says why.
 */
public final class RecordedRun {
    private static final String NOTHING_TO_CHANGE =
            "This is the record of a live run, in which nothing can be changed. Its simulation can: open the run's folder"
                    + " simulated with drydock view.";
    private static final int HEADER_BYTES = 8;
    private static final int MOST_RETOLD = 50;

    private final Path folder;
    private final RunRecord run;
    private final TrialRecord trial;
    private final List<Lanes.Lane> lanes;
    private final List<RecordedEvent> events;

    private RecordedRun(GivenRun given, TrialRecord trial, List<RecordedEvent> events) {
        this.folder = given.folder().path();
        this.run = given.record();
        this.trial = trial;
        this.lanes = Lanes.of(trial);
        this.events = events;
    }

    /**
     * Reads a trial of a live run.
     *
     * @throws InputException if the record has no such trial
     */
    static RecordedRun of(GivenRun given, int variant, int number) {
        List<VariantRecord> variants = given.record().variants();
        if (variant < 1 || variant > variants.size()) {
            throw new InputException("--variant must be between 1 and " + variants.size() + ", not " + variant);
        }
        List<TrialRecord> trials = variants.get(variant - 1).trials();
        TrialRecord trial = trials.stream()
                .filter(each -> each.number() == number)
                .findFirst()
                .orElseThrow(() -> new InputException("--trial must be one of the recorded trials, "
                        + trials.stream().map(each -> each.number() + "").toList() + ", not " + number));
        boolean hasHistory = variant == 1 && trial.equals(trials.getFirst());
        return new RecordedRun(given, trial, RecordedEvent.of(trial, hasHistory ? given.folder() : null));
    }

    /** There is nothing to simulate. */
    public String advance(double millis) {
        return JsonText.inScript(JsonMap.of("share", 1, "finished", true));
    }

    /** Describes the whole trial. */
    public String overview() {
        List<Object> roles = new ArrayList<>();
        for (int i = 0; i < lanes.size(); i++) {
            for (Lanes.Segment segment : lanes.get(i).segments()) {
                roles.add(JsonMap.of(
                        "node", i + 1,
                        "from", segment.fromNanos(),
                        "until", segment.untilNanos(),
                        "role", role(segment),
                        "term", segment.term()));
            }
        }
        List<Object> marks = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            RecordedEvent event = events.get(i);
            if (!event.mark().isEmpty()) {
                marks.add(JsonMap.of(
                        "time", event.nanos(),
                        "position", i + 1,
                        "what", event.mark(),
                        "node", node(event.node()),
                        "text", event.title()));
            }
        }
        return JsonText.inScript(JsonMap.of(
                "kind", "trial",
                "title", run.title() + " (live run: messages were not recorded)",
                "trial", trial.number(),
                "steps", events.size(),
                "duration", trial.simulatedNanos(),
                "nodes",
                        lanes.stream()
                                .map(lane -> JsonMap.of("name", lane.node(), "place", ""))
                                .toList(),
                "protocol", "",
                "kinds", List.of(),
                "roles", roles,
                "bands", trial.faults().stream().map(RecordedRun::band).toList(),
                "marks", marks,
                "broken", List.of()));
    }

    private static Object band(FaultBand fault) {
        return JsonMap.of("what", fault.what(), "from", fault.fromNanos(), "until", fault.untilNanos());
    }

    private static String role(Lanes.Segment segment) {
        return segment.state().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Number of a node from 1; 0 for clients and the whole group. */
    private int node(String name) {
        return 1 + lanes.stream().map(Lanes.Lane::node).toList().indexOf(name);
    }

    /** Returns no messages. */
    public byte[] columns() {
        return ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN).array();
    }

    /** Describes a position: the last event, and the role of each node. Live runs do not store the logs. */
    public String scene(int position, double logFrom, int logCount) {
        int within = Math.clamp(position, 0, events.size());
        RecordedEvent last = within == 0 ? null : events.get(within - 1);
        long now = last == null ? 0 : last.nanos();
        return JsonText.inScript(JsonMap.of(
                "position",
                within,
                "steps",
                events.size(),
                "time",
                now,
                "last",
                last == null
                        ? null
                        : JsonMap.of(
                                "node", last.node(),
                                "kind", last.kind(),
                                "title", last.title(),
                                "why", List.of(),
                                "does", List.of()),
                "nodes",
                lanes.stream().map(lane -> node(lane, now)).toList(),
                "next",
                coming(within),
                "own",
                false));
    }

    private static Object node(Lanes.Lane lane, long now) {
        Lanes.Segment current = lane.segments().stream()
                .filter(segment -> segment.fromNanos() <= now)
                .reduce((before, after) -> after)
                .orElse(null);
        String role = current == null ? "" : role(current);
        boolean isUp = !role.equals("down") && !role.equals("paused");
        return JsonMap.of(
                "name",
                lane.node(),
                "condition",
                isUp ? "up" : role,
                "role",
                isUp ? role : "",
                "term",
                current == null ? 0 : current.term(),
                "facts",
                List.of(),
                "log",
                JsonMap.of("first", 1, "last", 0, "entries", List.of()));
    }

    private List<Object> coming(int position) {
        List<Object> coming = new ArrayList<>();
        for (int i = position; i < Math.min(position + 10, events.size()); i++) {
            RecordedEvent event = events.get(i);
            coming.add(JsonMap.of("text", event.title(), "node", event.node(), "position", i + 1));
        }
        return coming;
    }

    /** Returns the position after the next or previous event of a kind; -1 if there is none. */
    public int find(String what, int position, boolean forward) {
        Predicate<RecordedEvent> wanted = switch (what) {
            case "leader" -> event -> event.mark().equals("leader");
            case "election" -> event -> event.kind().endsWith("candidate");
            case "crash" -> event -> List.of("crash", "halt", "pause").contains(event.mark());
            case "fault" -> event -> event.kind().equals("fault");
            default -> event -> event.node().equals(what);
        };
        int step = forward ? position : position - 2;
        while (step >= 0 && step < events.size()) {
            if (wanted.test(events.get(step))) {
                return step + 1;
            }
            step += forward ? 1 : -1;
        }
        return -1;
    }

    /** Returns the position at a time in nanoseconds. */
    public int at(double nanos) {
        int position = 0;
        while (position < events.size() && events.get(position).nanos() <= nanos) {
            position++;
        }
        return position;
    }

    /** Live runs do not store what happens to log entries. */
    public String entry(double index) {
        return "[]";
    }

    /** Retells a stretch of time in its key events. */
    public String digest(double from, double until) {
        List<Object> told = new ArrayList<>();
        int end = at(until);
        for (int i = at(from - 1); i < end && told.size() < MOST_RETOLD; i++) {
            RecordedEvent event = events.get(i);
            if (!event.isOfClient()) {
                Map<String, Object> line = JsonMap.of(
                        "position", i + 1, "time", event.nanos(), "node", event.node(), "text", event.text());
                told.add(line);
            }
        }
        return JsonText.inScript(told);
    }

    /** Returns the command that opens the same place. */
    public String command(int position) {
        int within = Math.clamp(position, 0, events.size());
        return PlayerCommand.opening(
                "drydock view " + CommandLineText.quoted(folder.toString()),
                trial.number(),
                within == 0
                        ? OptionalLong.empty()
                        : OptionalLong.of(events.get(within - 1).nanos()));
    }

    /** Changes nothing, and says why. */
    public String takeOver(int position) {
        return unchanged(position);
    }

    /** Changes nothing, and says why. */
    public String perform(String command) {
        return unchanged(events.size());
    }

    private String unchanged(int position) {
        return JsonText.inScript(
                JsonMap.of("position", position, "steps", events.size(), "problem", NOTHING_TO_CHANGE));
    }
}
