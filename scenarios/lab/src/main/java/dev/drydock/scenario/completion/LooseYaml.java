package dev.drydock.scenario.completion;

import dev.drydock.scenario.completion.LooseNode.Entry;
import dev.drydock.scenario.completion.LooseNode.Kind;

/**
 * Reads YAML that is being typed: brackets and quotes may be open, colons, commas and dashes may be missing, and lines
 * may be indented unevenly. Never fails; what it cannot make sense of is read as words.
 *
 * <p>The place of the cursor is marked by a character in the text, which becomes part of a word there. Thus the rules for
 * indentation and brackets also say where the cursor is.
 */
final class LooseYaml {
    /** Marks the cursor; a character for private use, so that no text needs it. */
    static final char CURSOR = '\uE000';

    private static final int DEEPEST = 60;

    private final String text;
    private int at;
    private int lineStart;
    private int depth;

    /** The word at the cursor; null if it is in a comment or a text of several lines. */
    private LooseNode cursor;

    private final LooseNode root = new LooseNode(null, null);

    LooseYaml(String text) {
        this.text = text;
        while (nextToken()) {
            int before = at;
            block(root, -1, -1);
            at = Math.max(at, before + 1);
        }
    }

    LooseNode root() {
        return root;
    }

    /** Returns the word at the cursor, or null if nothing can be completed there. */
    LooseNode cursor() {
        return cursor;
    }

    /**
     * Reads a value that is written over several lines.
     *
     * @param parent column of the key or dash it belongs to; the value is further right
     * @param dashes smallest column of the dashes of a list, which may be below their key
     */
    private void block(LooseNode node, int parent, int dashes) {
        if (++depth > DEEPEST) {
            at = text.length();
        } else if (!skipProperties() && !(nextToken() && column() > parent)) {
            node.isBeside = false;
        } else if (isDash()) {
            list(node, parent, dashes);
        } else if (isOneOf("{[|>")) {
            value(node, parent);
        } else {
            map(node, parent);
        }
        depth--;
    }

    private void list(LooseNode node, int parent, int dashes) {
        node.kind = Kind.LIST;
        while (at < text.length() && (isDash() ? column() >= dashes : column() > parent)) {
            int before = at;
            LooseNode element = new LooseNode(node, null);
            node.elements.add(element);
            int dash = column();
            if (isDash()) {
                at++;
                if (nextOnLine()) {
                    element.isBeside = true;
                    block(element, dash, dash + 1);
                } else if (nextToken() && column() > dash) {
                    block(element, dash, dash + 1);
                }
            } else {
                element.lacksDash = true;
                block(element, dash - 1, dash);
            }
            at = Math.max(at, before + 1);
            nextToken();
        }
    }

    private void map(LooseNode node, int parent) {
        while (at < text.length() && column() > parent && !isDash()) {
            int before = at;
            int column = column();
            LooseNode key = new LooseNode(node, null);
            key.isKey = true;
            word(key, false, parent);
            boolean colon = nextOnLine() && text.charAt(at) == ':';
            LooseNode value = new LooseNode(node, key.text);
            node.entries.add(new Entry(key, colon, value));
            if (colon) {
                at++;
                if (nextOnLine()) {
                    value.isBeside = true;
                    value(value, column);
                }
                if (nextToken() && (column() > column || (column() == column && isDash()))) {
                    continued(value, column);
                }
            }
            at = Math.max(at, before + 1);
            nextToken();
        }
        node.kind = node.keys().isEmpty() && !node.entries.isEmpty() ? Kind.WORD : Kind.MAP;
        if (node.kind == Kind.WORD) {
            node.text = node.entries.get(0).key().text;
        }
    }

    /** Reads the lines below a key: its value, or further lines of a text, or keys below a value that is in their way. */
    private void continued(LooseNode value, int column) {
        if (value.kind == Kind.NOTHING && !value.isBeside) {
            block(value, column, column);
            return;
        }
        LooseNode rest = new LooseNode(value.parent, value.under);
        block(rest, column, column);
        if (value.entries.isEmpty() && value.elements.isEmpty()) {
            value.entries.addAll(rest.entries);
            value.elements.addAll(rest.elements);
        }
    }

    /** Reads a value that begins on the line of its key or dash. */
    private void value(LooseNode node, int parent) {
        if (!skipProperties()) {
            node.isBeside = false;
        } else if (isOneOf("{[")) {
            inline(node, parent);
        } else if (isOneOf("|>")) {
            node.kind = Kind.WORD;
            skipLine();
            while (nextLine() && column() > parent) {
                skipLine();
            }
        } else {
            word(node, false, parent);
        }
    }

    /** Reads a map or list between brackets, or what is there of it. */
    private void inline(LooseNode node, int parent) {
        boolean map = text.charAt(at++) == '{';
        node.kind = map ? Kind.MAP : Kind.LIST;
        node.isInline = true;
        if (++depth > DEEPEST) {
            at = text.length();
        }
        while (nextInline(parent) && !isOneOf("]}")) {
            int before = at;
            if (text.charAt(at) == ',') {
                at++;
            } else if (map) {
                entry(node, parent);
            } else {
                element(node, parent);
            }
            at = Math.max(at, before + 1);
        }
        if (at < text.length() && text.charAt(at) == (map ? '}' : ']')) {
            at++;
        }
        depth--;
    }

