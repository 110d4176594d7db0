package dev.drydock.lab.build;

/**
 * Bytes as ASCII, six of them in seven characters, which takes 12% less room than base64. The digits are the first 116
 * characters that the content of a script element keeps as they are, also in a file whose line endings were converted.
 * A last group of one to five bytes has one character more than bytes. {@code parts.js} reads it.
 */
final class Base116 {
    private static final int BASE = 116;
    private static final int GROUP = 6;

    /** White space, the end of a file in DOS, escape, and the start of a tag. */
    private static final String UNUSED = "\t\n\013\f\r\032\033 <";

    private static final char[] DIGITS = digits();

    private Base116() {}

    private static char[] digits() {
        char[] digits = new char[BASE];
        char next = 1;
        for (int value = 0; value < BASE; next++) {
            if (UNUSED.indexOf(next) < 0) {
                digits[value++] = next;
            }
        }
        return digits;
    }

    static String of(byte[] bytes) {
        StringBuilder text = new StringBuilder(bytes.length / GROUP * (GROUP + 1) + GROUP + 1);
        char[] letters = new char[GROUP + 1];
        for (int start = 0; start < bytes.length; start += GROUP) {
            int length = Math.min(GROUP, bytes.length - start);
            long group = 0;
            for (int i = 0; i < length; i++) {
                group = group << Byte.SIZE | (bytes[start + i] & 0xff);
            }
            for (int i = length; i >= 0; i--) {
                letters[i] = DIGITS[(int) (group % BASE)];
                group /= BASE;
            }
            text.append(letters, 0, length + 1);
        }
        return text.toString();
    }
}
