package dev.drydock.program.supervisor;

import java.util.function.BooleanSupplier;

/** What a stopped thread waits for. The method that ends the wait also completes the system call. */
abstract class Wait implements BooleanSupplier {
    static final long FOREVER = Long.MAX_VALUE;

    /** In nanoseconds since the boot. */
    final long deadline;

    /** The scheduler's count of changes when {@link #attempt} last failed; it is not repeated before another change. */
    long failedAt = -1;

    Wait(long deadline) {
        this.deadline = deadline;
    }

    /** Returns a wait without a deadline that no signal interrupts. */
    static Wait until(BooleanSupplier attempt) {
        return new Wait(FOREVER) {
            @Override
            boolean attempt() {
                return attempt.getAsBoolean();
            }

            @Override
            boolean isInterruptible() {
                return false;
            }
        };
    }

    /** Returns a wait that only its deadline ends. */
    static Wait delay(long deadline, Runnable then) {
        return new Wait(deadline) {
            @Override
            void expire() {
                then.run();
            }

            @Override
            boolean isInterruptible() {
                return false;
            }
        };
    }

    /** Completes the call if it can now. If it returns true, the thread runs before any other. */
    boolean attempt() {
        return false;
    }

    @Override
    public final boolean getAsBoolean() {
        return attempt();
    }

    /** Completes the call at the deadline. */
    void expire() {}

    boolean isInterruptible() {
        return true;
    }

    /** True if the call was attempted just before it began to wait. */
    boolean hasBeenAttempted() {
        return false;
    }

    /** Returns the address of the signal mask that the call uses in place of the thread's, or 0. */
    long mask() {
        return 0;
    }

    /** True if the kernel has made the call already, so that the thread is stopped at its exit. */
    boolean isAtExit() {
        return false;
    }

    /** Returns the call's result if a signal interrupts it. */
    long interrupted() {
        return -Errno.EINTR;
    }
}
