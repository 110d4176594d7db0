package dev.drydock.player.story;

import dev.drydock.check.schedule.RegressionJudge.Skip;
import java.util.List;
import java.util.Optional;

/**
 * The verdict of a regression script: one with a line {@code # regression: LAW}, whose commands once broke that law.
 *
 * @param law as the script names it; also {@code Progress}, or the simple name of an exception
 * @param reason sentences with the evidence; those of a failure begin with its line
 * @param line at which the script fails; 0 if it does not
 * @param commands number of those that make something happen; commands that set up the group do not count
 * @param skips those of them that were not possible
 * @param endSkipped true if the last of them, which once broke the law, is one of those
 */
public record Regression(
        String law,
        Outcome outcome,
        String reason,
        int line,
        int commands,
        List<Skip> skips,
        boolean endSkipped,
        Optional<Broken> broken) {
    /** The step, from 1, at which a law fails the script, and the beginning of the reason, which says only that. */
    public record Broken(int step, String brief) {}

    /** Whether the bug is gone. */
    public enum Outcome {
        PASSED("passed"),
        FAILED("failed"),
        NOT_CHECKED("not checked");

        private final String words;

        Outcome(String words) {
            this.words = words;
        }

        /** The outcome in small letters. */
        public String words() {
            return words;
        }

        /** The outcome as the first sentence of a verdict. */
        public String sentence() {
            return Character.toUpperCase(words.charAt(0)) + words.substring(1) + ".";
        }
    }

    /** Returns the verdict of a script that could not be played at all. */
    public static Regression notChecked(String law, String reason) {
        return new Regression(law, Outcome.NOT_CHECKED, reason, 0, 0, List.of(), false, Optional.empty());
    }

    /** Number of the commands that were not possible. */
    public int skipped() {
        return skips.size();
    }

    /** What a reader needs to know before the first step. */
    public String introduction() {
        return "This script is a regression test for " + law + ". "
                + switch (outcome) {
                    case PASSED -> "It passes: these steps no longer show the bug.";
                    case FAILED -> "It fails, and the next steps show how.";
                    case NOT_CHECKED -> "It cannot be checked; its last page says why.";
                };
    }

    /** The outcome and its reason. */
    public String text() {
        return outcome.sentence() + " " + reason;
    }

    /** Returns a page of text with one paragraph, as the player adds them to such a script. */
    public static Passage page(String paragraph) {
        Page page = new Page(List.of(paragraph), Optional.empty(), "", false);
        return new Passage(0, List.of(), List.of(page), Optional.empty(), "", List.of());
    }
}
