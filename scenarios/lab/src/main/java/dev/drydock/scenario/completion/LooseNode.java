package dev.drydock.scenario.completion;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A value of a text that {@link LooseYaml} has read. Keys are nodes too, and so are words that may become keys. */
final class LooseNode {
    /** What a node is so far. */
    enum Kind {
        NOTHING,
        WORD,
        MAP,
        LIST
    }

    /**
     * An entry of a map.
     *
     * @param colon whether a colon follows the key; without it, the key may be a value
     */
    record Entry(LooseNode key, boolean colon, LooseNode value) {}

    /** The node that contains this one; null for the root. */
    final LooseNode parent;

    /** The key of the parent under which this value is; null for elements of lists, for keys and for the root. */
    final String under;

    final List<Entry> entries = new ArrayList<>();
    final List<LooseNode> elements = new ArrayList<>();
    Kind kind = Kind.NOTHING;

    /** The text of a word, without quotes. */
    String text = "";

    /** Offset of the first character of a word, after its quote. */
    int begin;

    /** True if the node is a key, or may become one. */
    boolean isKey;

    /** True if the node is between brackets. */
    boolean isInline;

    /** True if the node is on the line of its key or dash. */
    boolean isBeside;

    /** True for an element of a list that still lacks its dash. */
    boolean lacksDash;

    LooseNode(LooseNode parent, String under) {
        this.parent = parent;
        this.under = under;
    }

    /** Returns the value of a key. */
    Optional<LooseNode> at(String key) {
        for (Entry entry : entries) {
            if (entry.colon() && entry.key().text.equals(key)) {
                return Optional.of(entry.value());
            }
        }
        return Optional.empty();
    }

    /** Returns the value at the end of a path of keys; a missing one has nothing in it. */
    LooseNode under(String... keys) {
        LooseNode node = this;
        for (String key : keys) {
            node = node.at(key).orElseGet(() -> new LooseNode(null, null));
        }
        return node;
    }

    /** Returns the keys that are followed by a colon. */
    List<String> keys() {
        List<String> keys = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.colon()) {
                keys.add(entry.key().text);
            }
        }
        return keys;
    }

    /** Returns the text of this word, or of the words in this list. */
    List<String> words() {
        List<String> words = new ArrayList<>();
        if (kind == Kind.WORD) {
            words.add(text);
        }
        for (LooseNode element : elements) {
            if (element.kind == Kind.WORD) {
                words.add(element.text);
            }
        }
        return words;
    }

    /** Returns the keys on the way to this node; elements of lists add none. */
    List<String> path() {
        List<String> path = new ArrayList<>();
        for (LooseNode node = this; node != null; node = node.parent) {
            if (node.under != null) {
                path.add(0, node.under);
            }
        }
        return path;
    }
}
