package dev.drydock.check.cause;

/** Shortens texts in the middle, so that a long value fits into a line and can still be distinguished from others. */
public final class ShortText {
    private static final String GAP = "...";

    private ShortText() {}

    /** Returns the text, or its beginning and end with dots between them. */
    public static String of(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        int kept = Math.max(2, longest - GAP.length());
        int head = kept - kept / 3;
        int tail = text.length() - kept / 3;
        if (Character.isHighSurrogate(text.charAt(head - 1))) {
            head--;
        }
        if (Character.isLowSurrogate(text.charAt(tail))) {
            tail++;
        }
        return text.substring(0, head) + GAP + text.substring(tail);
    }
}
