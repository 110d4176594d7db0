package dev.drydock.protocol.text;

/** Formats counts with their nouns: {@code 1 node}, {@code 2 nodes}. */
public final class CountText {
    private CountText() {}

    /** Returns a count with a noun whose plural ends in s: {@code 1 node}, {@code 2000 nodes}. */
    public static String of(long count, String noun) {
        return count + " " + noun(count, noun);
    }

    /** Returns a count with the words that agree with it: {@code 1 step is}, {@code 2000 steps are}. */
    public static String of(long count, String one, String many) {
        return count + " " + form(count, one, many);
    }

    /** Returns a count with commas between thousands: {@code 2,000}. */
    public static String grouped(long count) {
        StringBuilder text = new StringBuilder().append(count);
        int firstDigit = count < 0 ? 1 : 0;
        for (int place = text.length() - 3; place > firstDigit; place -= 3) {
            text.insert(place, ',');
        }
        return text.toString();
    }

    /** Like {@link #of(long, String)}, with commas between thousands: {@code 2,000 nodes}. */
    public static String grouped(long count, String noun) {
        return grouped(count) + " " + noun(count, noun);
    }

    /** Like {@link #of(long, String, String)}, with commas between thousands: {@code 2,000 steps are}. */
    public static String grouped(long count, String one, String many) {
        return grouped(count) + " " + form(count, one, many);
    }

    /** Returns a noun whose plural ends in s, without the count: {@code slot} or {@code slots}. */
    public static String noun(long count, String noun) {
        return count == 1 ? noun : noun + "s";
    }

    /** Returns the words that agree with a count, without the count: {@code is} or {@code are}. */
    public static String form(long count, String one, String many) {
        return count == 1 ? one : many;
    }
}
