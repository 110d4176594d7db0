package dev.drydock.player.own;

import dev.drydock.check.schedule.ScriptCommand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

/** Proposes how the last word of a command could go on. */
public final class Completion {
    private final List<ScriptCommand> commands;
    private final Function<String, List<String>> values;

    /** @param values returns what can be written for a word in capitals, such as NODE */
    public Completion(List<ScriptCommand> commands, Function<String, List<String>> values) {
        this.commands = List.copyOf(commands);
        this.values = values;
    }

    /**
     * Returns proposals in alphabetical order.
     *
     * @param typed the beginning of a command; with a space at its end, the next word is proposed
     */
    public List<String> of(String typed) {
        List<String> words = new ArrayList<>(Arrays.asList(typed.stripLeading().split(" +", -1)));
        String last = words.removeLast();
        TreeSet<String> proposals = new TreeSet<>();
        for (ScriptCommand command : commands) {
            List<String> usage = command.words();
            boolean repeats = usage.getLast().equals("...");
            int place = repeats ? Math.min(words.size(), usage.size() - 2) : words.size();
            if (place < usage.size() && fits(words, usage)) {
                String part = usage.get(place);
                proposals.addAll(isWord(part) ? List.of(part) : values.apply(part));
            }
        }
        proposals.removeIf(proposal -> !proposal.startsWith(last));
        return List.copyOf(proposals);
    }

    /** True if the words that are not values are those of the command. */
    private static boolean fits(List<String> words, List<String> usage) {
        for (int i = 0; i < Math.min(words.size(), usage.size()); i++) {
            if (isWord(usage.get(i)) && !usage.get(i).equals(words.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isWord(String part) {
        return Character.isLowerCase(part.charAt(0));
    }
}
