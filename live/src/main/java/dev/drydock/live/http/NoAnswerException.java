package dev.drydock.live.http;

/**
 * A loop did not run a task in time: it is closed or overloaded, or the process was paused. This is not an internal
 * error.
 */
public final class NoAnswerException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public NoAnswerException(String message, Throwable cause) {
        super(message, cause);
    }
}
