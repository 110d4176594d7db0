package dev.drydock.check.schedule;

import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import java.util.List;

/**
 * What may happen to the messages from one node to another. In a {@link Group}, an {@link Event} that its channels rule
 * out is not possible, so no search, contract or reduced script contains one.
 *
 * @param ordered as {@link Switch#ORDERED}. The arrival of a message loses all older ones of its channel
 * @param lossless as {@link Switch#LOSSLESS}
 * @param duplicating whether a message can arrive more than once
 * @param lasting whether every message that was ever sent counts as in flight, and survives crashes. That needs
 *     channels that lose nothing, duplicate, and keep no order
 */
public record Channels(boolean ordered, boolean lossless, boolean duplicating, boolean lasting) {
    /** Messages can be lost, reordered and duplicated. */
    public static final Channels ANY = new Channels(false, false, true, false);

    private static final List<String> WORDS = List.of("ordered", "lossless", "duplicating");

    /** Returns the channels of these bounds. Those that keep order or lose nothing duplicate only if the bounds do. */
    public static Channels of(SearchBounds bounds) {
        boolean ordered = bounds.has(Switch.ORDERED);
        boolean lossless = bounds.has(Switch.LOSSLESS);
        int duplicates = bounds.get(Bound.DUPLICATES);
        return new Channels(
                ordered,
                lossless,
                duplicates > 0 || !(ordered || lossless),
                lossless && !ordered && duplicates == SearchBounds.ANY);
    }

    /**
     * Reads the words of {@link #toString}.
     *
     * @throws IllegalArgumentException if they name no channels; the message is for the user
     */
    static Channels read(List<String> words) {
        if (words.equals(List.of("any"))) {
            return ANY;
        } else if (words.equals(List.of("lasting"))) {
            return new Channels(false, true, true, true);
        }
        boolean ordered = words.contains("ordered");
        boolean lossless = words.contains("lossless");
        if (!(ordered || lossless) || !WORDS.containsAll(words)) {
            throw new IllegalArgumentException("channels must be any, lasting, or one or both of ordered and lossless"
                    + " with an optional duplicating; not '" + String.join(" ", words) + "'");
        }
        return new Channels(ordered, lossless, words.contains("duplicating"), false);
    }

    /** Whether a crash closes the connections of a node, which is then the only way to lose a message. */
    public boolean closeAtCrash() {
        return lossless && !lasting;
    }

    /** Returns why the channels of a group rule out a command of a script now; empty if they allow it. */
    public static String objection(Group<?, ?> group, List<String> command) {
        Channels own = group.channels();
        String verb = command.getFirst();
        String why = "";
        if (!own.equals(ANY) && verb.matches("(deliver|lose|duplicate)-one")) {
            Action.Fate fate = verb.startsWith("de")
                    ? Action.Fate.DELIVER
                    : verb.startsWith("l") ? Action.Fate.LOSE : Action.Fate.DUPLICATE;
            why = Script.message(group, command)
                    .map(place -> own.objection(group, fate, place))
                    .orElse("");
        } else if (own.lossless && verb.matches("drop|loss|cut|isolate|disconnect|partition")) {
            why = "lose nothing";
        }
        return why.isEmpty() ? "" : "the channels of this group " + why + "; to allow this, write 'channels any' first";
    }

    /** Returns what they do that rules out a fate of the message at an index; empty if nothing does. */
    String objection(Group<?, ?> group, Action.Fate fate, int place) {
        if (fate == Action.Fate.DUPLICATE) {
            return duplicating ? "" : "deliver no message twice";
        } else if (!lossless) {
            return "";
        }
        Links<?> links = group.links();
        int from = links.get(place).from().number();
        int to = links.get(place).to().number();
        if (fate == Action.Fate.LOSE) {
            boolean isNewest = !ordered || links.which(place) == links.count(from, to);
            return links.isClosed(from) && isNewest ? "" : "lose only the last messages of a node that is down";
        }
        return ordered && links.which(place) > 1
                ? "keep their order"
                : to <= group.size() && !group.isUp(to) ? "keep a message until its receiver runs" : "";
    }

    /** Returns the words of the script command {@code channels}. */
    @Override
    public String toString() {
        if (lasting || !(ordered || lossless)) {
            return lasting ? "lasting" : "any";
        }
        return ((ordered ? "ordered " : "") + (lossless ? "lossless " : "") + (duplicating ? "duplicating" : ""))
                .strip();
    }
}
