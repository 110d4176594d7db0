package dev.drydock.course.grade.examine;

import dev.drydock.check.explore.Watchdog;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.submission.StudentClasses;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.report.wording.RunOutcome;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs one check, and turns all that a student's code can do wrong beside breaking a law into an outcome with its line. */
final class Guard {
    /** The watchdog calls about 20 times a second. */
    private static final int TICKS_IN_A_SAMPLE = 5;
    /** Samples that find the student's code waiting. Correct code is never found so, however busy the machine is. */
    private static final int MOST_WAITS = 20;

    private static final int RESERVE = 2 << 20;
    private static final int MOST_CAUSES = 20;

    /** Shorter than usual, since one loop can end every check. {@link #awaitWork} makes it processor time. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final long TICK_NANOS = 50_000_000;
    /** A thread that blocks in a system call seems runnable, and gets no processor time either. */
    private static final int MOST_PAUSES = 200;

    private final Watchdog watchdog = new Watchdog(PATIENCE);

    /** Java asks the thread that creates another for its value, so a thread is refused before it can run. */
    @SuppressWarnings("ThreadLocalUsage") // Each check has its own.
    private final InheritableThreadLocal<Boolean> noThreads = new InheritableThreadLocal<>() {
        @Override
        protected Boolean childValue(Boolean value) {
            Optional<String> place = StudentClasses.place(new Throwable().getStackTrace());
            if (place.isPresent()) {
                newThread = place;
                throw new IllegalStateException("a step must not start a thread");
            }
            return value;
        }
    };

    private volatile Optional<String> newThread = Optional.empty();

    /** Is given up when the heap is full, so that the outcome can still be reported. */
    @SuppressWarnings("UnusedVariable")
    private byte[] reserve = new byte[RESERVE];

    /** The thread of the latest step. */
    private volatile Thread stepper;

    private volatile boolean stepped;
    private long workAtTick;
    private int ticks;
    private int waits;
    private boolean damage;

    /** Reports that a step begins. */
    void alive() {
        if (!stepped) {
            stepper = Thread.currentThread();
            stepped = true;
        }
        watchdog.alive();
    }

    /** Returns true if a thread may still run, or the heap was full. */
    boolean hasLeftDamage() {
        return damage;
    }

    Outcome run(Supplier<Outcome> check) {
        Outcome outcome;
        try {
            outcome = watchdog.run(
                    () -> {
                        noThreads.set(true);
                        alive();
                        return check.get();
                    },
                    () -> {
                        awaitWork();
                        lookForWaits();
                    });
            // Left by a thread that inherits nothing, or by a step that the contract's own watchdog has given up.
            Optional<String> running = inStudentsCode(thread -> true);
            damage = running.isPresent();
            if (damage && outcome.isPassed()) {
                newThread = running;
            }
        } catch (RuntimeException | Error thrown) {
            reserve = null;
            outcome = of(thrown);
        }
        return newThread
                .map(place -> Outcome.failed("A step must not use threads, but one does at " + place
                        + ". Do all work within the step, and set a protocol timer for later work."))
                .orElse(outcome);
    }

    /** Holds up the watchdog until the current step has had the processor for a tick, so a busy machine is no loop. */
    private void awaitWork() {
        Thread thread = stepper;
        if (thread == null) {
            return;
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        for (int pauses = 0;
                !stepped
                        && pauses < MOST_PAUSES
                        && thread.getState() == Thread.State.RUNNABLE
                        && threads.getThreadCpuTime(thread.threadId()) - workAtTick < TICK_NANOS;
                pauses++) {
            LockSupport.parkNanos(TICK_NANOS / 10);
        }
        workAtTick = threads.getThreadCpuTime(thread.threadId());
        stepped = false;
    }

    /** Sleeping takes no processor time, so no other limit would end a check whose every step sleeps a little. */
    private void lookForWaits() {
        if (++ticks % TICKS_IN_A_SAMPLE == 0) {
            Optional<String> place = inStudentsCode(thread ->
                    thread.getState() == Thread.State.TIMED_WAITING || thread.getState() == Thread.State.WAITING);
            if (place.isPresent() && ++waits >= MOST_WAITS) {
                throw new Waiting(place.get());
            }
        }
    }

    private static Optional<String> inStudentsCode(Predicate<Thread> which) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> which.test(thread.getKey()))
                .map(Map.Entry::getValue)
                .flatMap(frames -> StudentClasses.place(frames).stream())
                .findFirst();
    }

    /** Returns an exception and its causes, the first to be thrown last. */
    static List<Throwable> causes(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .toList();
    }

    private Outcome of(Throwable thrown) {
        List<Throwable> causes = causes(thrown);
        Throwable first = causes.getLast();
        Optional<String> place = causes.reversed().stream()
                .flatMap(cause -> StudentClasses.place(cause.getStackTrace()).stream())
                .findFirst();
        String at = place.map(line -> ", at " + line).orElse("");
        if (thrown instanceof Watchdog.EndlessStep || thrown instanceof Waiting) {
            damage = true;
            return Outcome.failed(
                    sentence(thrown) + "\nThis fails every check that reaches that line, whatever its rule."
                            + " There is no script, because the step was stopped from outside.");
        } else if (causes.stream().anyMatch(OutOfMemoryError.class::isInstance)) {
            damage = true;
            return Outcome.failed("Your code ran out of memory" + at
                    + ". Look for a list or a map that grows without bound, including in static fields.");
        } else if (place.isPresent()) {
            return Outcome.failed(first.getClass().getSimpleName()
                    + (first.getMessage() == null ? "" : ": " + first.getMessage()) + at + ".");
        }
        return causes.stream()
                .filter(cause -> cause instanceof InputException || cause instanceof EnvironmentException)
                .findFirst()
                .map(cause -> cause instanceof Bench.Misfit
                        ? Outcome.misfit(sentence(cause))
                        : Outcome.notChecked(sentence(cause)))
                .orElseGet(() -> Outcome.notChecked("The check ended with " + Scripts.sentence(first.toString())));
    }

    /** The name of a file keeps its spelling. */
    static String sentence(Throwable thrown) {
        String words = Scripts.sentence(String.valueOf(thrown.getMessage()));
        return words.matches("(?s)\\S*\\.\\w.*") ? words : RunOutcome.capital(words);
    }

    private static final class Waiting extends RuntimeException {
        private static final long serialVersionUID = 1;

        Waiting(String place) {
            super("a step must not sleep or wait, but one does at " + place + "; set a protocol timer instead");
        }
    }
}
