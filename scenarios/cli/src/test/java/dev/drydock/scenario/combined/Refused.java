package dev.drydock.scenario.combined;

/** A generated scenario is invalid. */
public final class Refused extends Exception {

    private static final long serialVersionUID = 1;

    public Refused(String message, Throwable cause) {
        super(message, cause);
    }
}
