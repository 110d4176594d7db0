package dev.drydock.record;

import java.util.function.UnaryOperator;

/**
 * A condition of the scenario and whether it held.
 *
 * @param text the condition as written in the scenario, such as {@code p99(write) < 400ms}
 * @param detail a sentence with the measured result
 * @param grounds the bound, and what decided it; null for a check
 */
public record Expectation(String text, Verdict.Status status, String detail, Grounds grounds) {
    /** Creates a result without grounds. */
    public Expectation(String text, Verdict.Status status, String detail) {
        this(text, status, detail, null);
    }

    /** Returns the result of a condition that is the name of this verdict. */
    public static Expectation of(Verdict verdict) {
        return new Expectation(verdict.name(), verdict.status(), verdict.detail());
    }

    /** Returns the result of a bound that is the name of this verdict. */
    public static Expectation of(Verdict verdict, Grounds grounds) {
        return new Expectation(verdict.name(), verdict.status(), verdict.detail(), grounds);
    }

    /** Returns this result in other words. */
    Expectation reworded(UnaryOperator<String> words) {
        return new Expectation(text, status, words.apply(detail), grounds);
    }
}
