package dev.drydock.live.http;

import dev.drydock.protocol.balance.Randomness;
import java.nio.charset.StandardCharsets;

/** Converts the key of a request to the number that policies hash. */
public final class HashKeys {
    private static final long OFFSET = 0xcbf29ce484222325L;
    private static final long PRIME = 0x100000001b3L;

    private HashKeys() {}

    /**
     * Returns the hash of a key: a whole number is used as it is, any other text is hashed (FNV-1a, then mixed), and a
     * request without a key gets a random one.
     *
     * @param text null if there is no key
     */
    public static long of(String text, Randomness random) {
        if (text == null) {
            return random.nextLong();
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            long hash = OFFSET;
            for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
                hash = (hash ^ (each & 0xff)) * PRIME;
            }
            return mixed(hash);
        }
    }

    /** Applies the finaliser of MurmurHash3. */
    private static long mixed(long hash) {
        long h = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        h = (h ^ (h >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return h ^ (h >>> 33);
    }
}
