package dev.drydock.protocol;

/**
 * An option, a file or a value given by the user is invalid. The message is one sentence for the user that says what
 * must be true. Any other uncaught {@link IllegalArgumentException} is a bug in the program.
 */
public class InputException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public InputException(String sentence) {
        super(sentence);
    }

    public InputException(String sentence, Throwable cause) {
        super(sentence, cause);
    }
}
