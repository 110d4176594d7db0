package dev.drydock.check;

import java.util.BitSet;

/**
 * Some operations of a key, by their numbers in {@link KeyOperations}.
 *
 * @param strong operations with their real outcome
 * @param weak writes and swaps that may take effect at any time after their invocation, or never
 * @param begin the write that starts the part; everything before it is omitted; or {@link #ALL}
 */
record KeyPart(BitSet strong, BitSet weak, int begin) {
    /** The part starts with the history. */
    static final int ALL = -1;

    /**
     * Returns this part with some strong operations weakened: observations are removed, the others may end at any time.
     */
    KeyPart weaken(BitSet chosen, BitSet makers) {
        BitSet fewer = (BitSet) strong.clone();
        fewer.andNot(chosen);
        BitSet weaker = (BitSet) chosen.clone();
        weaker.and(makers);
        weaker.or(weak);
        return new KeyPart(fewer, weaker, begin);
    }

    /** Returns this part without some of the weak operations. */
    KeyPart without(BitSet chosen) {
        BitSet fewer = (BitSet) weak.clone();
        fewer.andNot(chosen);
        return new KeyPart(strong, fewer, begin);
    }

    /** Returns this part without some operations, strong or weak. */
    KeyPart forget(BitSet chosen) {
        BitSet fewer = (BitSet) strong.clone();
        fewer.andNot(chosen);
        return new KeyPart(fewer, weak, begin).without(chosen);
    }

    /** Returns all its operations. */
    BitSet all() {
        BitSet all = (BitSet) strong.clone();
        all.or(weak);
        return all;
    }
}
