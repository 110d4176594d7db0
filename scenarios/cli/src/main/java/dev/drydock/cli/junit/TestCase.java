package dev.drydock.cli.junit;

/**
 * One result of a command.
 *
 * @param message one line; empty for a test that passed
 * @param text all that is known, for readers who see nothing else; may have several lines
 * @param file that the result is about, to which a CI system can link; empty for none
 */
public record TestCase(String name, Outcome outcome, String message, String text, String file) {
    public TestCase(String name, Outcome outcome, String message, String text) {
        this(name, outcome, message, text, "");
    }

    /** Returns the same result about a file. */
    public TestCase in(String other) {
        return new TestCase(name, outcome, message, text, other);
    }

    /** What became of a test. */
    public enum Outcome {
        PASSED,
        /** Something that was checked is wrong. */
        FAILED,
        /** The check itself could not be made. */
        ERROR,
        /** Undecided, not applicable, or only advice; does not fail a build. */
        SKIPPED
    }

    public static TestCase passed(String name) {
        return new TestCase(name, Outcome.PASSED, "", "");
    }

    public static TestCase failed(String name, String message, String text) {
        return new TestCase(name, Outcome.FAILED, message, text);
    }

    public static TestCase error(String name, String message, String text) {
        return new TestCase(name, Outcome.ERROR, message, text);
    }

    public static TestCase skipped(String name, String message) {
        return new TestCase(name, Outcome.SKIPPED, message, message);
    }
}
