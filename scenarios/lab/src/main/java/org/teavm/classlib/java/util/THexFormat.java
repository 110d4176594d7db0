package org.teavm.classlib.java.util;

/** Converts bytes to hexadecimal digits and back. */
public final class THexFormat {
    private static final THexFormat LOWER = new THexFormat();

    private THexFormat() {}

    public static THexFormat of() {
        return LOWER;
    }

    public String formatHex(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (byte each : bytes) {
            text.append(Character.forDigit((each >> 4) & 15, 16)).append(Character.forDigit(each & 15, 16));
        }
        return text.toString();
    }

    public byte[] parseHex(CharSequence text) {
        byte[] bytes = new byte[text.length() / 2];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] =
                    (byte) (Character.digit(text.charAt(2 * i), 16) << 4 | Character.digit(text.charAt(2 * i + 1), 16));
        }
        return bytes;
    }

    public String toHexDigits(long value) {
        StringBuilder text = new StringBuilder();
        for (int shift = Long.SIZE - 4; shift >= 0; shift -= 4) {
            text.append(Character.forDigit((int) (value >> shift) & 15, 16));
        }
        return text.toString();
    }

    public static long fromHexDigitsToLong(CharSequence text) {
        long value = 0;
        for (int i = 0; i < text.length(); i++) {
            value = value << 4 | Character.digit(text.charAt(i), 16);
        }
        return value;
    }
}
