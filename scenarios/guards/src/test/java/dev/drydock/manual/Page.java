package dev.drydock.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A page of the manual. */
public record Page(Path file, String text) {
    /** The top of the checkout. */
    public static final Path PROJECT = Path.of("../..");

    static final Path DOCS = PROJECT.resolve("docs");

    private static final Pattern BLOCK = Pattern.compile("(?m)^```(\\w*)\\n(.*?)^```$", Pattern.DOTALL);
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    /** A word of a shell command, perhaps with parts in quotes. */
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|[^\\s'\"])+");

    /** A block of code; its language is empty if it shows output. */
    public record Block(String language, String text) {}

    public static Page read(Path file) throws IOException {
        return new Page(file, Files.readString(file));
    }

    public List<Block> blocks() {
        return BLOCK.matcher(text)
                .results()
                .map(block -> new Block(block.group(1), block.group(2)))
                .toList();
    }

    /** Returns the contents of its blocks in a language. */
    public List<String> blocks(String language) {
        return blocks().stream()
                .filter(block -> block.language().equals(language))
                .map(Block::text)
                .toList();
    }

    /** Returns the text without its blocks. */
    public String prose() {
        return BLOCK.matcher(text).replaceAll("");
    }

    /** Returns the names that links give to its headings. */
    public List<String> anchors() {
        return HEADING.matcher(prose())
                .results()
                .map(heading -> anchor(heading.group(1)))
                .toList();
    }

    /** Returns the name that links give to a heading. */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w\\- ]", "").replace(' ', '-');
    }

    /** Returns the words of a shell command, up to a comment or the end of the command. */
    public static String[] words(String command) {
        return WORD.matcher(command)
                .results()
                .map(MatchResult::group)
                .takeWhile(word -> !word.startsWith("#") && !word.matches("[|>&;].*"))
                .map(word -> word.replaceAll("['\"]", ""))
                .toArray(String[]::new);
    }
}
