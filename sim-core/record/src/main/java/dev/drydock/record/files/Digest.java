package dev.drydock.record.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/** SHA-256 of a sequence of texts, of one text, or of a stream. */
public final class Digest {
    private static final int DIGITS = 16;
    private static final int PART = 1 << 13;

    private final MessageDigest digest = sha256();

    /** Adds a text. */
    public void add(String text) {
        digest.update(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The first 16 hexadecimal digits of the SHA-256 of everything added so far. */
    public String brief() {
        try {
            MessageDigest soFar = (MessageDigest) digest.clone();
            return HexFormat.of().formatHex(soFar.digest()).substring(0, DIGITS);
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the SHA-256 of every JDK can be cloned", e);
        }
    }

    /** SHA-256 of a text, in hexadecimal. */
    public static String of(String text) {
        return HexFormat.of().formatHex(sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** SHA-256 of the rest of a stream, in hexadecimal. The stream stays open. */
    public static String of(InputStream in) throws IOException {
        MessageDigest digest = sha256();
        byte[] part = new byte[PART];
        // In a browser, readNBytes does not advance a stream over an array, and a digest takes only whole arrays.
        for (int length = in.read(part); length > 0; length = in.read(part)) {
            digest.update(length == PART ? part : Arrays.copyOf(part, length));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Returns a new instance of the algorithm. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
