package dev.drydock.scenario.data;

import dev.drydock.protocol.text.ShortText;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses single cells in the notations of spreadsheets, programs and users. */
final class Cells {
    private static final Set<String> MISSING = Set.of(
            "nan", "na", "n/a", "#n/a", "null", "none", "nil", "inf", "+inf", "-inf", "infinity", "-", "--", "?");
    private static final Pattern INVISIBLE = Pattern.compile("[\\u200B-\\u200F\\u2060\\uFEFF]");
    private static final Pattern OTHERS = Pattern.compile("[^\\p{L}\\p{N}]+");

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}+");
    private static final int LONGEST_SHOWN = 60;

    private Cells() {}

    /** Returns a cell without surrounding spaces, with full-width letters and digits replaced by ordinary ones. */
    static String clean(String cell) {
        boolean usual = true;
        for (int i = 0; i < cell.length() && usual; i++) {
            usual = cell.charAt(i) < 0x80;
        }
        String text = usual
                ? cell
                : INVISIBLE
                        .matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC))
                        .replaceAll("")
                        .replace('\u2212', '-')
                        .replace('\u2019', '\'');
        String stripped = text.strip();
        // Spreadsheets write ="007" to keep it as text.
        return stripped.startsWith("=\"") && stripped.endsWith("\"") && stripped.length() > 2
                ? stripped.substring(2, stripped.length() - 1).strip()
                : stripped;
    }

    /** True if a word means that there is no value, such as NA. */
    static boolean isMissing(String cell) {
        return cell.isEmpty()
                || (cell.length() <= 9
                        && "nNiI+-#?".indexOf(cell.charAt(0)) >= 0
                        && MISSING.contains(cell.toLowerCase(Locale.ROOT)));
    }

    /** Quotes a cell for messages, on one line and shortened. */
    static String shown(String cell) {
        return "'" + plain(cell) + "'";
    }

    /** Shortens a cell for messages, on one line. */
    static String plain(String cell) {
        return plain(cell, LONGEST_SHOWN);
    }

    /** Shortens a text to this length, on one line. */
    static String plain(String cell, int longest) {
        return CONTROL.matcher(ShortText.start(cell, longest)).replaceAll(" ");
    }

    /** Reduces a name to its letters and digits: {@code Context Tokens} becomes {@code ContextTokens}. */
    static String key(String name) {
        return OTHERS.matcher(Normalizer.normalize(name, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }
}
