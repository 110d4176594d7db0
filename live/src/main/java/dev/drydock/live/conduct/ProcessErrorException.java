package dev.drydock.live.conduct;

/** A process of a live run had an internal error. The message is one line; the cause has all that is known. */
public final class ProcessErrorException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String process;

    /** Output of another process, which has no stack trace in this one. */
    private static final class Output extends Exception {
        private static final long serialVersionUID = 1;

        Output(String text) {
            super(text, null, false, false);
        }
    }

    /**
     * @param text a line that names the error, then any details
     */
    ProcessErrorException(String process, String text) {
        super(text.lines().findFirst().orElse(""), new Output(text));
        this.process = process;
    }

    /** Returns the name of the process. */
    public String process() {
        return process;
    }
}
