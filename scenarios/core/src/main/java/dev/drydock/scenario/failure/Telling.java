package dev.drydock.scenario.failure;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Channels;
import dev.drydock.check.schedule.Deed;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.check.schedule.Word;
import dev.drydock.check.schedule.guided.DueTimeout;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.record.ShortStory;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.text.Visible;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

/** Says in plain words what each event of a failure does. */
public final class Telling<M extends Message> {
    private static final int LONGEST_MESSAGE = 70;
    private static final String INDENT = "    ";
    private static final int COLUMNS = 76;

    private final Group<?, M> group;
    private final List<ClientRequest> requests = new ArrayList<>();

    private Telling(Group<?, M> group) {
        this.group = group;
    }

    /**
     * Returns the steps of a failure.
     *
     * @param group a new one of the failure's size, in which they are performed
     */
    public static List<ShortStory.Step> of(Failure failure, Group<?, ?> group) {
        Telling<?> telling = new Telling<>(group);
        List<String> commands = failure.commands();
        List<ShortStory.Step> steps = new ArrayList<>();
        for (Event event : failure.eventsOfScript()) {
            String command = commands.get(steps.size());
            steps.add(new ShortStory.Step(command, telling.perform(event, command)));
        }
        return steps;
    }

    /** Returns a script with what each command does below it, which the player leaves out. */
    public static List<String> below(List<String> script, List<ShortStory.Step> told) {
        Deque<ShortStory.Step> steps = new ArrayDeque<>(told);
        List<String> lines = new ArrayList<>();
        for (String line : script) {
            lines.add(line);
            if (!steps.isEmpty() && line.equals("$ " + steps.peek().command())) {
                String text = Visible.of(steps.remove().text());
                (INDENT + TextStyle.wrap(text, COLUMNS, INDENT)).lines().forEach(lines::add);
            }
        }
        return lines;
    }

    private String perform(Event event, String command) {
        StringBuilder text = new StringBuilder(cause(event, command)).append('.');
        List<String> effects = new ArrayList<>();
        BiConsumer<String, String> tell = event instanceof Action.StartAll
                ? (who, effect) -> text.append(" " + who + " " + effect + ".")
                : (who, effect) -> effects.add(effect);
        group.onDeed((node, deed) -> {
            if (matters(deed, event instanceof Action.StartAll || event instanceof Action.Start)) {
                tell.accept(node.toString(), effect(deed));
            }
        });
        try {
            event.perform(group);
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            tell.accept("One", "throws an exception");
        }
        if (!effects.isEmpty()) {
            String subject = switch (event) {
                case Action.Ask it -> "n" + it.node();
                case Action.Timeout it -> "n" + it.node();
                case DueTimeout it -> "n" + it.node();
                case Action.Sync it -> "n" + it.node();
                default -> "It";
            };
            String last = effects.removeLast();
            text.append(' ')
                    .append(subject + " " + String.join(", ", effects) + (effects.isEmpty() ? "" : " and ") + last
                            + ".");
        }
        return text.toString();
    }

    private static boolean matters(Deed deed, boolean starts) {
        if (!(deed instanceof Deed.Notes(Note note))) {
            return !(deed instanceof Deed.Persists);
        }
        return switch (note) {
            case Note.LeaderKnown it -> false;
            case Note.RoleChanged it -> !starts || it.role() != Role.FOLLOWER;
            case Note.MembersChanged it -> !starts;
            case Note.Remark it -> true;
        };
    }

    private static String effect(Deed deed) {
        return switch (deed) {
            case Deed.Answers it -> "answers client " + it.request().session() + " \"" + it.answer() + "\"";
            case Deed.Applies it ->
                "applies " + (it.command().readOnly() ? "a read" : Transcript.of(it.command())) + " as entry "
                        + it.index();
            default -> deed.text();
        };
    }

    private String cause(Event event, String command) {
        return switch (event) {
            case Action.StartAll it -> "All nodes start";
            case Action.Start it -> "n" + it.node() + " starts";
            case Action.Crash it ->
                "n" + it.node() + " crashes" + (group.node(it.node()).awaitsSync() ? " before its disk is done" : "");
            case Action.OneMessage it -> message(it);
            case Action.Ask it -> request(it);
            case Action.Sync it -> "The disk of n" + it.node() + " finishes a write";
            case Action.SlowDisks it -> "Disks are slow";
            case Event.SlowWrites it -> "Disks are slow";
            case Action.Isolate it -> "n" + it.node() + " is cut off from all others";
            case Action.Mend it -> "All links work again";
            case Action.Pass it -> "Time passes: " + time(it.nanos());
            case Action.JumpClock it ->
                "The clock of n" + it.node() + (it.nanos() < 0 ? " loses " : " gains ") + time(Math.abs(it.nanos()));
            case Event.Corrupt it -> "The journal of n" + it.node() + " is damaged after record " + it.keptRecords();
            case Event.Wipe it -> "n" + it.node() + " goes down and loses its whole disk";
            case Event.LyingDisk it ->
                "The disk of n" + it.node()
                        + (it.lies() ? " begins to confirm writes that a crash will lose" : " stops lying");
            case Event.Cut it -> "The link from n" + it.from() + " to n" + it.to() + " is cut";
            case Event.UseChannels it -> channels(it.channels());
            case Event.DropAll it -> "All messages in flight are lost";
            case Action.Timeout it -> "The " + Transcript.of(it.timer()) + " timer of n" + it.node() + " fires";
            case DueTimeout it -> cause(new Action.Timeout(it.node(), it.timer()), command);
            default -> command;
        };
    }

    private static String channels(Channels channels) {
        return "Channels " + (channels.ordered() ? "keep their order" : "can reorder messages") + " and "
                + (channels.lossless() ? "lose nothing while nodes run" : "can lose messages");
    }

    private static String time(long nanos) {
        return Quantities.time((double) nanos);
    }

    private String message(Action.OneMessage one) {
        String text = group.place(one.from(), one.to(), one.which())
                .map(place -> text(group.messages().get(place).message()))
                .orElse("a message");
        String way = " from n" + one.from() + " to n" + one.to();
        return switch (one.fate()) {
            case DELIVER ->
                one.to() > group.size() || !group.isUp(one.to())
                        ? text + way + " is lost, because n" + one.to() + " is down"
                        : group.isCut(one.from(), one.to())
                                ? text + way + " is lost, because the link is cut"
                                : "n" + one.to() + " receives " + text + " from n" + one.from();
            case LOSE -> "The network loses " + text + way;
            case DUPLICATE -> "The network duplicates " + text + way;
        };
    }

    private String text(M message) {
        String text = group.words().message(message);
        return text.equals(message.toString())
                ? MessageText.of(text, requests)
                : text.length() <= LONGEST_MESSAGE
                        ? text
                        : text.substring(0, LONGEST_MESSAGE - 3).strip() + "...";
    }

    private String request(Action.Ask ask) {
        ClientRequest request = ask.request();
        boolean again = requests.contains(request);
        if (!again) {
            requests.add(request);
        }
        String what = request.command() instanceof Word word && word.readOnly()
                ? "read" + (word.equals(Word.read()) ? "" : " " + word.part())
                : CommandText.request(request.command());
        return (request.command() instanceof Administration ? "An operator, client " : "Client ")
                + request.id().session() + (request.command() instanceof Administration ? "," : "")
                + " asks n" + ask.node() + (again ? " again" : "") + " to " + what;
    }
}
