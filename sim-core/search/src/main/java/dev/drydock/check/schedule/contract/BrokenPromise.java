package dev.drydock.check.schedule.contract;

/** A protocol did something that its contract forbids; the message says what. */
final class BrokenPromise extends RuntimeException {
    private static final long serialVersionUID = 1;

    BrokenPromise(String sentence) {
        super(sentence);
    }

    static void require(boolean holds, String sentence) {
        if (!holds) {
            throw new BrokenPromise(sentence);
        }
    }
}
