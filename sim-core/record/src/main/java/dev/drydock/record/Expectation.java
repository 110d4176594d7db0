package dev.drydock.record;

import java.util.function.UnaryOperator;

/**
 * A condition of the scenario and whether it held. It is evaluated for the mean over the trials; the detail says if the
 * confidence interval extends across the bound.
 *
 * @param text the condition as written in the scenario, such as {@code p99(write) < 400ms}
 * @param detail a sentence with the measured result
 */
public record Expectation(String text, Verdict.Status status, String detail) {
    /** Returns the result of a condition that is the name of this verdict. */
    public static Expectation of(Verdict verdict) {
        return new Expectation(verdict.name(), verdict.status(), verdict.detail());
    }

    /** Returns this result in other words. */
    Expectation reworded(UnaryOperator<String> words) {
        return new Expectation(text, status, words.apply(detail));
    }
}
