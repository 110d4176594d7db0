package dev.drydock.protocol.text;

/** Shortens texts for messages, without splitting a character that takes two {@code char}s. */
public final class ShortText {
    private static final String GAP = "...";

    private ShortText() {}

    /** Returns the text, or its beginning and end with dots between them, so that long values remain distinguishable. */
    public static String of(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        int kept = Math.max(2, longest - GAP.length());
        int head = kept - kept / 3;
        int tail = text.length() - kept / 3;
        if (Character.isLowSurrogate(text.charAt(tail))) {
            tail++;
        }
        return head(text, head) + GAP + text.substring(tail);
    }

    /** Returns the text, or its beginning followed by dots; the dots count towards the length. */
    public static String start(String text, int longest) {
        return text.length() <= longest ? text : cut(text, longest - GAP.length());
    }

    /** Returns the text, or its beginning followed by dots; the dots do not count towards the length. */
    public static String cut(String text, int kept) {
        return text.length() <= kept ? text : head(text, kept) + GAP;
    }

    private static String head(String text, int length) {
        boolean splits = length > 0 && Character.isHighSurrogate(text.charAt(length - 1));
        return text.substring(0, splits ? length - 1 : length);
    }
}
