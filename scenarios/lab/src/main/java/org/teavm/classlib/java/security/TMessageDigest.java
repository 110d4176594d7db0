package org.teavm.classlib.java.security;

import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/** SHA-256 as FIPS 180-4 defines it; its section numbers are in the comments. */
public final class TMessageDigest implements Cloneable {
    private static final int BLOCK = 64;
    private static final int ROUNDS = 64;

    /** 4.2.2 and 5.3.3: the first 32 bits of the fractions of roots of the first primes. */
    private static final int[] CONSTANTS = new int[ROUNDS];

    private static final int[] START = new int[8];

    static {
        int found = 0;
        for (int n = 2; found < ROUNDS; n++) {
            if (isPrime(n)) {
                if (found < START.length) {
                    START[found] = fraction(n, 2);
                }
                CONSTANTS[found++] = fraction(n, 3);
            }
        }
    }

    private int[] hash = START.clone();
    private byte[] block = new byte[BLOCK];
    private long length;

    private TMessageDigest() {}

    public static TMessageDigest getInstance(String algorithm) throws NoSuchAlgorithmException {
        if (!algorithm.equals("SHA-256")) {
            throw new NoSuchAlgorithmException(algorithm);
        }
        return new TMessageDigest();
    }

    private static boolean isPrime(int n) {
        for (int i = 2; i * i <= n; i++) {
            if (n % i == 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the first 32 bits of the fraction of a root, found bit by bit in whole numbers. */
    private static int fraction(int n, int degree) {
        java.math.BigInteger shifted = java.math.BigInteger.valueOf(n).shiftLeft(32 * degree);
        java.math.BigInteger root = java.math.BigInteger.ZERO;
        for (int bit = 36; bit >= 0; bit--) {
            java.math.BigInteger next = root.setBit(bit);
            if (next.pow(degree).compareTo(shifted) <= 0) {
                root = next;
            }
        }
        return root.intValue();
    }

    public void update(byte[] bytes) {
        for (byte each : bytes) {
            add(each);
        }
    }

    private void add(byte each) {
        int at = (int) (length++ % BLOCK);
        block[at] = each;
        if (at == BLOCK - 1) {
            compress();
        }
    }

    public byte[] digest(byte[] bytes) {
        update(bytes);
        return digest();
    }

    public byte[] digest() {
        // 5.1.1
        long bits = 8 * length;
        add((byte) 0x80);
        while (length % BLOCK != BLOCK - 8) {
            add((byte) 0);
        }
        for (int shift = 56; shift >= 0; shift -= 8) {
            add((byte) (bits >>> shift));
        }
        byte[] result = new byte[32];
        for (int i = 0; i < result.length; i++) {
            result[i] = (byte) (hash[i / 4] >>> (24 - 8 * (i % 4)));
        }
        hash = START.clone();
        length = 0;
        return result;
    }

    /** 6.2.2 */
    private void compress() {
        int[] w = new int[ROUNDS];
        for (int t = 0; t < ROUNDS; t++) {
            if (t < 16) {
                for (int i = 0; i < 4; i++) {
                    w[t] = w[t] << 8 | (block[4 * t + i] & 0xff);
                }
            } else {
                int early = w[t - 15];
                int late = w[t - 2];
                int s0 = Integer.rotateRight(early, 7) ^ Integer.rotateRight(early, 18) ^ early >>> 3;
                int s1 = Integer.rotateRight(late, 17) ^ Integer.rotateRight(late, 19) ^ late >>> 10;
                w[t] = w[t - 16] + s0 + w[t - 7] + s1;
            }
        }
        int[] v = Arrays.copyOf(hash, hash.length);
        for (int t = 0; t < ROUNDS; t++) {
            int s1 = Integer.rotateRight(v[4], 6) ^ Integer.rotateRight(v[4], 11) ^ Integer.rotateRight(v[4], 25);
            int choice = (v[4] & v[5]) ^ (~v[4] & v[6]);
            int first = v[7] + s1 + choice + CONSTANTS[t] + w[t];
            int s0 = Integer.rotateRight(v[0], 2) ^ Integer.rotateRight(v[0], 13) ^ Integer.rotateRight(v[0], 22);
            int majority = (v[0] & v[1]) ^ (v[0] & v[2]) ^ (v[1] & v[2]);
            System.arraycopy(v, 0, v, 1, 7);
            v[4] += first;
            v[0] = first + s0 + majority;
        }
        for (int i = 0; i < hash.length; i++) {
            hash[i] += v[i];
        }
    }

    @Override
    public Object clone() {
        TMessageDigest copy = new TMessageDigest();
        copy.hash = hash.clone();
        copy.block = block.clone();
        copy.length = length;
        return copy;
    }
}
