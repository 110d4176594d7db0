package dev.drydock.player.own;

import java.util.List;

/**
 * Something that could happen next.
 *
 * @param text what would happen, in a few words
 * @param command makes it happen
 * @param node where it would happen, such as {@code n1}; empty if that is not at one node
 * @param others commands that prevent it or make it happen twice
 * @param lost true for a message that cannot arrive
 */
public record Choice(String text, String command, String node, List<String> others, boolean lost) {
    public Choice {
        others = List.copyOf(others);
    }
}
