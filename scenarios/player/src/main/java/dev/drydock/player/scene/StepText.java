package dev.drydock.player.scene;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.engine.node.guest.GuestMessage;
import dev.drydock.engine.node.guest.GuestStep;
import dev.drydock.player.tape.Messages;
import dev.drydock.player.tape.States;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.report.text.JsonMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Describes single steps: what happened, why the node acted as it did, and what it did. */
final class StepText<S, M extends Message> {
    /** The description of a guest's message is cut off here; it may be all that its {@code toString} gives. */
    private static final int LONGEST_OF_GUEST = 100;

    private final Tape tape;
    private final States<S, M> states;
    private final Display<S, M> display;

    StepText(Tape tape, States<S, M> states, Display<S, M> display) {
        this.tape = tape;
        this.states = states;
        this.display = display;
    }

    /** Returns the whole description of a step. */
    Map<String, Object> describe(int step) {
        Explained<M> explained = new Explained<>();
        states.repeat(step, explained);
        String node = tape.name(tape.node(step));
        Optional<GuestStep> guest = tape.guestStep(step);
        Map<String, Object> described = JsonMap.of(
                "node", node,
                "kind", kind(step),
                "from",
                        tape.content(step) instanceof Input.Receive<?> receive
                                ? tape.naming().of(receive.from())
                                : null,
                "title", title(step),
                "why", sentences(step, explained),
                "does", actions(step, guest.map(this::effects).orElseGet(explained::effects)),
                "answers", answers(step),
                "broken",
                        tape.violations().stream()
                                .filter(violation -> violation.step() == step)
                                .map(violation -> violation.heading() + ": " + violation.how())
                                .toList());
        guest.ifPresent(done -> {
            described.put("stderr", GuestText.logged(done));
            described.put("whole", GuestText.wholeMessages(tape, step, done, this::message));
        });
        return described;
    }

    @SuppressWarnings("unchecked") // The messages of a guest's protocol are its own.
    private List<Effect<M>> effects(GuestStep step) {
        return (List<Effect<M>>) (List<?>) step.effects();
    }

    /** Returns only why the node acted as it did; each sentence begins with its name. */
    List<String> why(int step) {
        Explained<M> explained = new Explained<>();
        states.repeat(step, explained);
        return sentences(step, explained);
    }

    private List<String> sentences(int step, Explained<M> explained) {
        return explained.sentences().stream()
                .map(sentence -> tape.name(tape.node(step)) + " " + sentence)
                .toList();
    }

    private String kind(int step) {
        return switch (tape.content(step)) {
            case Input.Receive<?> receive -> "receive";
            case Input.Timeout<?> timeout -> "timeout";
            case Input.Request<?> request -> "request";
            case Input.Persisted<?> persisted -> "persisted";
            case Input.SnapshotTaken<?> taken -> "snapshot";
            case Input.ClockReading<?> reading -> "clock";
            default -> tape.kind(step).name().toLowerCase(Locale.ROOT);
        };
    }

    /** Returns what happened, in a few words. */
    String title(int step) {
        String node = tape.name(tape.node(step));
        Object content = tape.content(step);
        return switch (tape.kind(step)) {
            case BEFORE -> node + " has run for a while";
            case START -> node + " starts";
            case INPUT ->
                node + " "
                        + input(
                                (Input<?>) content,
                                tape.node(step),
                                tape.guestStep(step).orElse(null));
            case DURABLE -> node + " has written its records to disk";
            case CRASH -> node + " crashes" + (content.equals("") ? "" : " " + content);
            case HALT -> node + " halts: " + content;
            case PAUSE -> node + " pauses";
            case RESUME -> node + " resumes";
        };
    }

    /** @param guest null for a protocol */
    private String input(Input<?> input, int node, GuestStep guest) {
        if (guest != null
                && input instanceof Input.Receive<?> answer
                && answer.from().number() == node) {
            // A service's reply arrives as a message from the node itself. Its text already names the service.
            return "receives " + message(answer.message());
        }
        if (guest != null && input instanceof Input.Timeout) {
            // In real time, a program's late output also comes in such a step, so the words name no timer.
            return guest.boots() ? "boots" : "wakes up";
        }
        return (guest != null && guest.boots() ? "boots, and " : "") + input(input);
    }

    private String input(Input<?> input) {
        return switch (input) {
            case Input.Receive<?> receive ->
                "receives " + message(receive.message()) + " from "
                        + tape.naming().of(receive.from());
            case Input.Timeout<?> timeout ->
                "reaches its " + words(timeout.timer().name()) + " timeout";
            case Input.Request<?> request -> "is asked by a client: " + ClientText.request(request.request());
            case Input.Persisted<?> persisted -> "learns that its records are on disk";
            case Input.SnapshotTaken<?> taken -> "has taken a snapshot";
            case Input.ClockReading<?> reading -> "reads its clock";
        };
    }

    /** Returns the message in a row on one line, also one from or to a client. */
    String message(int row) {
        Messages messages = tape.messages();
        return switch (messages.content(row)) {
            case ClientRequest request -> ClientText.request(request);
            case ClientReply reply -> "the answer \"" + ClientText.reply(messages, row) + "\"";
            default -> message(messages.content(row));
        };
    }

