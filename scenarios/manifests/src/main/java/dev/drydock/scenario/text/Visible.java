package dev.drydock.scenario.text;

/** Makes text from users' files safe to print to a terminal. */
public final class Visible {
    private Visible() {}

    /** Replaces control characters by escapes, so that the text cannot change colours or start a new line. */
    public static String of(String text) {
        StringBuilder visible = new StringBuilder();
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            if (isControl(text.charAt(i))) {
                String digits = Integer.toHexString(text.charAt(i));
                visible.append(text, from, i)
                        .append("\\u")
                        .append("0".repeat(4 - digits.length()))
                        .append(digits);
                from = i + 1;
            }
        }
        return from == 0 ? text : visible.append(text, from, text.length()).toString();
    }

    /** Includes characters that change the text direction. */
    private static boolean isControl(int character) {
        return Character.isISOControl(character)
                || (character >= 0x202a && character <= 0x202e)
                || (character >= 0x2066 && character <= 0x2069);
    }
}
