package dev.drydock.report.block;

import dev.drydock.protocol.text.ListText;
import dev.drydock.report.text.TextStyle;
import java.util.List;

/** Adds lists that are laid out already to a {@link Screen}, whose short form keeps their first entries. */
public final class Listing {
    private Listing() {}

    /**
     * Adds entries; nothing if there are none.
     *
     * @param heading lines that end with a line break; may be empty
     * @param entries each is one or more lines, and ends with a line break
     */
    public static Screen.Part of(Screen screen, Screen.Need need, String heading, List<String> entries) {
        return of(screen, need, heading, entries, entries);
    }

    /** Like the other method, with other entries or another order for the short form, such as the failures first. */
    public static Screen.Part of(
            Screen screen, Screen.Need need, String heading, List<String> entries, List<String> urgent) {
        String full = entries.isEmpty() ? "" : heading + String.join("", entries);
        return screen.add(need, full)
                .shortly(
                        1,
                        urgent.size() + 1,
                        count -> count > urgent.size() || entries.isEmpty()
                                ? full
                                : heading
                                        + String.join("", urgent.subList(0, count))
                                        + rest(entries.size() - count, screen.style()));
    }

    /** Adds sentences, each on lines of its own. */
    public static Screen.Part ofSentences(Screen screen, Screen.Need need, List<String> sentences) {
        return of(
                screen,
                need,
                "",
                sentences.stream().map(each -> lines(each, screen.style())).toList());
    }

    /** Adds a text whose short form, unless all of it fits, is a paragraph with as many names as do. */
    public static Screen.Part ofNames(
            Screen screen, Screen.Need need, String full, String heading, List<String> names) {
        TextStyle style = screen.style();
        return screen.add(need, full).shortly(1, names.size() + 1, count -> {
            if (count > names.size()) {
                return full;
            }
            String words = heading + ": " + ListText.first(names, count, ", ");
            return TextStyle.wrap(style.shown(words), style.width() - 2, "  ");
        });
    }

    /** Returns a paragraph that ends with a line break. */
    public static String lines(String sentences, TextStyle style) {
        return TextStyle.wrap(style.shown(sentences), style.width(), "") + "\n";
    }

    /** Returns the indented lines of a command, which can be pasted into a shell as they are. */
    public static String command(String command, TextStyle style) {
        return "  " + style.command(" ", command).strip() + "\n";
    }

    private static String rest(int count, TextStyle style) {
        return count <= 0 ? "" : BlockText.of(List.of(Shortened.rest(count)), "", style);
    }
}
