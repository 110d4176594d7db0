package dev.drydock.program.supervisor;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The timers of {@code timerfd_create(2)}. Each is really an {@code eventfd}, which is read and polled in the same way, and
 * to which the supervisor adds the expirations.
 *
 * <p>The supervisor keeps no copy of the descriptor, since a timer that the program has closed would then stay in its
 * {@code epoll} sets. It knows a timer by the id that Linux gives the {@code eventfd}.
 */
final class TimerFiles {
    private static final int ABSOLUTE = 1;
    private static final int CANCEL_ON_SET = 2;
    private static final int TIME_BYTES = 16;
    private static final Set<Integer> CLOCKS = Set.of(Clocks.REALTIME, Clocks.MONOTONIC, 7, 8, 9);

    private final Kernel kernel;
    private final Tasks tasks;
    private final Clocks clocks;
    private final Map<Integer, Timer> byId = new HashMap<>();

    /** In the order in which they were set. A closed one stays until it is due, however soon Linux reuses its id. */
    private final List<Timer> armed = new ArrayList<>();

    private static final class Timer {
        int clock;
        long expiry;
        long interval;

        /** When it is fired: after its expiry if that is very near, so that the shortest timers let time pass too. */
        long due;

        /** The descriptor through which it was set. */
        int number;
    }

    TimerFiles(Kernel kernel, Tasks tasks, Clocks clocks) {
        this.kernel = kernel;
        this.tasks = tasks;
        this.clocks = clocks;
    }

    void create(Task task) {
        Timer timer = new Timer();
        timer.clock = task.intArgument(0);
        int flags = task.intArgument(1);
        if (!CLOCKS.contains(timer.clock) || (flags & ~(Kernel.O_NONBLOCK | Kernel.O_CLOEXEC)) != 0) {
            task.answer(-Errno.EINVAL);
            return;
        }
        int number = (int) tasks.perform(task, Call.EVENTFD2.number, 0, flags);
        ProcFiles.eventId(task.tid, number).ifPresent(id -> byId.put(id, timer));
        task.answer(number);
    }

    /** Handles the creation of an ordinary {@code eventfd}, which may get the id of a closed timer. */
    void eventfd(Task task) {
        ProcFiles.eventId(task.tid, (int) tasks.finishCall(task)).ifPresent(byId::remove);
    }

    void gettime(Task task) {
        Timer timer = named(task);
        if (timer != null) {
            writeSetting(task, task.argument(1), timer);
            task.answer(0);
        }
    }

    void settime(Task task) {
        Timer timer = named(task);
        if (timer == null) {
            return;
        }
        int flags = task.intArgument(1);
        long interval = Clocks.readTime(task.memory(), task.argument(2), 1);
        long value = Clocks.readTime(task.memory(), task.argument(2) + TIME_BYTES, 1);
        if (interval < 0 || value < 0 || (flags & ~(ABSOLUTE | CANCEL_ON_SET)) != 0) {
            task.answer(-Errno.EINVAL);
            return;
        }
        if (task.argument(3) != 0) {
            writeSetting(task, task.argument(3), timer);
        }
        timer.number = task.intArgument(0);
        timer.interval = interval;
        try (Descriptor counter = new Descriptor(kernel, task, timer.number)) {
            counter.resetCounter();
        }
        armed.remove(timer);
        if (value != 0 && value != Wait.FOREVER) {
            arm(timer, clocks.now() + ((flags & ABSOLUTE) == 0 ? value : clocks.until(timer.clock, value)));
        }
        task.answer(0);
    }

    /** Returns the timer of a call; null if there is none, which the kernel then reports. */
    private Timer named(Task task) {
        return at(task, task.intArgument(0));
    }

    private Timer at(Task task, int number) {
        return ProcFiles.eventId(task.tid, number).map(byId::get).orElse(null);
    }

    private void writeSetting(Task task, long address, Timer timer) {
        long left = armed.contains(timer) ? Math.max(1, timer.expiry - clocks.now()) : 0;
        Clocks.writeTime(task.memory(), address, timer.interval, 1);
        Clocks.writeTime(task.memory(), address + TIME_BYTES, left, 1);
    }

    private void arm(Timer timer, long expiry) {
        timer.expiry = expiry;
        timer.due = expiry <= clocks.now() ? clocks.turn() : Math.max(expiry, clocks.now() + BusyLoop.SHORT_NANOS);
        armed.add(timer);
    }

    /** Returns when the next timer must be fired, or {@link Wait#FOREVER}. */
    long due() {
        long first = Wait.FOREVER;
        for (int i = 0; i < armed.size(); i++) {
            first = Math.min(first, armed.get(i).due);
        }
        return first;
    }

    /** Fires the timer that is {@link #due}. */
    void fire() {
        long due = due();
        Timer timer = armed.stream().filter(each -> each.due == due).findFirst().orElseThrow();
        armed.remove(timer);
        boolean repeats = timer.interval != 0 && timer.interval != Wait.FOREVER;
        long count = repeats ? 1 + (clocks.now() - timer.expiry) / timer.interval : 1;
        if (add(timer, count) && repeats) {
            arm(timer, timer.expiry + count * timer.interval);
        }
    }

    /** Adds expirations through any descriptor that the timer has after {@code dup} or {@code fork}; false if it has none. */
    private boolean add(Timer timer, long count) {
        List<Task> processes = tasks.all().stream()
                .filter(task -> task.tid == task.process.pid)
                .toList();
        return processes.stream().anyMatch(task -> addAt(task, timer.number, timer, count))
                || processes.stream()
                        .anyMatch(task ->
                                ProcFiles.descriptors(task.tid).anyMatch(number -> addAt(task, number, timer, count)));
    }

    private boolean addAt(Task task, int number, Timer timer, long count) {
        if (at(task, number) != timer) {
            return false;
        }
        try (Descriptor counter = new Descriptor(kernel, task, number)) {
            counter.writePage(Memory.buffer(Long.BYTES).putLong(count).array(), 0);
        }
        return true;
    }
}
