package dev.drydock.scenario.data;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.zip.InflaterInputStream;

/**
 * Decodes one histogram of an interval log, in versions 0 to 2 of HdrHistogram's encoding. The library's own decoder
 * needs reflection, which the lab page lacks, and allocates as much memory as a damaged header asks for.
 */
final class EncodedHistogram {
    private static final int COMPRESSED_DOUBLES = 0x0c72124f;
    private static final int VERSION_0 = 0x1c849308;
    private static final int VERSION_1 = 0x1c849301;
    private static final int VERSION_2 = 0x1c849303;
    private static final int WORD_SIZE = 0xf0;
    private static final int LARGEST = 1 << 24;

    /** Receives the middle of each bucket that is not empty. */
    interface Visitor {
        void visit(double value, long count);
    }

    private final byte[] bytes;
    private int at;

    private EncodedHistogram(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Visits the buckets; throws an {@link IllegalArgumentException} if the text is damaged. */
    static void each(String base64, Visitor visitor) {
        EncodedHistogram outer;
        try {
            outer = new EncodedHistogram(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            throw damaged();
        }
        boolean doubles = outer.fixed(4) == COMPRESSED_DOUBLES;
        int header = doubles ? 24 : 8;
        if (outer.bytes.length <= header) {
            throw damaged();
        }
        byte[] inflated;
        try (InputStream in =
                new InflaterInputStream(new ByteArrayInputStream(outer.bytes, header, outer.bytes.length - header))) {
            inflated = in.readNBytes(LARGEST);
        } catch (IOException e) {
            throw damaged();
        }
        new EncodedHistogram(inflated).buckets(doubles, visitor);
    }

    private void buckets(boolean doubles, Visitor visitor) {
        int cookie = (int) fixed(4);
        int version = cookie & ~WORD_SIZE;
        long end = bytes.length;
        if (version != VERSION_0) {
            end = 40 + fixed(4);
            fixed(4);
        }
        long digits = fixed(4);
        long lowest = fixed(8);
        fixed(8);
        long last = fixed(8);
        double factor = doubles && version != VERSION_0 ? Double.longBitsToDouble(last) : 1;
        int word = (cookie & WORD_SIZE) >> 4;
        boolean known =
                version == VERSION_2 || ((version == VERSION_0 || version == VERSION_1) && word > 1 && word < 9);
        if (!known || digits > 5 || lowest < 1 || bytes.length == LARGEST || !(factor > 0 && factor < 1e100)) {
            throw damaged();
        }
        // Each power of two has 2^half buckets, enough for the significant digits; the first has twice as many.
        long distinct = 2;
        for (int i = 0; i < digits; i++) {
            distinct *= 10;
        }
        int half = 63 - Long.numberOfLeadingZeros(distinct - 1);
        int unit = 63 - Long.numberOfLeadingZeros(lowest);
        long index = 0;
        while (at < end) {
            long count = version == VERSION_2 ? zigZag() : fixed(word);
            if (count > 0) {
                long power = Math.max(0, (index >> half) - 1);
                if (power + unit + half > 62) {
                    throw damaged();
                }
                long width = 1L << (power + unit);
                long middle = (index - (power << half)) * width + (width >> 1);
                visitor.visit((double) middle * factor, count);
            } else if (count < -Integer.MAX_VALUE) {
                throw damaged();
            }
            // A count of -n skips n empty buckets.
            index += count < 0 ? -count : 1;
        }
    }

    private long fixed(int length) {
        long value = 0;
        for (int i = 0; i < length; i++) {
            value = value << 8 | next();
        }
        return value;
    }

    /** Reads seven bits from each byte, the lowest first, and eight from the ninth; the lowest bit is the sign. */
    private long zigZag() {
        long value = 0;
        for (int shift = 0; shift <= 56; shift += 7) {
            long next = next();
            value |= (shift == 56 ? next : next & 0x7f) << shift;
            if (next < 0x80) {
                break;
            }
        }
        return (value >>> 1) ^ -(value & 1);
    }

    private int next() {
        if (at >= bytes.length) {
            throw damaged();
        }
        return bytes[at++] & 0xff;
    }

    private static IllegalArgumentException damaged() {
        return new IllegalArgumentException("the histogram of this interval is damaged or cut off: delete the line");
    }
}
