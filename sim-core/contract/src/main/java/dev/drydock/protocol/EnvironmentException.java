package dev.drydock.protocol;

/**
 * Something outside the program, such as a disk, memory or Docker, is missing, full or not working. The message is one
 * sentence for the user that says how to fix it.
 */
public class EnvironmentException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public EnvironmentException(String sentence) {
        super(sentence);
    }

    public EnvironmentException(String sentence, Throwable cause) {
        super(sentence, cause);
    }
}
