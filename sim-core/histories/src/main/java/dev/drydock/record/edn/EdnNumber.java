package dev.drydock.record.edn;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts numbers in any of Clojure's notations to one canonical form. */
final class EdnNumber {
    private static final Pattern INTEGER = Pattern.compile("[0-9]+N?");
    private static final Pattern OCTAL = Pattern.compile("0[0-7]+N?");
    private static final Pattern HEXADECIMAL = Pattern.compile("0[xX][0-9A-Fa-f]+N?");
    private static final Pattern OTHER_RADIX = Pattern.compile("([1-9][0-9]?)[rR]([0-9A-Za-z]+)");
    private static final Pattern RATIO = Pattern.compile("([0-9]+)/([0-9]+)");
    private static final Pattern DECIMAL = Pattern.compile("[0-9]+(\\.[0-9]*)?([eE][+-]?[0-9]+)?M?");
    private static final int LONGEST_NUMBER = 1000;
    private static final int DECIMAL_RADIX = 10;

    private EdnNumber() {}

    /** Returns true if a word can only be a number. */
    static boolean beginsLikeOne(String word) {
        char first = word.charAt(0);
        boolean signed = (first == '-' || first == '+') && word.length() > 1;
        return isDigit(first) || (signed && isDigit(word.charAt(1)));
    }

    /** Returns the canonical form of a number; null if the word is not a number. */
    static String canonical(String word) {
        if (isPlain(word)) {
            return word;
        }
        // The values of Drydock's own histories have colons, and need no patterns.
        return word.length() > LONGEST_NUMBER || word.indexOf(':') >= 0 ? null : number(word);
    }

    /** Returns true for digits without a sign or leading zero, which is the most frequent case. */
    static boolean isPlain(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (!isDigit(word.charAt(i))) {
                return false;
            }
        }
        return word.charAt(0) != '0' || word.length() == 1;
    }

    /** Returns the value of up to nine digits without a leading zero; -1 for any other text. */
    static int small(String word) {
        int length = word.length();
        int number = length == 0 || length > 9 ? -1 : 0;
        for (int i = 0; i < length && number >= 0; i++) {
            char c = word.charAt(i);
            number = isDigit(c) && (i == 0 || number > 0) ? 10 * number + (c - '0') : -1;
        }
        return number;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static String number(String token) {
        boolean negative = token.charAt(0) == '-';
        String digits = negative || token.charAt(0) == '+' ? token.substring(1) : token;
        BigInteger integer = integer(digits);
        if (integer != null) {
            return (negative ? integer.negate() : integer).toString();
        }
        Matcher ratio = RATIO.matcher(digits);
        if (ratio.matches()) {
            return ratio(new BigInteger(ratio.group(1)), new BigInteger(ratio.group(2)), negative);
        }
        return DECIMAL.matcher(digits).matches() ? decimal(negative ? "-" + digits : digits) : null;
    }

    /** Parses an unsigned integer in any of Clojure's notations; null if it is not one. */
    private static BigInteger integer(String digits) {
        String bare = digits.endsWith("N") ? digits.substring(0, digits.length() - 1) : digits;
        if (OCTAL.matcher(digits).matches()) {
            return new BigInteger(bare, 8);
        }
        if (INTEGER.matcher(digits).matches()) {
            return new BigInteger(bare, DECIMAL_RADIX);
        }
        if (HEXADECIMAL.matcher(digits).matches()) {
            return new BigInteger(bare.substring(2), 16);
        }
        Matcher other = OTHER_RADIX.matcher(digits);
        try {
            return other.matches() ? new BigInteger(other.group(2), Integer.parseInt(other.group(1))) : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static String ratio(BigInteger above, BigInteger below, boolean negative) {
        if (below.signum() == 0) {
            return null;
        }
        BigInteger common = above.gcd(below);
        BigInteger reduced = above.divide(common);
        String text = (negative ? reduced.negate() : reduced).toString();
        return below.equals(common) ? text : text + "/" + below.divide(common);
    }

    private static String decimal(String digits) {
        if (digits.endsWith("M")) {
            BigDecimal exact = new BigDecimal(digits.substring(0, digits.length() - 1));
            return exact.stripTrailingZeros() + "M";
        }
        // Adding zero turns -0.0 into 0.0, which it equals.
        return Double.toString(Double.parseDouble(digits) + 0.0);
    }
}