    private void entry(LooseNode map, int parent) {
        LooseNode key = new LooseNode(map, null);
        key.isKey = true;
        inlineValue(key, parent);
        boolean colon = nextInline(parent) && text.charAt(at) == ':';
        LooseNode value = new LooseNode(map, key.text);
        map.entries.add(new Entry(key, colon, value));
        if (colon) {
            at++;
            if (nextInline(parent) && !isOneOf(",]}")) {
                inlineValue(value, parent);
            }
        }
    }

    /** Reads an element of a list; one that is followed by a colon is the key of a map without brackets. */
    private void element(LooseNode list, int parent) {
        LooseNode element = new LooseNode(list, null);
        list.elements.add(element);
        inlineValue(element, parent);
        if (nextInline(parent) && text.charAt(at) == ':') {
            at++;
            element.kind = Kind.MAP;
            LooseNode value = new LooseNode(element, element.text);
            element.entries.add(new Entry(element, true, value));
            if (nextInline(parent) && !isOneOf(",]}")) {
                inlineValue(value, parent);
            }
        }
    }

    private void inlineValue(LooseNode node, int parent) {
        node.isInline = true;
        if (!skipProperties()) {
            return;
        }
        if (isOneOf("{[")) {
            inline(node, parent);
        } else {
            word(node, true, parent);
        }
    }

    /** Reads a word, a number or a text, up to the end of the line at most unless it is in quotes. */
    private void word(LooseNode node, boolean inline, int parent) {
        char quote = text.charAt(at);
        boolean quoted = quote == '"' || quote == '\'';
        node.kind = Kind.WORD;
        node.begin = quoted ? at + 1 : at;
        at = node.begin;
        boolean marked = false;
        while (at < text.length() && !(quoted ? isQuoteOver(quote, parent) : isOver(inline, marked))) {
            marked |= text.charAt(at) == CURSOR;
            at += quote == '"' && text.charAt(at) == '\\' && at + 1 < text.length() ? 2 : 1;
        }
        at = Math.min(at, text.length());
        node.text = text.substring(node.begin, at).strip();
        if (quoted && at < text.length() && text.charAt(at) == quote) {
            at++;
        }
        if (marked) {
            cursor = node;
        }
    }

    /** An open quote ends with its line if the next one is not indented, or belongs to the next key. */
    private boolean isQuoteOver(char quote, int parent) {
        char c = text.charAt(at);
        if (c != '\n') {
            return c == quote;
        }
        int next = at + 1;
        while (next < text.length() && text.charAt(next) == ' ') {
            next++;
        }
        if (next - at - 1 <= parent || parent < 0) {
            return true;
        }
        lineStart = at + 1;
        return false;
    }

    private boolean isOver(boolean inline, boolean marked) {
        char c = text.charAt(at);
        if (c == '\n' || c == '\r') {
            return true;
        }
        if (c == ' ' || c == '\t') {
            // Between brackets, the words after the cursor may be those that were there before.
            return (marked && inline) || (at + 1 < text.length() && text.charAt(at + 1) == '#');
        }
        if (c == ':') {
            char next = at + 1 < text.length() ? text.charAt(at + 1) : '\n';
            return next <= ' ' || (inline && ",[]{}".indexOf(next) >= 0);
        }
        return inline && ",[]{}".indexOf(c) >= 0;
    }

    /** Skips an anchor and a tag; false if nothing follows them on this line. */
    private boolean skipProperties() {
        while (isOneOf("&!") && at + 1 < text.length() && text.charAt(at + 1) > ' ') {
            while (at < text.length() && text.charAt(at) > ' ') {
                at++;
            }
            if (!nextOnLine()) {
                return false;
            }
        }
        return true;
    }

    private boolean isDash() {
        return at < text.length() && text.charAt(at) == '-' && (at + 1 == text.length() || text.charAt(at + 1) <= ' ');
    }

    private boolean isOneOf(String characters) {
        return at < text.length() && characters.indexOf(text.charAt(at)) >= 0;
    }

    private int column() {
        return at - lineStart;
    }

    /** Moves to the next character on this line that is neither a space nor in a comment. */
    private boolean nextOnLine() {
        while (at < text.length() && " \t\r".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at < text.length() && text.charAt(at) != '\n' && !isComment();
    }

    private boolean isComment() {
        return text.charAt(at) == '#' && (at == lineStart || text.charAt(at - 1) <= ' ');
    }

    /** Moves to the next character that is neither space nor in a comment; false at the end of the text. */
    private boolean nextToken() {
        while (!nextOnLine()) {
            skipLine();
            if (!nextLine()) {
                return false;
            }
        }
        return true;
    }

    /** As {@link #nextToken}, but false where an open bracket must end: before a line that is not indented. */
    private boolean nextInline(int parent) {
        int line = lineStart;
        return nextToken() && (lineStart == line || column() > parent || isOneOf("]}"));
    }

    private void skipLine() {
        while (at < text.length() && text.charAt(at) != '\n') {
            at++;
        }
    }

    /** Moves from the end of a line to the first character of the next line that is not empty. */
    private boolean nextLine() {
        while (at < text.length() && text.charAt(at) <= ' ') {
            if (text.charAt(at++) == '\n') {
                lineStart = at;
            }
        }
        return at < text.length();
    }
}
