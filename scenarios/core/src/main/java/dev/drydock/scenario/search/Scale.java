package dev.drydock.scenario.search;

import dev.drydock.record.Amount;
import dev.drydock.record.SearchRecord;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The values that a key can take, as decimal numbers of one unit. It prefers those with few digits.
 *
 * @param unit such as {@code ms} or {@code /s}; empty for plain numbers
 * @param whole true if there are no fractions
 */
record Scale(String unit, boolean whole) {
    /** Values are halved on a logarithmic scale if they are further apart than this factor. */
    private static final double WIDE = 4;

    private static final MathContext HALVED = new MathContext(3);
    private static final MathContext EXACT = new MathContext(12);

    /** Returns the unit of a value that {@link Amount} can parse. */
    static String unitOf(String text) {
        return text.replaceFirst(".*[\\d.]", "").strip();
    }

    /** Returns the size of the unit in that of {@link Amount}. */
    double size() {
        return Amount.parse("1" + unit).orElseThrow().value();
    }

    BigDecimal number(Amount amount) {
        return BigDecimal.valueOf(amount.value() / size()).round(EXACT);
    }

    String text(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString() + unit;
    }

    SearchRecord.Value value(BigDecimal number) {
        return new SearchRecord.Value(
                text(number), Amount.parse(text(number)).orElseThrow().value());
    }

    BigDecimal half(BigDecimal number) {
        BigDecimal half = number.divide(BigDecimal.TWO);
        return whole ? half.setScale(0, RoundingMode.FLOOR) : half.round(HALVED);
    }

    /** Returns a round value near the middle of two others; empty if there is none between them. */
    Optional<BigDecimal> between(BigDecimal one, BigDecimal other) {
        double low = one.min(other).doubleValue();
        double high = one.max(other).doubleValue();
        boolean wide = low > 0 && high > WIDE * low;
        double middle = wide ? Math.sqrt(low * high) : (low + high) / 2;
        BigDecimal round = near(whole ? Math.floor(middle) : middle, wide ? middle / 5 : (high - low) / 8);
        return Optional.of(round).filter(found -> found.doubleValue() > low && found.doubleValue() < high);
    }

    /** Returns the number with the fewest digits that is at most the tolerance away. */
    static BigDecimal near(double number, double tolerance) {
        BigDecimal exact = BigDecimal.valueOf(number);
        for (int digits = 1; digits < exact.precision(); digits++) {
            BigDecimal round = exact.round(new MathContext(digits));
            if (Math.abs(round.doubleValue() - number) <= tolerance) {
                return round;
            }
        }
        return exact;
    }
}
