package dev.drydock.imports.nginx;

import dev.drydock.imports.draft.Place;
import dev.drydock.protocol.InputException;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits one file into directives, by the rules of nginx's {@code ngx_conf_read_token}. The parser is ours because these
 * rules are short, it must skip OpenResty's Lua, and its errors must never quote the file.
 */
final class Parser {
    /** Limit on the nesting of blocks and includes. */
    static final int DEEPEST = 64;

    private static final String SPACE = " \t\r\n";

    private final String file;
    private final String text;
    private int at;
    private int line;

    private Parser(String file, String text, int line) {
        this.file = file;
        this.text = text;
        this.line = line;
    }

    /** Parses a text that begins at the given line of its file; throws an {@link InputException} if it is broken. */
    static List<Statement> parse(String file, String text, int firstLine) {
        return new Parser(file, text, firstLine).block(0, firstLine);
    }

    private List<Statement> block(int depth, int opened) {
        require(depth <= DEEPEST, opened, "blocks must be nested at most " + DEEPEST + " deep");
        List<Statement> block = new ArrayList<>();
        while (skipSpace() && !isAt("}")) {
            int first = line;
            List<String> words = new ArrayList<>();
            while (skipSpace() && !isAt(";{}")) {
                words.add(word());
            }
            require(!words.isEmpty(), first, "a directive must begin with its name; render a template first");
            require(isAt(";{"), first, "a directive must end with ; or a block");
            String name = words.removeFirst();
            List<Statement> body = List.of();
            if (next() == '{') {
                body = name.endsWith("_by_lua_block") ? skipLua(first) : block(depth + 1, first);
            }
            block.add(new Statement(name, words, body, new Place(file, first)));
        }
        require(depth == 0 || isAt("}"), opened, "this block must end with }");
        require(depth > 0 || !isAt("}"), line, "a } must close a block, but none is open");
        at++;
        return block;
    }

    /** Reads a word. Inside it, # and a closing brace are ordinary characters, and so is an opening brace after $. */
    private String word() {
        int first = line;
        boolean quoted = isAt("\"'");
        String ends = quoted ? String.valueOf(next()) : SPACE + ";{";
        StringBuilder word = new StringBuilder();
        while (at < text.length() && !isAt(ends)) {
            char c = next();
            if (c != '\\' || !isAt("\"'\\")) {
                word.append(c);
            }
            if ((c == '\\' && at < text.length()) || (c == '$' && isAt("{"))) {
                word.append(next());
            }
        }
        if (quoted) {
            require(at++ < text.length(), first, "this quotation mark must be closed");
            require(isAt(SPACE + ";{)"), line, "a closing quotation mark must be followed by a space or ;");
        }
        return word.toString();
    }

    /** Skips to the brace that ends a block of Lua, whose strings and comments may hold braces. */
    private List<Statement> skipLua(int opened) {
        for (int depth = 1; depth > 0; ) {
            require(at < text.length(), opened, "this block of Lua must end with }");
            boolean comment = text.startsWith("--", at);
            at += comment ? 2 : 0;
            int level = 0;
            while (isAt("[") && text.startsWith("=", at + 1 + level)) {
                level++;
            }
            if (isAt("[") && text.startsWith("[", at + 1 + level)) {
                skipPast("]" + "=".repeat(level) + "]", false);
            } else if (comment) {
                skipPast("\n", false);
            } else if (isAt("\"'")) {
                skipPast(String.valueOf(next()), true);
            } else {
                depth += isAt("{") ? 1 : isAt("}") ? -1 : 0;
                next();
            }
        }
        return List.of();
    }

    private void skipPast(String end, boolean escapes) {
        while (at < text.length() && !text.startsWith(end, at)) {
            if (next() == '\\' && escapes && at < text.length()) {
                next();
            }
        }
        for (int i = 0; i < end.length() && at < text.length(); i++) {
            next();
        }
    }

    /** Skips spaces and comments; returns false at the end of the text. */
    private boolean skipSpace() {
        while (isAt(SPACE + "#")) {
            if (next() == '#') {
                skipPast("\n", false);
            }
        }
        return at < text.length();
    }

    private boolean isAt(String characters) {
        return at < text.length() && characters.indexOf(text.charAt(at)) >= 0;
    }

    private char next() {
        line += isAt("\n") ? 1 : 0;
        return text.charAt(at++);
    }

    private void require(boolean condition, int where, String demand) {
        if (!condition) {
            throw new Place(file, where).error(demand);
        }
    }
}
