package dev.drydock.live.process;

import java.io.PrintWriter;
import java.io.StringWriter;

/**
 * What a process does with an exception that no code expected. It ends at once with status {@value #STATUS}, because
 * everything that it measured afterwards would be wrong, and the controller ends the run.
 */
public final class InternalErrors {
    /** Exit status of a process after an internal error. */
    public static final int STATUS = 70;

    /** Docker splits longer lines of output. */
    private static final int MAX_TEXT = 8_000;

    private InternalErrors() {}

    /** Reports an exception that was caught only to keep a thread alive, as if it had not been caught. */
    public static void report(Throwable thrown) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
    }

    /** Makes every uncaught or reported exception, on any thread, end this Java machine. */
    public static void endProcess(Events events) {
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> end(events, thrown));
    }

    /** Only the first error is emitted: later ones are usually its consequences. */
    private static synchronized void end(Events events, Throwable thrown) {
        try {
            StringWriter trace = new StringWriter();
            thrown.printStackTrace(new PrintWriter(trace));
            String text = summary(thrown) + "\n" + trace;
            System.err.println(summary(thrown));
            events.emitNow(LiveEvent.What.INTERNAL_ERROR, text.substring(0, Math.min(text.length(), MAX_TEXT)));
        } finally {
            Runtime.getRuntime().halt(STATUS);
        }
    }

    private static String summary(Throwable thrown) {
        StackTraceElement[] trace = thrown.getStackTrace();
        String cause = thrown.getMessage() == null && thrown.getCause() != null ? ": " + thrown.getCause() : "";
        return thrown + cause + (trace.length == 0 ? "" : " at " + trace[0]);
    }
}
