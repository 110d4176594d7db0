package dev.drydock.cli.bench;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.text.Visible;
import java.util.Locale;
import java.util.stream.DoubleStream;
import org.apache.commons.math3.util.FastMath;

/** Wording of differences between two builds. */
final class BenchWords {
    private static final int MINUTE = 60;
    private static final int HOUR = 3600;

    /** From this factor on, a percentage is hard to read. */
    private static final double MANY_TIMES = 10;

    private BenchWords() {}

    /**
     * Describes a change of time, such as {@code slower by 11 % (8 to 14 %)}.
     *
     * @param pairSeconds time to measure a pair of processes
     */
    static String change(Change change, double pairSeconds) {
        return switch (change.verdict()) {
            case NO_DIFFERENCE -> "no difference (within " + Quantities.percent(change.margin()) + ")";
            case SLOWER -> decided("slower", change);
            case FASTER -> decided("faster", change);
            default ->
                "unclear: " + estimate(change) + ", about " + Quantities.count((long) change.morePairs())
                        + (change.morePairs() == 1 ? " more pair (" : " more pairs (")
                        + roughly(change.morePairs() * pairSeconds) + ")";
        };
    }

    /** Describes a decided change. A range from the lowest pair to the highest is marked: it is no 99 % interval. */
    private static String decided(String word, Change change) {
        String open = DecisionRule.isOverwhelming(change) ? " (pairs: " : " (";
        if (isManyTimes(change.value())) {
            double one = factor(change.low(), change);
            double other = factor(change.high(), change);
            return byFactor(word, change.value())
                    + (change.pairs().size() == 1
                            ? ""
                            : open + Quantities.ratio(Math.min(one, other)) + " to "
                                    + Quantities.ratio(Math.max(one, other)) + ")");
        }
        return word + " by " + size(change) + open + interval(change) + ")";
    }

    /** Returns true if a change is so large that it is given as a factor. */
    static boolean isManyTimes(double change) {
        return 1 + change >= MANY_TIMES || 1 + change <= 1 / MANY_TIMES;
    }

    /** Describes a large change, such as {@code slower by a factor of 950}. */
    static String byFactor(String word, double change) {
        return word + " by a factor of " + Quantities.ratio(Math.max(1 + change, 1 / (1 + change)));
    }

    /** Returns an end of an interval as a factor in the direction of the change. */
    private static double factor(double end, Change change) {
        return change.value() > 0 ? 1 + end : 1 / (1 + end);
    }

    /** Describes an estimate before a decision, such as {@code 3 % slower (-3 to 11 %)}. */
    static String estimate(Change change) {
        if (isManyTimes(change.value())) {
            return byFactor(change.value() > 0 ? "slower" : "faster", change.value()) + " so far";
        }
        String size = size(change);
        String words = size.matches("[0.]+ %") ? "about the same" : size + (change.value() > 0 ? " slower" : " faster");
        // An interval this wide only shows that there are too few pairs.
        boolean tells = change.pairs().size() > 1 && change.high() - change.low() < 1;
        return tells ? words + " (" + interval(change) + ")" : words + " so far";
    }

    private static String size(Change change) {
        return number(Math.abs(change.value()), decimals(change)) + " %";
    }

    /** Interval in the direction of the change: for a speed-up, the range of the speed-up. */
    private static String interval(Change change) {
        boolean faster = change.value() < 0;
        double low = faster ? -change.high() : change.low();
        double high = faster ? -change.low() : change.high();
        int decimals = decimals(change);
        return number(low, decimals) + " to " + number(high, decimals) + " %";
    }

    private static int decimals(Change change) {
        // A single pair has no interval.
        double width = change.pairs().size() == 1 ? 1 : change.high() - change.low();
        return width < 0.002 ? 2 : width < 0.02 ? 1 : 0;
    }

    private static String number(double share, int decimals) {
        String text = String.format(Locale.ROOT, "%,." + decimals + "f", 100 * share);
        return text.matches("-[0.]+") ? text.substring(1) : text;
    }

    /** Two values of an exact count, such as {@code 169,607 events before, 177,887 now}. */
    static String count(String name, Count count) {
        return beside(count.before(), count.after()) + " " + Visible.of(name) + " before, "
                + beside(count.after(), count.before()) + " now";
    }

    /** Formats a count, with further digits if it would look like another one, or like 0. */
    static String beside(double count, double other) {
        String usual = Quantities.count(count);
        return usual.equals(Quantities.count(other)) || usual.matches("[-−]?[0.]+")
                ? String.format(Locale.ROOT, "%,." + decimals(count, other) + "f", count)
                        .replaceFirst("\\.?0+$", "")
                : usual;
    }

    /** Returns six, or as many decimals as show two digits of a number, and of its difference from another. */
    static int decimals(double own, double other) {
        return DoubleStream.of(own, own - other)
                .filter(each -> each != 0)
                .mapToInt(each -> Math.clamp(1 - (long) Math.floor(FastMath.log10(Math.abs(each))), 6, 15))
                .reduce(6, Math::max);
    }

    /**
     * Two amounts of allocated bytes, such as {@code allocates 21 % more: 216 bytes before, 262 now}. A rise from
     * almost nothing has no percentage.
     */
    static String bytes(Count bytes) {
        double change = bytes.after() / bytes.before() - 1;
        String size = change > 0 && (bytes.before() < AllocatedBytes.LEAST || isManyTimes(change))
                ? ""
                : number(Math.abs(change), Math.abs(change) < 0.1 ? 1 : 0) + " % ";
        return "allocates " + size + (change > 0 ? "more: " : "less: ") + count("bytes", bytes);
    }

    /** Formats a time, such as {@code 57 s} or {@code 4 min 10 s}. */
    static String time(double seconds) {
        long whole = Math.max(1, Math.round(seconds));
        if (whole < MINUTE) {
            return whole + " s";
        }
        if (whole < HOUR) {
            return whole / MINUTE + " min" + (whole % MINUTE == 0 ? "" : " " + whole % MINUTE + " s");
        }
        long minutes = Math.round(whole / (double) MINUTE);
        return minutes / MINUTE + " h" + (minutes % MINUTE == 0 ? "" : " " + minutes % MINUTE + " min");
    }

    /** Formats an estimated time, in minutes from two minutes on. */
    static String roughly(double seconds) {
        return time(seconds < 2 * MINUTE ? seconds : MINUTE * Math.round(seconds / MINUTE));
    }
}
