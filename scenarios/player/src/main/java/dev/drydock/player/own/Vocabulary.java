package dev.drydock.player.own;

import dev.drydock.player.story.Passage;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The writes that occur in a script. A condition about any other write could never hold, and its negation never fail, so
 * it is taken for a typing error.
 */
final class Vocabulary {
    private final Set<String> writes = new TreeSet<>();

    /** Those that a goal names, and that the student must write. */
    private final Set<String> wanted = new LinkedHashSet<>();

    /** True if there are writes that the script does not name: those of a trial, or of a student. */
    private boolean open;

    Vocabulary(List<Passage> script) {
        script.forEach(passage -> learn(List.of(passage.command().split(" +"))));
    }

    void learn(List<String> command) {
        switch (command.getFirst()) {
            case "write" -> command.stream().skip(2).limit(1).forEach(writes::add);
            case "log" ->
                command.stream().skip(2).forEach(entry -> writes.add(entry.substring(entry.indexOf(':') + 1)));
            case "open" -> acceptAny();
            default -> {}
        }
    }

    /** Returns the first write that a goal asks for, and that is not among these. */
    Optional<String> missing(List<String> written) {
        return wanted.stream().filter(text -> !written.contains(text)).findFirst();
    }

    /** True if a command of the script writes this. */
    boolean has(String write) {
        return writes.contains(write);
    }

    void acceptAny() {
        open = true;
    }

    /**
     * Returns the write that a condition names.
     *
     * @param verb the word before it
     * @throws InputException unless it is one word, and a write that can occur
     */
    String write(String verb, List<String> words) {
        String text = String.join(" ", words);
        if (words.size() != 1 || (!writes.contains(text) && text.matches("[\"'].*|.*[.,;\"']"))) {
            throw new InputException("one write must follow '" + verb + "', such as x=1, without spaces or punctuation"
                    + (words.contains("slot") && verb.matches("has|committed")
                            ? ", and then at most a place: in slot 2"
                            : "")
                    + (text.isEmpty() ? "" : "; not '" + text + "'"));
        }
        if (!open && !writes.contains(text)) {
            throw new InputException("no command of this chapter writes '" + text + "'"
                    + (writes.isEmpty() ? "" : Nearest.hint(text, writes)));
        }
        if (!writes.contains(text)) {
            wanted.add(text);
        }
        return text;
    }
}
