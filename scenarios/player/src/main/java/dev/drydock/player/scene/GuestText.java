package dev.drydock.player.scene;

import dev.drydock.engine.node.guest.GuestMessage;
import dev.drydock.engine.node.guest.GuestStep;
import dev.drydock.player.tape.NodeSteps;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.NodeId;
import dev.drydock.report.text.JsonMap;
import dev.drydock.scenario.program.LogLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Describes what only guests have: the lines that they log, and messages that are shown in short and in full. */
final class GuestText {
    private static final int LAST_LINES = 10;

    private GuestText() {}

    /** Returns the kind of a message: the first word of its description. */
    static String kind(String described) {
        int end = 0;
        while (end < described.length()
                && (Character.isLetterOrDigit(described.charAt(end)) || "_-".indexOf(described.charAt(end)) >= 0)) {
            end++;
        }
        return end > 0 && Character.isLetter(described.charAt(0)) ? described.substring(0, end) : "message";
    }

    /** Returns the lines that a guest logged in a step. */
    static List<String> logged(GuestStep step) {
        return step.logged().stream().map(LogLine::shown).toList();
    }

    /** Returns the last lines that a node has logged before a position, also before a crash: maps with time and text. */
    static List<Map<String, Object>> lastLines(Tape tape, int node, int position) {
        List<Map<String, Object>> lines = new ArrayList<>();
        NodeSteps steps = tape.stepsOf(node);
        for (int place = steps.before(position) - 1; place >= 0 && lines.size() < LAST_LINES; place--) {
            int step = steps.get(place);
            List<String> logged = tape.guestStep(step).map(GuestStep::logged).orElse(List.of());
            for (int i = logged.size() - 1; i >= 0 && lines.size() < LAST_LINES; i--) {
                lines.add(0, JsonMap.of("time", tape.time(step), "text", LogLine.shown(logged.get(i))));
            }
        }
        return lines;
    }

    /**
     * Returns the whole text of each message in a step whose short form leaves something out.
     *
     * @param brief returns the short form
     */
    static List<String> wholeMessages(Tape tape, int step, GuestStep done, Function<Object, String> brief) {
        List<String> whole = new ArrayList<>();
        if (tape.content(step) instanceof Input.Receive<?> receive) {
            add(whole, "from " + peer(tape, receive.from(), tape.node(step)), receive.message(), brief);
        }
        for (Effect<GuestMessage> effect : done.effects()) {
            if (effect instanceof Effect.Send<GuestMessage> send) {
                add(whole, "to " + peer(tape, send.to(), tape.node(step)), send.message(), brief);
            }
        }
        return whole;
    }

    private static String peer(Tape tape, NodeId other, int node) {
        return other.number() == node ? "a service" : tape.naming().of(other);
    }

    private static void add(List<String> whole, String peer, Object message, Function<Object, String> brief) {
        String text = message.toString();
        if (!text.equals(brief.apply(message))) {
            whole.add(peer + ": " + text);
        }
    }
}
