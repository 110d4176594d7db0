package dev.drydock.stats;

import java.math.BigDecimal;
import java.math.MathContext;

/** Rounds to significant digits, in a browser as on the JVM. */
public final class Digits {
    private Digits() {}

    /** Like {@link BigDecimal#round}, whose version for browsers keeps a digit too many of numbers such as 1.008. */
    public static BigDecimal rounded(BigDecimal value, MathContext digits) {
        int surplus = value.unscaledValue().abs().toString().length() - digits.getPrecision();
        return surplus <= 0 ? value : value.setScale(value.scale() - surplus, digits.getRoundingMode());
    }
}
