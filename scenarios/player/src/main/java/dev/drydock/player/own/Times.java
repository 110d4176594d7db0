package dev.drydock.player.own;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.scenario.form.Quantity;

/** Durations in commands. */
final class Times {
    /** The sum of all commands of a script stays far from an overflow. */
    private static final long LONGEST = 86_400_000_000_000L;

    private Times() {}

    /** Reads a duration as scenario files have it, or a number of nanoseconds; a minus sign may come first. */
    static long signed(String word) {
        if (word.matches("-?[0-9]{1,18}")) {
            return Long.parseLong(word);
        }
        return word.startsWith("-") ? -Quantity.DURATION.parse(word.substring(1)) : Quantity.DURATION.parse(word);
    }

    /** Reads how long time runs. */
    static long ofRun(String word) {
        return checked(Quantity.DURATION.parse(word), word);
    }

    /** Returns the command that lets the sum of two times run; throws an {@link InputException} if that is too long. */
    static String longerRun(long nanos, long more) {
        return run(checked(nanos + more, TimeText.wholeArgument(nanos + more)));
    }

    private static long checked(long nanos, String word) {
        if (nanos <= 0 || nanos > LONGEST) {
            throw new InputException("time must run for more than 0 and at most 1d, not " + word);
        }
        return nanos;
    }

    /** Returns the command that lets exactly this time run. */
    static String run(long nanos) {
        return "run " + TimeText.wholeArgument(nanos);
    }
}
