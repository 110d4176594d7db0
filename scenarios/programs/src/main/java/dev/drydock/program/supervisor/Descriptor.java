package dev.drydock.program.supervisor;

import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** A short-lived copy of a program's file descriptor, through which the supervisor sees whether a call would wait. */
final class Descriptor implements AutoCloseable {
    static final int POLLIN = 1;
    static final int POLLPRI = 2;
    static final int POLLOUT = 4;
    static final int POLLERR = 8;
    static final int POLLHUP = 16;
    static final int POLLNVAL = 32;

    /**
     * Held for reading while a copy exists, and for writing while a program is started. A new process has all the JVM's
     * descriptors for a moment, and with a copy among them it would delay the end of another program's pipe.
     */
    static final ReadWriteLock COPIES = new ReentrantReadWriteLock();

    private final Kernel kernel;
    private final int copy;

    Descriptor(Kernel kernel, Task task, int number) {
        this.kernel = kernel;
        COPIES.readLock().lock();
        copy = Kernel.copyDescriptor(task.process.pidfd, number);
        if (copy < 0 && copy != -Errno.EBADF && copy != -Errno.ESRCH) {
            close();
            Kernel.must("pidfd_getfd", copy);
        }
    }

    int events(int wanted) {
        return isOpen() ? kernel.poll(copy, wanted) : POLLNVAL;
    }

    boolean isOpen() {
        return copy >= 0;
    }

    Kernel.Status status() {
        return kernel.status(copy);
    }

    boolean isNonBlocking() {
        return Kernel.isNonBlocking(copy);
    }

    /** Writes as much as fits for certain after {@link #POLLOUT}. */
    long writePage(byte[] bytes, int from) {
        return kernel.write(copy, bytes, from, Kernel.PAGE);
    }

    /** Sets an {@code eventfd} to 0. */
    void resetCounter() {
        if (events(POLLIN) == POLLIN) {
            kernel.discard(copy, Long.BYTES);
        }
    }

    void rewind() {
        Kernel.rewind(copy);
    }

    @Override
    public void close() {
        if (isOpen()) {
            Kernel.close(copy);
        }
        COPIES.readLock().unlock();
    }
}
