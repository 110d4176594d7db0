package dev.drydock.cli.play;

import dev.drydock.player.Player;
import dev.drydock.player.scene.Landmarks;
import dev.drydock.protocol.InputException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Answers questions about what is open, which do not change where a session is. */
final class Questions {
    private final Player player;
    private final SceneText text;
    private final PrintWriter out;

    Questions(Player player, SceneText text, PrintWriter out) {
        this.player = player;
        this.text = text;
        this.out = out;
    }

    /** Returns what can be written for a word of a usage, such as NODE. */
    List<String> values(String word) {
        List<String> nodes = new ArrayList<>();
        for (Object node : (List<?>) player.overview().get("nodes")) {
            nodes.add((String) ((Map<?, ?>) node).get("name"));
        }
        return switch (word) {
            case "NODE" -> nodes;
            case "EVENT" -> {
                nodes.addAll(0, Landmarks.NAMES);
                yield nodes;
            }
            case "TIMER" -> player.timers();
            default -> List.of();
        };
    }

    /** Lists what happened to an entry of the log. */
    void entry(TypedLine line) {
        List<Map<String, Object>> life = player.entry(line.number(1));
        list(
                life,
                life.isEmpty() && player.entry(1).isEmpty()
                        ? "No node has shown an entry " + line.word(1)
                                + ". For a protocol of your own, 'entry' needs a Display that shows its log."
                        : "No node has had an entry " + line.word(1) + ".");
    }

    /** Lists the key events between two places. */
    void tell(TypedLine line) {
        long from = time(line, 1);
        long until = time(line, 2);
        if (from > until) {
            throw new InputException("'tell' needs the earlier place first");
        }
        list(player.digest(from, until), "Nothing special happened then.");
    }

    /** Returns the time of a place, which is a time or the number of a step. */
    private long time(TypedLine line, int place) {
        return line.isNumber(place)
                ? ((Number) player.scene(line.number(place), 0, 0).get("time")).longValue()
                : line.time(place);
    }

    private void list(List<Map<String, Object>> events, String nothing) {
        events.forEach(event -> out.print(text.event(event, player.isByHand())));
        if (events.isEmpty()) {
            out.println(nothing);
        }
    }

    /** Shows the whole state of a node, or of all. */
    void show(TypedLine line, Map<?, ?> scene) {
        List<?> nodes = (List<?>) scene.get("nodes");
        List<?> shown = nodes.stream()
                .filter(node ->
                        line.size() < 2 || player.naming().of(line.word(1)).equals(((Map<?, ?>) node).get("name")))
                .toList();
        if (shown.isEmpty()) {
            throw new InputException("there is no " + line.word(1) + "; the nodes are "
                    + player.naming().range(nodes.size()));
        }
        shown.forEach(node -> out.print(text.facts((Map<?, ?>) node)));
    }
}
