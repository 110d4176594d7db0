package dev.drydock.scenario.cure;

import dev.drydock.record.Amount;
import dev.drydock.scenario.form.Quantity;
import java.util.ArrayList;
import java.util.List;

/**
 * A change that may cure a scenario: fixed settings, or a number to move.
 *
 * @param key the whole path of the number, or of the first setting
 * @param set arguments for {@code --set}; for a number, those that go with any value of it
 * @param from the value from which the number moves, above 0: the present one, or a usual one if the key is off. Empty for fixed
 *     settings
 * @param direction the other one is useless or unsafe
 * @param whole true if the key takes only whole numbers
 * @param spread if the number is the lower end of a range of times, the ratio of its ends; otherwise 1
 * @param isOff true if the key is off, so that the usual value is a change too
 */
public record Candidate(
        String key,
        boolean isCapacity,
        List<String> set,
        String from,
        Direction direction,
        boolean whole,
        double spread,
        boolean isOff,
        Approach approach) {
    /** Where a number may move. */
    public enum Direction {
        UP,
        DOWN,
        EITHER
    }

    public Candidate {
        set = List.copyOf(set);
    }

    /** Creates a candidate that no cause points to. */
    public Candidate(
            String key,
            boolean isCapacity,
            List<String> set,
            String from,
            Direction direction,
            boolean whole,
            double spread,
            boolean isOff) {
        this(key, isCapacity, set, from, direction, whole, spread, isOff, Approach.TUNES);
    }

    static Candidate fixed(String key, boolean isCapacity, List<String> set) {
        return new Candidate(key, isCapacity, set, "", Direction.EITHER, false, 1, false);
    }

    public boolean isNumber() {
        return !from.isEmpty();
    }

    /** Returns the arguments for {@code --set} that give the number a value. */
    public List<String> at(String value) {
        List<String> all = new ArrayList<>(set);
        all.add(key + "=" + value + (spread == 1 ? "" : ".." + upperEnd(value)));
        return all;
    }

    private String upperEnd(String lower) {
        return Quantity.DURATION.print(
                1_000 * Math.round(Amount.parse(lower).orElseThrow().value() * spread / 1_000));
    }

    Candidate with(Direction other, Approach how) {
        return new Candidate(key, isCapacity, set, from, other, whole, spread, isOff, how);
    }
}
