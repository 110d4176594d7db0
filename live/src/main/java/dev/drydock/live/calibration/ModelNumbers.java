package dev.drydock.live.calibration;

import dev.drydock.protocol.text.TimeText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Formats durations and numbers as in scenario files, with four significant digits. */
final class ModelNumbers {
    private static final MathContext DIGITS = new MathContext(4);

    private ModelNumbers() {}

    /** Formats a duration, such as {@code 1.234ms}. */
    static String text(double nanos) {
        BigDecimal rounded = new BigDecimal(Math.max(0, nanos)).round(DIGITS);
        return TimeText.decimal(rounded.setScale(0, RoundingMode.HALF_UP), "s", "ms", "us", "ns");
    }

    /** Rounds a number, such as {@code 0.1234}. */
    static BigDecimal digits(double value) {
        return new BigDecimal(new BigDecimal(value).round(DIGITS).toPlainString()).stripTrailingZeros();
    }
}
