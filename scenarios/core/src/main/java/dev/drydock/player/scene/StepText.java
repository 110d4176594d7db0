package dev.drydock.player.scene;

import dev.drydock.check.schedule.Transcript;
import dev.drydock.engine.node.ClientReply;
import dev.drydock.player.tape.Messages;
import dev.drydock.player.tape.States;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.report.text.JsonMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes single steps: what happened, why the node acted as it did, and what it did. */
final class StepText<S, M extends Message> {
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
        String node = "n" + tape.node(step);
        return JsonMap.of(
                "node", node,
                "kind", kind(step),
                "from",
                        tape.content(step) instanceof Input.Receive<?> receive
                                ? receive.from().toString()
                                : null,
                "title", title(step),
                "why", sentences(step, explained),
                "does", actions(step, explained.effects()));
    }

    /** Returns only why the node acted as it did; each sentence begins with its name. */
    List<String> why(int step) {
        Explained<M> explained = new Explained<>();
        states.repeat(step, explained);
        return sentences(step, explained);
    }

    private List<String> sentences(int step, Explained<M> explained) {
        return explained.sentences().stream()
                .map(sentence -> "n" + tape.node(step) + " " + sentence)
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
        String node = "n" + tape.node(step);
        Object content = tape.content(step);
        return switch (tape.kind(step)) {
            case BEFORE -> node + " has run for a while";
            case START -> node + " starts";
            case INPUT -> node + " " + input((Input<?>) content);
            case DURABLE -> node + " has written its records to disk";
            case CRASH -> node + " crashes" + (content.equals("") ? "" : " " + content);
            case HALT -> node + " halts: " + content;
            case PAUSE -> node + " pauses";
            case RESUME -> node + " resumes";
        };
    }

    private String input(Input<?> input) {
        return switch (input) {
            case Input.Receive<?> receive -> "receives " + message(receive.message()) + " from " + receive.from();
            case Input.Timeout<?> timeout ->
                "reaches its " + words(timeout.timer().name()) + " timeout";
            case Input.Request<?> request -> "is asked by a client: " + request(request.request());
            case Input.Persisted<?> persisted -> "learns that its records are on disk";
            case Input.SnapshotTaken<?> taken -> "has taken a snapshot";
            case Input.ClockReading<?> reading -> "reads its clock";
        };
    }

    /** Returns any message on one line, also those from and to clients. */
    @SuppressWarnings("unchecked") // Only messages of this protocol are sent between its nodes.
    String message(Object message) {
        return switch (message) {
            case ClientRequest request -> request(request);
            case Message between -> display.message((M) between);
            case ClientReply(RequestId request, Reply.Answered(Result result)) ->
                "the answer: " + Transcript.of(result);
            case ClientReply reply -> "the answer: " + reply(reply.reply());
            default -> message.toString();
        };
    }

    private static String request(ClientRequest request) {
        return CommandText.of(request.command());
    }

    static String words(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private List<String> actions(int step, List<Effect<M>> effects) {
        List<String> lines = new ArrayList<>();
        Map<String, List<NodeId>> sent = new LinkedHashMap<>();
        List<Object> left = sentIn(step);
        for (Effect<M> effect : effects) {
            if (effect instanceof Effect.Send<M>(NodeId to, M message)) {
                String verb = left.remove(message) ? "sends " : "will send, once its records are on disk, ";
                sent.computeIfAbsent(verb + display.message(message), text -> new ArrayList<>())
                        .add(to);
            } else {
                String line = action(effect);
                if (!line.isEmpty()) {
                    lines.add(line);
                }
            }
        }
        if (tape.kind(step) == Tape.Kind.DURABLE) {
            left.forEach(message -> lines.add("sends " + message(message) + ", which waited for the disk"));
        }
        sent.forEach((text, to) ->
                lines.add(text + " to " + to.stream().map(NodeId::toString).collect(Collectors.joining(", "))));
        return lines;
    }

    /** The messages that really left in a step. */
    private List<Object> sentIn(int step) {
        Messages messages = tape.messages();
        List<Object> sent = new ArrayList<>();
        for (int row = messages.firstSentIn(step); row < messages.count() && messages.sentIn(row) == step; row++) {
            if (messages.from(row) == tape.node(step)) {
                sent.add(messages.content(row));
            }
        }
        return sent;
    }

    private String action(Effect<M> effect) {
        return switch (effect) {
            case Effect.Persist<M> write -> "writes " + display.record(write.record());
            case Effect.Checkpoint<M> write ->
                "replaces its journal with " + write.records().size() + " records";
            case Effect.SetTimer<M> set -> "sets its " + words(set.timer().name()) + " timer";
            case Effect.CancelTimer<M> cancel ->
                "stops its " + words(cancel.timer().name()) + " timer";
            case Effect.Apply<M> apply -> "applies entry " + apply.index() + ": " + request(apply.request());
            case Effect.ApplyAndReply<M> apply ->
                "applies entry " + apply.index() + ": " + request(apply.request()) + ", and answers the client";
            case Effect.Read<M> read -> "answers the client's read: " + request(read.request());
            case Effect.Answer<M> answer -> "answers the client: " + reply(answer.reply());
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

    private static String reply(Reply reply) {
        return switch (reply) {
            case Reply.Answered answered -> "done";
            case Reply.NotLeader other ->
                "not the leader"
                        + other.leader().map(leader -> ", try " + leader).orElse("");
            case Reply.Refused refused -> "refused, " + refused.reason();
        };
    }

    private static String note(Note note) {
        return switch (note) {
            case Note.RoleChanged changed -> "becomes " + role(changed) + " in term " + changed.term();
            case Note.LeaderKnown known -> "follows " + known.leader() + " in term " + known.term();
            case Note.MembersChanged changed -> "knows the members " + changed.members();
            case Note.Remark remark -> remark.text();
        };
    }

    /** Returns a role as people write it. */
    static String role(Note.RoleChanged changed) {
        return changed.role().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
