package dev.drydock.program.supervisor;

import dev.drydock.program.child.Turn;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Ends a turn that would never end. It counts processor time, so a busy machine does not set it off. */
final class Watchdog {
    static final long INTERVAL_MILLIS = 100;

    private final Kernel kernel;
    private final Watch watch;
    private final Duration limit;
    private final Map<TracedProcess, Account> accounts = new HashMap<>();
    private long tracerTime;
    private Watch.Running last;
    private int looksAsleep;

    /** The processor time of one process in this turn. */
    private static final class Account {
        long atFirstLook;
        long ofTracer;
    }

    Watchdog(Watch watch, Duration limit) {
        this.kernel = new Kernel();
        this.watch = watch;
        this.limit = limit;
        tracerTime = kernel.processorTime(watch.tracer(), true);
    }

    /** Looks at the process that runs; to be called at intervals during one turn. */
    void look() {
        watch.running().ifPresent(running -> {
            countProcessorTime(running.process);
            countSleep(running);
        });
    }

    /** A loop of system calls spends most of its time in the tracer, so that counts too. */
    private void countProcessorTime(TracedProcess process) {
        long own = kernel.processorTime(process.pid, false);
        Account account = accounts.get(process);
        if (account == null) {
            account = new Account();
            account.atFirstLook = own;
            accounts.put(process, account);
        }
        long tracerNow = kernel.processorTime(watch.tracer(), true);
        account.ofTracer += tracerNow - tracerTime;
        tracerTime = tracerNow;
        if (own - account.atFirstLook + account.ofTracer > limit.toNanos()) {
            watch.stop(
                    new Ending(
                            Turn.Kind.LOOPED,
                            "used " + seconds()
                                    + " of CPU time without waiting. Virtual time passes only while all threads wait, so a loop must sleep or block"));
        }
    }

    /** A thread sleeps in the kernel only in a call that the supervisor took for harmless, such as for a file lock. */
    private void countSleep(Watch.Running running) {
        boolean asleep = running == last && ProcFiles.isAsleep(running.tid);
        last = running;
        looksAsleep = asleep ? looksAsleep + 1 : 0;
        if (looksAsleep * INTERVAL_MILLIS > limit.toMillis()) {
            String call =
                    ProcFiles.currentCall(running.tid).map(OtherCalls::name).orElse("that it made last");
            watch.stop(Ending.uncontrolled("waited for " + seconds() + " in the system call " + call));
        }
    }

    private String seconds() {
        return limit.toSeconds() + " s";
    }
}
