package dev.drydock.program.supervisor;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** The system calls that the supervisor itself makes. Results below zero are negated error numbers. One thread uses it. */
final class Kernel {
    static final int PAGE = 4096;
    static final int O_NONBLOCK = 0x800;
    static final int O_CLOEXEC = 0x80000;

    private static final int CHUNK = 16 * PAGE;

    private final Scratch small = new Scratch(256);
    private final Scratch data = new Scratch(CHUNK);

    /** What {@code fstat} says about an open file. */
    record Status(long device, long inode, int mode, long special) {

        boolean isPipeOrSocket() {
            return (mode >> 12) == 1 || (mode >> 12) == 12;
        }

        /** True for regular files and directories. */
        boolean isStored() {
            return (mode >> 12) == 8 || (mode >> 12) == 4;
        }

        /** True for {@code /dev/random} and {@code /dev/urandom}. */
        boolean isRandom() {
            return (mode >> 12) == 2 && (special == 0x108 || special == 0x109);
        }

        boolean isSameFile(Status other) {
            return device == other.device && inode == other.inode;
        }
    }

    /** A change of a traced thread, with the status as {@code wait4} gives it. */
    record Report(int tid, int status) {

        boolean isDeath() {
            return (status & 0xff) != 0x7f;
        }

        int signal() {
            return isDeath() ? status & 0x7f : status >> 8 & 0xff;
        }

        int exitStatus() {
            return status >> 8 & 0xff;
        }

        int event() {
            return status >> 16;
        }
    }

    /** Returns a result that is no error. */
    static long must(String call, long result) {
        if (result < 0) {
            throw new IllegalStateException(call + " failed: " + Libc.strerror((int) -result));
        }
        return result;
    }

    static long call(long number, long a, long b, long c, long d) {
        return Libc.call(number, a, b, c, d, 0, 0);
    }

    static void close(int descriptor) {
        call(3, descriptor, 0, 0, 0);
    }

    static void rewind(int descriptor) {
        call(8, descriptor, 0, 0, 0);
    }

    static int processGroup(int tid) {
        return (int) call(Call.GETPGID.number, tid, 0, 0, 0);
    }

    static int pidfd(int pid) {
        return (int) must("pidfd_open", call(434, pid, 0, 0, 0));
    }

    /** Returns a copy of another process's descriptor. */
    static int copyDescriptor(int pidfd, int descriptor) {
        return (int) call(438, pidfd, descriptor, 0, 0);
    }

    /** Kills a process; unlike its id, its descriptor never comes to mean another one. */
    static void killByPidfd(int pidfd) {
        call(424, pidfd, Signals.SIGKILL, 0, 0);
    }

    /** Kills the process of a traced thread whose death has not been reported yet. */
    static void kill(int tid) {
        call(Call.KILL.number, tid, Signals.SIGKILL, 0, 0);
    }

    static int threadId() {
        return (int) call(Call.GETTID.number, 0, 0, 0, 0);
    }

    static boolean isNonBlocking(int descriptor) {
        return (call(72, descriptor, 3, 0, 0) & O_NONBLOCK) != 0;
    }

    static void makeNonBlocking(int descriptor) {
        must("fcntl", call(72, descriptor, 4, O_NONBLOCK, 0));
    }

    /** Returns the ends for reading and for writing. */
    int[] pipe() {
        must("pipe2", call(293, small.address, O_CLOEXEC, 0, 0));
        return new int[] {small.bytes.getInt(0), small.bytes.getInt(4)};
    }

    Status status(int descriptor) {
        must("fstat", call(5, descriptor, small.address, 0, 0));
        ByteBuffer stat = small.bytes;
        return new Status(stat.getLong(0), stat.getLong(8), stat.getInt(24), stat.getLong(40));
    }

    /** Returns the events that a descriptor has now. */
    int poll(int descriptor, int events) {
        small.bytes.putInt(0, descriptor).putInt(4, events & 0xffff);
        call(Call.POLL.number, small.address, 1, 0, 0);
        return small.bytes.getShort(6);
    }

    void discard(int descriptor, int length) {
        call(Call.READ.number, descriptor, data.address, length, 0);
    }

    long write(int descriptor, byte[] bytes, int from, int most) {
        int length = Math.min(Math.min(most, bytes.length - from), CHUNK);
        data.bytes.put(0, bytes, from, length);
        return call(Call.WRITE.number, descriptor, data.address, length, 0);
    }

    /**
     * Waits for a report of a thread that the calling thread traces; is empty if there is no such thread. It leaves the
     * children of the JVM's other threads alone ({@code __WNOTHREAD}).
     */
    Optional<Report> await() {
        long tid = call(Call.WAIT4.number, -1, small.address, 0x60000000, 0);
        return tid < 0 ? Optional.empty() : Optional.of(new Report((int) tid, small.bytes.getInt(0)));
    }

    /** Returns the processor time of a process or a thread in nanoseconds, or 0 if it is gone. */
    long processorTime(int id, boolean thread) {
        long result = call(Call.CLOCK_GETTIME.number, ~id << 3 | (thread ? 6 : 2), small.address, 0, 0);
        return result < 0 ? 0 : small.bytes.getLong(0) * Clocks.SECOND + small.bytes.getLong(8);
    }

    /** Reads another process's memory; returns fewer bytes if it ends before. */
    byte[] read(int tid, long address, int length) {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; ) {
            int count = (int) transfer(310, tid, address + done, Math.min(CHUNK, length - done));
            if (count <= 0) {
                return Arrays.copyOf(bytes, done);
            }
            data.bytes.get(0, bytes, done, count);
            done += count;
        }
        return bytes;
    }

    /** Writes to another process's memory; returns false if it cannot be written. */
    boolean write(int tid, long address, byte[] bytes) {
        for (int done = 0; done < bytes.length; done += CHUNK) {
            int count = Math.min(CHUNK, bytes.length - done);
            data.bytes.put(0, bytes, done, count);
            if (transfer(311, tid, address + done, count) != count) {
                return false;
            }
        }
        return true;
    }

    private long transfer(int number, int tid, long address, int length) {
        small.bytes
                .putLong(0, data.address)
                .putLong(8, length)
                .putLong(16, address)
                .putLong(24, length);
        return Libc.call(number, tid, small.address, 1, small.address + 16, 1, 0);
    }
}
