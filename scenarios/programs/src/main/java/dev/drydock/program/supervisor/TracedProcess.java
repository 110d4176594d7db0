package dev.drydock.program.supervisor;

import java.util.Arrays;

/** One process of the program. */
final class TracedProcess {
    final int pid;

    /** The process id that the program sees. */
    final int id;

    /** The process that started it; null for the first. */
    final TracedProcess parent;

    final Memory memory;
    final int pidfd;

    /** Counts the ends of its children, for threads that wait for one. */
    int childrenEnded;

    /** True once it has given its parent's memory back, which a parent waits for after {@code vfork}. */
    boolean hasOwnMemory;

    /** The number of threads that it has started since {@code exec}. */
    int threadsStarted;

    /** The files behind its descriptors 0 to 2, where they are known. */
    final Kernel.Status[] standardFiles = new Kernel.Status[Streams.COUNT];

    private boolean gone;

    TracedProcess(Kernel kernel, int pid, int id, TracedProcess parent) {
        this.pid = pid;
        this.id = id;
        this.parent = parent;
        memory = new Memory(kernel, pid);
        pidfd = Kernel.pidfd(pid);
    }

    void forgetStandardFiles() {
        Arrays.fill(standardFiles, null);
    }

    /** Kills it; any thread may call this. */
    synchronized void kill() {
        if (!gone) {
            Kernel.killByPidfd(pidfd);
        }
    }

    synchronized boolean isGone() {
        return gone;
    }

    synchronized void release() {
        if (!gone) {
            gone = true;
            Kernel.close(pidfd);
        }
    }
}
