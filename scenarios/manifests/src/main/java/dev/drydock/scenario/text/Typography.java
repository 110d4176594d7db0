package dev.drydock.scenario.text;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Characters that word processors, web pages and chats substitute for those that were typed. */
final class Typography {
    private static final Pattern TIME_RANGE = Pattern.compile("\\d *+[a-zµμ]* *[–…] *[\\d.]+ *[a-zµμ]");
    private static final String QUOTES = "is a typographic quote: write \"";
    private static final String SPACE = "is not an ordinary space: type it again";
    private static final String HIDDEN = "is an invisible character: type the word again";
    private static final Map<Character, String> ADVICE = Map.ofEntries(
            Map.entry('“', QUOTES),
            Map.entry('”', QUOTES),
            Map.entry('„', QUOTES),
            Map.entry('‘', QUOTES),
            Map.entry('’', QUOTES),
            Map.entry('–', "is a typographic dash: write -"),
            Map.entry('—', "is a typographic dash: write -"),
            Map.entry('−', "is a typographic minus sign: write -"),
            Map.entry('•', "is a bullet: write -"),
            Map.entry('…', "is a single character: write .."),
            Map.entry('≤', "is a special character: write <="),
            Map.entry('≥', "is a special character: write >="),
            Map.entry('：', "is a wide colon: write an ordinary one and a space"),
            Map.entry('，', "is a wide comma: write an ordinary one"),
            Map.entry('％', "is a wide percent sign: write %"),
            Map.entry('\u00A0', SPACE),
            Map.entry('\u2007', SPACE),
            Map.entry('\u2009', SPACE),
            Map.entry('\u202F', SPACE),
            Map.entry('\u3000', SPACE),
            Map.entry('\u200B', HIDDEN),
            Map.entry('\u200E', HIDDEN),
            Map.entry('\u2060', HIDDEN),
            Map.entry('\uFEFF', HIDDEN),
            Map.entry('\u00AD', HIDDEN));

    private Typography() {}

    /** Returns the index of the first such character from here on; -1 when there is none. */
    static int find(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            if (ADVICE.containsKey(text.charAt(i)) || isWide(text.charAt(i))) {
                return i;
            }
        }
        return -1;
    }

    /** True for the full-width variants of ASCII characters that Chinese and Japanese keyboards produce. */
    private static boolean isWide(char character) {
        return character > '\uFF00' && character <= '\uFF5E';
    }

    /** Says what such a character is and what to write instead: {@code '–' is a typographic dash: write -}. */
    static String advice(char character) {
        if (isWide(character) && !ADVICE.containsKey(character)) {
            return "'" + character + "' is a wide character: write " + (char) (character - '\uFF01' + '!');
        }
        String shown = Character.isLetterOrDigit(character)
                        || Character.isWhitespace(character)
                        || Character.isSpaceChar(character)
                        || Character.getType(character) == Character.FORMAT
                ? String.format("the character U+%04X", (int) character)
                : "'" + character + "'";
        return shown + " " + ADVICE.get(character);
    }

    /** Advice about the first such character of an invalid value, except in a range of times, which its parser explains. */
    static Optional<String> advice(String text) {
        String rest = TIME_RANGE.matcher(text).replaceAll("");
        int at = find(rest, 0);
        return at < 0 ? Optional.empty() : Optional.of(advice(rest.charAt(at)));
    }
}
