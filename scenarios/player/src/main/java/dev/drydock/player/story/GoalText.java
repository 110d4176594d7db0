package dev.drydock.player.story;

import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reads the lines of a goal, which begin with {@code !}. */
final class GoalText {
    private static final List<String> KEYS = List.of("goal", "hint", "allow", "forbid", "reached");

    /** Taken for text, these would change what the goal asks without anybody noticing. */
    private static final List<String> RULES = List.of("goal", "allow", "forbid");

    private final int line;
    private final List<Goal.Stage> stages = new ArrayList<>();
    private final List<String> hints = new ArrayList<>();
    private final List<String> allowed = new ArrayList<>();
    private final List<String> forbidden = new ArrayList<>();
    private String task = "";
    private String praise = "";

    /** The key of the last line that had one; lines without a key continue it. */
    private String key = "";

    GoalText(int line) {
        this.line = line;
    }

    void add(int number, String words) {
        String value = words;
        boolean keyed = words.matches("[a-z]+:.*");
        String first = words.split("[ :]", 2)[0].toLowerCase(Locale.ROOT);
        if (!keyed && RULES.contains(first)) {
            throw new WrongLine(
                    number,
                    "write '" + first
                            + ":' in small letters and with its colon; if this is text, break the line elsewhere");
        }
        if (keyed) {
            key = words.substring(0, words.indexOf(':'));
            value = words.substring(key.length() + 1).strip();
            if (!KEYS.contains(key)) {
                throw new WrongLine(number, "a goal has no key '" + key + "'" + Nearest.hint(key, KEYS));
            }
        }
        if (value.isEmpty()) {
            throw new WrongLine(number, "words must follow " + (keyed ? key + ":" : "!"));
        }
        switch (key) {
            case "" -> task = ScriptText.joined(task, value);
            case "reached" -> praise = ScriptText.joined(praise, value);
            case "hint" -> hints.add(keyed ? value : ScriptText.joined(hints.removeLast(), value));
            default -> {
                if (!keyed) {
                    throw new WrongLine(number, "the task must come first, and '" + key + ":' must fit on one line");
                }
                if (key.equals("goal")) {
                    stages.add(new Goal.Stage(number, value));
                } else {
                    (key.equals("allow") ? allowed : forbidden).addAll(List.of(value.split("[ ,]+")));
                }
            }
        }
    }

    Goal goal() {
        if (task.isEmpty() || stages.isEmpty()) {
            throw new WrongLine(
                    line,
                    "a goal needs a task in words and a condition, such as '! Make n2 the leader.' and then"
                            + " '! goal: n2 leader'");
        }
        return new Goal(line, task, stages, hints, allowed, forbidden, praise);
    }
}
