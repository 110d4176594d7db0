package dev.drydock.lab.build;

/**
 * Bytes as text, four of them in five letters, which takes 6% less room than base64. The digits are the letters from
 * {@code !} on, except that {@code v} stands for {@code <}, so that the text can be the content of a script element. A
 * last group of one to three bytes has one letter more than bytes.
 */
final class Ascii85 {
    private static final int BASE = 85;
    private static final int GROUP = 4;

    private Ascii85() {}

    static String of(byte[] bytes) {
        StringBuilder text = new StringBuilder(bytes.length / GROUP * (GROUP + 1) + GROUP + 1);
        char[] letters = new char[GROUP + 1];
        for (int start = 0; start < bytes.length; start += GROUP) {
            int length = Math.min(GROUP, bytes.length - start);
            long group = 0;
            for (int i = 0; i < GROUP; i++) {
                group = group << Byte.SIZE | (i < length ? bytes[start + i] & 0xff : 0);
            }
            for (int i = GROUP; i >= 0; i--) {
                char letter = (char) ('!' + group % BASE);
                letters[i] = letter == '<' ? 'v' : letter;
                group /= BASE;
            }
            text.append(letters, 0, length + 1);
        }
        return text.toString();
    }
}
