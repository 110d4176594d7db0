package dev.drydock.program.supervisor;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** Runs the threads of a program one at a time, in an order that depends only on what they do. */
final class Scheduler {
    /** After this many stops, a thread that never waits lets the others run. */
    private static final int STOPS_IN_A_ROW = 50;

    private final Tasks tasks;
    private final Clocks clocks;
    private final TimerFiles timers;
    private final Streams streams;
    private final Signals signals;
    private final Futexes futexes;
    private final Calls calls;
    private final Images images;
    private final CycleCounter cycles;

    /** The index of the thread that ran last. */
    private int last;

    /** Counts all that can end a wait: a thread has run, or bytes have gone into a pipe. */
    private long changes;

    /** Since when busy loops have run without input or output; {@link Wait#FOREVER} if none runs. */
    private long idleSince = Wait.FOREVER;

    Scheduler(
            Tasks tasks,
            Clocks clocks,
            TimerFiles timers,
            Streams streams,
            Signals signals,
            Futexes futexes,
            Calls calls,
            Images images,
            CycleCounter cycles) {
        this.tasks = tasks;
        this.clocks = clocks;
        this.timers = timers;
        this.streams = streams;
        this.signals = signals;
        this.futexes = futexes;
        this.calls = calls;
        this.images = images;
        this.cycles = cycles;
    }

    /** Runs threads until all wait, and returns the earliest deadline. */
    OptionalLong settle(boolean hasInput) {
        while (true) {
            streams.feed();
            changes += streams.moved ? 1 : 0;
            streams.moved = false;
            try {
                Task task = next();
                if (task != null) {
                    run(task);
                } else if (!streams.moved) {
                    return deadline(!hasInput && streams.output.isSilent() && streams.errors.isSilent());
                }
            } catch (Tasks.Gone gone) {
                changes++;
                futexes.threadEnded(gone.process);
            }
        }
    }

    private OptionalLong deadline(boolean idle) {
        long asked = timers.due();
        long slowed = Wait.FOREVER;
        for (Task task : tasks.all()) {
            if (task.busyLoop.isSlowedBy(task.waiting)) {
                slowed = Math.min(slowed, task.waiting.deadline);
            } else {
                asked = Math.min(asked, task.waiting.deadline);
            }
        }
        if (slowed == Wait.FOREVER) {
            idleSince = Wait.FOREVER;
            return asked == Wait.FOREVER ? OptionalLong.empty() : OptionalLong.of(asked);
        }
        idleSince = idle ? Math.min(idleSince, clocks.turn()) : clocks.turn();
        return OptionalLong.of(Math.min(asked, slowed + BusyLoop.slack(clocks.turn() - idleSince)));
    }

    /** Chooses the next thread that can go on, in a circle. Deadlines come last, so no timeout overtakes work. */
    private Task next() {
        List<Task> all = tasks.all();
        for (int i = 0; tasks.signalled && i < all.size(); i++) {
            Task task = all.get(i);
            Wait wait = task.waiting;
            if (wait != null
                    && wait.isInterruptible()
                    && ends(task, () -> wait.attempt() || signals.interrupt(task, wait))) {
                return task;
            }
        }
        tasks.signalled = false;
        for (int i = 1; i <= all.size(); i++) {
            Task task = all.get((last + i) % all.size());
            Wait wait = task.waiting;
            if (wait == null || (wait.failedAt != changes && ends(task, wait))) {
                return task;
            }
            wait.failedAt = changes;
        }
        Task first = firstToExpire();
        long deadline = first == null ? Wait.FOREVER : first.waiting.deadline;
        if (timers.due() <= Math.min(deadline, clocks.turn())) {
            timers.fire();
            streams.moved = true;
            return null;
        }
        if (deadline > clocks.turn()) {
            return null;
        }
        ends(first, () -> {
            first.waiting.expire();
            return true;
        });
        return first;
    }

    private static boolean ends(Task task, BooleanSupplier attempt) {
        try {
            return attempt.getAsBoolean();
        } catch (Memory.Fault fault) {
            task.answer(-Errno.EFAULT);
            return true;
        }
    }

    private Task firstToExpire() {
        List<Task> all = tasks.all();
        Task first = null;
        for (int i = 1; i <= all.size(); i++) {
            Task task = all.get((last + i) % all.size());
            if (task.waiting.deadline < (first == null ? Wait.FOREVER : first.waiting.deadline)) {
                first = task;
            }
        }
        return first;
    }

    private void run(Task task) {
        last = tasks.all().indexOf(task);
        task.waiting = null;
        streams.justFed = false;
        if (task.postponed) {
            task.postponed = false;
            calls.handle(task);
        }
        for (int stops = 0; task.waiting == null; stops++) {
            step(task, stops >= STOPS_IN_A_ROW);
        }
        changes++;
        if (task.waiting != null) {
            task.waiting.failedAt = task.waiting.hasBeenAttempted() ? changes : -1;
            // The call's own mask may let a signal through that has been pending for long.
            tasks.signalled |= task.waiting.mask() != 0;
        }
    }

    private void step(Task task, boolean overdue) {
        clocks.lend(task.process);
        Kernel.Report report = tasks.resume(task, false);
        if (report.event() == Ptrace.EVENT_EXEC) {
            futexes.forget(task.process);
            clocks.imageReplaced();
            images.prepare(task);
            return;
        }
        clocks.takeBack();
        if (report.event() == Ptrace.EVENT_SECCOMP && overdue) {
            // Before the call is looked at: one that was found ready must be made before another thread can change
            // that.
            task.postponed = true;
            task.await(Wait.delay(clocks.turn(), () -> {}));
        } else if (report.event() == Ptrace.EVENT_SECCOMP) {
            calls.handle(task);
        } else if (report.event() == 0 && !cycles.answers(task, report.signal())) {
            signals.pass(task, report.signal());
        }
    }
}