    @SuppressWarnings("unchecked") // Only messages of this protocol are sent between its nodes.
    private String message(Object message) {
        String text =
                RecordText.of(message instanceof Message between ? display.message((M) between) : message.toString());
        return tape.isOfGuests() ? ShortText.start(text, LONGEST_OF_GUEST) : text;
    }

    /** Returns the name of a message's kind, by which pages colour and filter it. */
    String kindOf(Object message) {
        return message instanceof GuestMessage
                ? GuestText.kind(message(message))
                : message.getClass().getSimpleName();
    }

    static String words(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private List<String> actions(int step, List<Effect<M>> effects) {
        List<String> lines = new ArrayList<>();
        Map<String, List<NodeId>> sent = new LinkedHashMap<>();
        Messages messages = tape.messages();
        List<Integer> left = sentIn(step);
        for (Effect<M> effect : effects) {
            if (effect instanceof Effect.Send<M>(NodeId to, M message)) {
                if (tape.isOfGuests() && to.number() == tape.node(step)) {
                    lines.add("sends " + message(message));
                    continue;
                }
                String verb = take(left, message::equals) >= 0 ? "sends " : "will send, once its records are on disk, ";
                sent.computeIfAbsent(verb + message(message), text -> new ArrayList<>())
                        .add(to);
                continue;
            }
            String line = action(effect);
            if (!line.isEmpty()) {
                lines.add(line);
            }
            RequestId asked = answered(effect);
            if (asked != null) {
                int row = take(
                        left,
                        each -> each instanceof ClientReply reply
                                && reply.request().equals(asked));
                lines.add(row >= 0 ? answer(row) : "will answer the client once its records are on disk");
            }
        }
        if (tape.kind(step) == Tape.Kind.DURABLE) {
            left.forEach(row -> lines.add(
                    messages.content(row) instanceof ClientReply
                            ? answer(row)
                            : "sends " + message(messages.content(row)) + ", which waited for the disk"));
        }
        sent.forEach((text, to) -> lines.add(text + " to " + names(to)));
        return lines;
    }

    private String names(List<NodeId> nodes) {
        return nodes.stream().map(tape.naming()::of).collect(Collectors.joining(", "));
    }

    /** Returns the request that an effect answers; null if it answers none. */
    private RequestId answered(Effect<M> effect) {
        return switch (effect) {
            case Effect.ApplyAndReply<M> apply -> apply.request().id();
            case Effect.Read<M> read -> read.request().id();
            case Effect.Answer<M> answer -> answer.request();
            default -> null;
        };
    }

    private String answer(int row) {
        return "answers the client: " + ClientText.reply(tape.messages(), row);
    }

    private List<String> answers(int step) {
        return sentIn(step).stream()
                .filter(row -> tape.messages().content(row) instanceof ClientReply)
                .map(this::answer)
                .toList();
    }

    /** Removes the first of these rows that has such a message, and returns it; -1 if there is none. */
    private int take(List<Integer> rows, Predicate<Object> wanted) {
        for (int place = 0; place < rows.size(); place++) {
            if (wanted.test(tape.messages().content(rows.get(place)))) {
                return rows.remove(/* index */ place);
            }
        }
        return -1;
    }

    /** The rows of the messages that really left in a step. */
    private List<Integer> sentIn(int step) {
        Messages messages = tape.messages();
        List<Integer> sent = new ArrayList<>();
        for (int row = messages.firstSentIn(step); row < messages.count() && messages.sentIn(row) == step; row++) {
            if (messages.from(row) == tape.node(step)) {
                sent.add(row);
            }
        }
        return sent;
    }

    private String action(Effect<M> effect) {
        return switch (effect) {
            case Effect.Persist<M> write -> "writes " + RecordText.of(display.record(write.record()));
            case Effect.Checkpoint<M> write -> replacesJournal(write.records());
            case Effect.SetTimer<M> set -> "sets its " + words(set.timer().name()) + " timer";
            case Effect.CancelTimer<M> cancel ->
                "stops its " + words(cancel.timer().name()) + " timer";
            case Effect.Apply<M> apply -> applies(apply.index(), apply.request());
            case Effect.ApplyAndReply<M> apply -> applies(apply.index(), apply.request());
            case Effect.Read<M> read -> "";
            case Effect.Answer<M> answer -> "";
            case Effect.TakeSnapshot<M> take -> "takes a snapshot";
            case Effect.Restore<M> restore -> "restores a snapshot";
            case Effect.Remember<M>(Note note) -> note(note);
            case Effect.Halt<M> halt -> "halts: " + halt.reason();
            case Effect.Send<M> send -> "";
            case Effect.AwaitPersisted<M> await -> "";
            case Effect.NotifyPersisted<M> notify -> "";
            case Effect.ReadClock<M> read -> "";
        };
    }

    static String replacesJournal(List<?> records) {
        return "replaces its journal with " + records.size() + " records";
    }

    private static String applies(long index, ClientRequest request) {
        return "applies entry " + index + ": " + ClientText.request(request);
    }

    private String note(Note note) {
        return switch (note) {
            case Note.RoleChanged changed -> "becomes " + role(changed) + " in term " + changed.term();
            case Note.LeaderKnown known -> "follows " + known.leader() + " in term " + known.term();
            case Note.MembersChanged changed -> "knows the members " + names(changed.members());
            case Note.Remark remark -> remark.text();
        };
    }

    /** Returns a role as people write it. */
    static String role(Note.RoleChanged changed) {
        return changed.role().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
