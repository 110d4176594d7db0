package dev.drydock.protocol.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the line of a protocol or a law at which an exception was thrown: the first call outside the JDK and Drydock's
 * kernel, in code that the kernel has called. There is none in the browser, which has no stack traces.
 */
public final class ThrowSite {
    private static final int MOST_CAUSES = 20;

    /** From this depth on, a stack that has overflowed holds only the calls that repeat. */
    private static final int REPEATING = 200;

    private static final List<String> JDK = List.of("java.", "javax.", "jdk.", "sun.", "com.sun.");
    private static final String DRYDOCK = "dev.drydock.";
    private static final List<String> PROTOCOLS =
            List.of(DRYDOCK + "raft.", DRYDOCK + "paxos.", DRYDOCK + "scenario.example.");

    /** The parts of the kernel that call protocols and laws. */
    private static final List<String> CALLERS = List.of(
            DRYDOCK + "check.", DRYDOCK + "engine.", DRYDOCK + "sim.", DRYDOCK + "player.", DRYDOCK + "course.");

    private ThrowSite() {}

    /** Returns the message of an exception and its place, as in {@code no leader, at my.Raft.step(Raft.java:12)}. */
    public static String message(Throwable thrown) {
        String message = thrown.getMessage();
        if (message == null) {
            message = thrown.getCause() == null ? "it has no message" : "caused by " + thrown.getCause();
        }
        String place = suffix(thrown);
        return (message.endsWith(".") && !place.isEmpty() ? message.substring(0, message.length() - 1) : message)
                + place;
    }

    /** Returns the simple name of an exception, a colon, and its {@link #message}. */
    public static String describe(Throwable thrown) {
        String name = thrown.getClass().getSimpleName();
        return (name.isEmpty() ? thrown.getClass().getName() : name) + ": " + message(thrown);
    }

    /** Returns {@code ", at "} and the place of an exception; empty if that is not known. */
    public static String suffix(Throwable thrown) {
        return of(thrown).map(place -> ", at " + place).orElse("");
    }

    /**
     * Returns the place of an exception, or of its first cause that has one. If that is in another package than the
     * protocol, such as a library's, the line of the protocol that led there follows.
     */
    public static Optional<String> of(Throwable thrown) {
        Optional<String> place = Optional.empty();
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < MOST_CAUSES; depth++) {
            StackTraceElement[] trace = cause.getStackTrace();
            Optional<String> deeper =
                    cause instanceof StackOverflowError && trace.length > REPEATING ? inLoop(trace) : in(trace);
            place = deeper.isPresent() ? deeper : place;
            cause = cause.getCause();
        }
        return place;
    }

    private static Optional<String> in(StackTraceElement[] trace) {
        List<StackTraceElement> own = new ArrayList<>();
        int ended = trace.length - stillRunning(trace);
        for (int depth = 0; depth < trace.length; depth++) {
            StackTraceElement frame = trace[depth];
            if (depth < ended && isOwn(frame)) {
                own.add(frame);
            } else if (!own.isEmpty() && isIn(frame, CALLERS)) {
                return Optional.of(text(own));
            }
        }
        // The kernel has thrown it, and what is left is the test or the command that called the kernel.
        return Optional.empty();
    }

    /** Returns how many of the outermost calls the exception has not ended, such as those of a test framework. */
    private static int stillRunning(StackTraceElement[] trace) {
        StackTraceElement[] now = new Throwable().getStackTrace();
        int same = 0;
        while (same < Math.min(trace.length, now.length)
                && trace[trace.length - 1 - same].equals(now[now.length - 1 - same])) {
            same++;
        }
        return same;
    }

    /** Where a stack overflows is chance, so this takes the same one of the repeating calls each time. */
    private static Optional<String> inLoop(StackTraceElement[] trace) {
        String first = null;
        for (int depth = REPEATING; depth < trace.length; depth++) {
            if (isOwn(trace[depth]) && (first == null || text(trace[depth]).compareTo(first) < 0)) {
                first = text(trace[depth]);
            }
        }
        return Optional.ofNullable(first);
    }

    /** @param own the calls from the one that threw to the one that the kernel made */
    private static String text(List<StackTraceElement> own) {
        String entry = own.getLast().getClassName();
        String home = entry.substring(0, entry.lastIndexOf('.') + 1);
        int inner = 0;
        while (!own.get(inner).getClassName().startsWith(home)) {
            inner++;
        }
        return text(own.getFirst()) + (inner == 0 ? "" : ", called from " + text(own.get(inner)));
    }

    private static String text(StackTraceElement frame) {
        String file = frame.getFileName() == null ? "Unknown Source" : frame.getFileName();
        return frame.getClassName() + "." + frame.getMethodName() + "(" + file
                + (frame.getLineNumber() > 0 ? ":" + frame.getLineNumber() : "") + ")";
    }

    /** Methods that were added to a rewritten class have no line. */
    private static boolean isOwn(StackTraceElement frame) {
        return frame.getClassName().startsWith(DRYDOCK)
                ? isIn(frame, PROTOCOLS)
                : !isIn(frame, JDK) && !frame.getMethodName().startsWith("drydock$");
    }

    private static boolean isIn(StackTraceElement frame, List<String> packages) {
        return packages.stream().anyMatch(frame.getClassName()::startsWith);
    }

    /** Returns true if a failure has the name of an exception's class. Scripts and stored runs keep only that name. */
    public static boolean namesException(String failure) {
        return failure.matches("\\S*(Exception|Error)");
    }
}
