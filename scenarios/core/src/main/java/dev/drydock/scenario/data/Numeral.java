package dev.drydock.scenario.data;

import java.math.BigDecimal;
import java.util.Optional;

/** A number at the start of a cell, in the notation of any country. */
final class Numeral {
    private static final int LONGEST = 60;

    private final String text;
    private final int mantissa;
    private final int end;
    /** The last sign that may be a decimal sign, and the number of each sign. */
    private DecimalSign last = DecimalSign.POINT;

    private int points;
    private int commas;
    private int digitsBefore;
    private int digitsAfter;
    private boolean grouped;
    private boolean broken;

    private Numeral(String text) {
        this.text = text;
        int at = !text.isEmpty() && "+-".indexOf(text.charAt(0)) >= 0 ? 1 : 0;
        int run = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (isDigit(c)) {
                run++;
            } else if (c == '.' || c == ',') {
                mark(c == '.' ? DecimalSign.POINT : DecimalSign.COMMA, run);
                run = 0;
            } else if (run > 0 && run <= 3 && (c == ' ' || c == '\'' || c == '_') && hasGroup(at + 1)) {
                grouped = true;
                run = 0;
            } else {
                break;
            }
            at++;
        }
        if (points + commas == 0) {
            digitsBefore = run;
        }
        digitsAfter = run;
        mantissa = at;
        end = digitsBefore + digitsAfter > 0 ? exponent(at) : 0;
    }

    private void mark(DecimalSign sign, int run) {
        if (points + commas == 0) {
            digitsBefore = run;
        } else {
            // Digits between two signs are a group of thousands; in India, of hundreds.
            broken |= digitsBefore > 3 || (run != 3 && run != 2) || (run == 2 && last == DecimalSign.POINT);
        }
        points += sign == DecimalSign.POINT ? 1 : 0;
        commas += sign == DecimalSign.COMMA ? 1 : 0;
        last = sign;
    }

    private boolean hasGroup(int from) {
        int i = from;
        while (i < text.length() && isDigit(text.charAt(i))) {
            i++;
        }
        return i - from == 3;
    }

    private int exponent(int from) {
        if (from >= text.length() || "eE".indexOf(text.charAt(from)) < 0) {
            return from;
        }
        int i = from + 1;
        if (i < text.length() && "+-".indexOf(text.charAt(i)) >= 0) {
            i++;
        }
        int digits = i;
        while (i < text.length() && isDigit(text.charAt(i))) {
            i++;
        }
        return i > digits ? i : from;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Finds the number at the start of a cell; empty if it starts with something else. */
    static Optional<Numeral> of(String text) {
        Numeral numeral = new Numeral(text);
        return numeral.end > 0 ? Optional.of(numeral) : Optional.empty();
    }

    /** The text after the number: its unit. */
    String rest() {
        return text.substring(end).strip();
    }

    /** True if it consists of digits only. */
    boolean isWhole() {
        return points + commas == 0 && end == mantissa && !grouped;
    }

    /** True if none of its signs can be a decimal sign, as in an address or a version: 127.0.0.1. */
    boolean isNone() {
        boolean oneSign = points == 0 || commas == 0;
        return broken || (points > 1 && commas > 1) || (points + commas > 1 && oneSign && digitsAfter != 3);
    }

    /** The decimal sign; empty if there is none, or if it may be a thousands separator. */
    Optional<DecimalSign> sign() {
        if (points + commas == 0 || isAmbiguous()) {
            return Optional.empty();
        }
        boolean thousands = points + commas > 1 && (points == 0 || commas == 0);
        return Optional.of(thousands ? last.other() : last);
    }

    /** True if its only sign may be a decimal sign or a thousands separator: 1.285. */
    boolean isAmbiguous() {
        boolean zero = digitsBefore > 0 && text.charAt(isDigit(text.charAt(0)) ? 0 : 1) == '0';
        return points + commas == 1 && digitsAfter == 3 && digitsBefore >= 1 && digitsBefore <= 3 && !zero && !grouped;
    }

    /** The ambiguous sign, read as a decimal sign. */
    DecimalSign mark() {
        return last;
    }

    /**
     * Returns the number.
     *
     * @throws IllegalArgumentException if it has another decimal sign
     */
    BigDecimal value(DecimalSign sign) {
        if (end > LONGEST) {
            throw new DataFault("a number must have at most " + LONGEST + " digits");
        }
        StringBuilder plain = new StringBuilder(end);
        char group = sign.other().character();
        boolean fraction = false;
        for (int i = 0; i < end; i++) {
            char c = text.charAt(i);
            if (c == sign.character()) {
                plain.append('.');
                fraction = true;
            } else if (c == group) {
                if (!hasGroup(i + 1) || fraction) {
                    throw new DataFault(
                            Cells.shown(text) + " does not have " + sign.called()
                                    + ", but other values of the file do: use the same decimal sign everywhere",
                            "all numbers must have the same decimal sign");
                }
            } else if (c != ' ' && c != '\'' && c != '_') {
                plain.append(c);
            }
        }
        try {
            BigDecimal value = new BigDecimal(plain.toString());
            if (Math.abs((long) value.scale()) < 400) {
                return value;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new DataFault("expected a number, found " + Cells.shown(text), "a number must look like 1234.5");
    }
}
