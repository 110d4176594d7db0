package dev.drydock.program.supervisor;

import dev.drydock.program.child.Turn;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The threads of a program, which it keeps up with the kernel's reports. At most one of them is not stopped. */
final class Tasks {
    private final Kernel kernel;
    private final Ptrace ptrace;
    private final Ids ids;
    private final List<Task> all = new ArrayList<>();

    /** New threads that reported before the thread that started them. */
    private final Set<Integer> early = new HashSet<>();

    private final Watch watch;

    /** True if a stopped thread may have a signal pending. */
    boolean signalled;

    /** The thread died while the supervisor was running it. */
    static final class Gone extends RuntimeException {
        private static final long serialVersionUID = 1;

        final transient TracedProcess process;

        Gone(TracedProcess process) {
            super("a traced thread has died", null, false, false);
            this.process = process;
        }
    }

    Tasks(Kernel kernel, Ptrace ptrace, Ids ids, Watch watch) {
        this.kernel = kernel;
        this.ptrace = ptrace;
        this.ids = ids;
        this.watch = watch;
    }

    /** Returns the living threads, oldest first. */
    List<Task> all() {
        return all;
    }

    Stream<Task> of(TracedProcess process) {
        return all.stream().filter(task -> task.process == process);
    }

    /** Adds a process and returns its thread. */
    Task addProcess(int pid, TracedProcess parent) {
        int id = ids.add(pid);
        Task task = new Task(pid, id, new TracedProcess(kernel, pid, id, parent), 0);
        all.add(task);
        return task;
    }

    /** Adds the thread or process that a thread has just reported, once that has stopped too. */
    Task addStartedBy(Task parent, boolean thread) {
        int tid = ptrace.eventMessage(parent.tid);
        while (!early.contains(tid)) {
            note(next());
        }
        Task task = thread ? addThread(tid, parent.process) : addProcess(tid, parent.process);
        early.remove(tid);
        return task;
    }

    private Task addThread(int tid, TracedProcess process) {
        Task task = new Task(tid, ids.add(tid), process, ++process.threadsStarted);
        all.add(task);
        return task;
    }

    /**
     * Lets a thread run until it stops again.
     *
     * @throws Gone if it dies; unless it ended alone, its whole process is gone by then
     */
    Kernel.Report resume(Task task, boolean stopAtCalls) {
        watch.running(task);
        Ptrace.resume(task.tid, task.signal, stopAtCalls);
        task.signal = 0;
        return awaitStop(task);
    }

    Kernel.Report awaitStop(Task task) {
        while (true) {
            Kernel.Report report = next();
            if (report.event() == Ptrace.EVENT_EXEC) {
                replaceProcessBy(task);
            }
            if (report.tid() == task.tid && !report.isDeath()) {
                return report;
            }
            note(report);
            if (report.tid() == task.tid) {
                if (!task.exiting) {
                    awaitEnd(task.process);
                }
                throw new Gone(task.process);
            }
        }
    }

    /**
     * At the entry of a call, makes another in its place, and returns the result. The caller must then answer the
     * thread, which restores its registers.
     */
    long perform(Task task, long number, long... arguments) {
        task.replace(number, arguments);
        return finishCall(task);
    }

    /** Lets the kernel finish the call that a thread is in, and returns the result. */
    long finishCall(Task task) {
        resume(task, true);
        return task.result();
    }

    /** At the exit of a call, makes another one with the {@code syscall} instruction at an address. */
    long inject(Task task, long instruction, long number, long... arguments) {
        task.jumpToCall(instruction, number, arguments);
        int postponed = 0;
        for (int callStops = 0; callStops < 2; ) {
            Kernel.Report report = resume(task, true);
            if (report.signal() == Ptrace.CALL_STOP) {
                callStops++;
            } else if (report.event() == 0) {
                postponed = report.signal();
            }
        }
        task.signal = postponed;
        return task.result();
    }

    /** Injects a call for new private memory, and returns its address or an error. */
    long injectMmap(Task task, long instruction, int length, int protection) {
        return inject(task, instruction, 9, 0, length, protection, 0x22, -1, 0);
    }

    /** Waits for the end of a process that is dying. */
    void awaitEnd(TracedProcess process) {
        while (!process.isGone()) {
            note(next());
        }
    }

    private Kernel.Report next() {
        Kernel.Report report = kernel.await().orElseThrow();
        try {
            watch.check();
        } catch (Ending ending) {
            // It may be from a new process, which would never report again.
            killIfStopped(report);
            throw ending;
        }
        return report;
    }

    /** After {@code exec}, the thread is the only one of its process, and has the process's id. */
    private void replaceProcessBy(Task task) {
        all.removeIf(other -> other.process == task.process && other != task);
        task.tid = task.process.pid;
        task.id = task.process.id;
        task.process.hasOwnMemory = true;
        task.process.threadsStarted = 0;
        task.process.forgetStandardFiles();
    }

    private void note(Kernel.Report report) {
        if (!report.isDeath()) {
            early.add(report.tid());
            return;
        }
        Task task = all.stream().filter(t -> t.tid == report.tid()).findFirst().orElse(null);
        if (task == null) {
            return;
        }
        all.remove(task);
        TracedProcess process = task.process;
        if (task.tid != process.pid) {
            ids.remove(task.tid);
            return;
        }
        process.release();
        if (process.parent == null) {
            throw new Ending(
                    Turn.Kind.EXITED,
                    report.signal() == 0
                            ? "exited with status " + report.exitStatus()
                            : "was killed by " + Signals.name(report.signal()));
        }
        process.parent.childrenEnded++;
        signalled = true;
    }

    /** Kills all processes, also those that have only just been started, and waits until they are gone. */
    void killAll() {
        for (Task task : all) {
            task.process.kill();
            task.process.release();
        }
        all.clear();
        early.forEach(Kernel::kill);
        early.clear();
        for (var report = kernel.await(); report.isPresent(); report = kernel.await()) {
            killIfStopped(report.get());
        }
    }

    private static void killIfStopped(Kernel.Report report) {
        if (!report.isDeath()) {
            Kernel.kill(report.tid());
        }
    }
}
