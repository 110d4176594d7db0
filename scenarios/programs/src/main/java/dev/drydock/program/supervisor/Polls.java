package dev.drydock.program.supervisor;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/** The system calls that wait for any of several descriptors: {@code poll}, {@code select} and {@code epoll_wait}. */
final class Polls {
    private static final int MOST_DESCRIPTORS = 1 << 20;
    private static final int[] SELECT_EVENTS = {
        Descriptor.POLLIN | Descriptor.POLLHUP | Descriptor.POLLERR,
        Descriptor.POLLOUT | Descriptor.POLLERR,
        Descriptor.POLLPRI
    };

    private final Streams streams;
    private final Clocks clocks;

    Polls(Streams streams, Clocks clocks) {
        this.streams = streams;
        this.clocks = clocks;
    }

    /** Looks at the descriptors of one call. */
    private interface Look {

        /** Completes the call if one is ready, or if this is the last look; returns true if it did. */
        boolean completes(boolean last);
    }

    void poll(Task task) {
        await(task, millis(task.intArgument(2)), 0, last -> lookAtList(task, last));
    }

    void ppoll(Task task) {
        await(
                task,
                Clocks.readTime(task.memory(), task.argument(2), 1),
                task.argument(3),
                last -> lookAtList(task, last));
    }

    void select(Task task, Call call) {
        long unit = call == Call.SELECT ? 1_000 : 1;
        long nanos = Clocks.readTime(task.memory(), task.argument(4), unit);
        long mask =
                call == Call.SELECT || task.argument(5) == 0 ? 0 : task.memory().readLong(task.argument(5));
        long start = clocks.now();
        await(task, nanos, mask, last -> {
            boolean done = lookAtSets(task, last);
            if (done && nanos > 0 && nanos != Wait.FOREVER) {
                Clocks.writeTime(task.memory(), task.argument(4), Math.max(0, start + nanos - clocks.now()), unit);
            }
            return done;
        });
    }

    /** Leaves the call to the kernel once it would return at once. */
    void epollWait(Task task, Call call) {
        long nanos = call == Call.EPOLL_PWAIT2
                ? Clocks.readTime(task.memory(), task.argument(3), 1)
                : millis(task.intArgument(3));
        await(task, nanos, call == Call.EPOLL_WAIT ? 0 : task.argument(4), last -> {
            if (last) {
                task.answer(0);
                return true;
            }
            return streams.events(task, task.intArgument(0), Descriptor.POLLIN) != 0;
        });
    }

    private static long millis(int timeout) {
        return timeout < 0 ? Wait.FOREVER : timeout * 1_000_000L;
    }

    private void await(Task task, long nanos, long mask, Look look) {
        if (look.completes(false)) {
            task.busyLoop.progressed();
            return;
        }
        task.await(new Wait(clocks.after(task, nanos)) {
            @Override
            boolean attempt() {
                return look.completes(false);
            }

            @Override
            void expire() {
                look.completes(true);
            }

            @Override
            boolean hasBeenAttempted() {
                return true;
            }

            @Override
            long mask() {
                return mask;
            }
        });
    }

    private boolean lookAtList(Task task, boolean last) {
        int count = task.intArgument(1);
        if (count < 0 || count > MOST_DESCRIPTORS) {
            task.answer(-Errno.EINVAL);
            return true;
        }
        ByteBuffer list = task.memory().read(task.argument(0), 8 * count);
        int ready = 0;
        for (int at = 0; at < 8 * count; at += 8) {
            int number = list.getInt(at);
            int events = number < 0 || last ? 0 : streams.events(task, number, list.getShort(at + 4));
            list.putShort(at + 6, (short) events);
            ready += events == 0 ? 0 : 1;
        }
        if (ready == 0 && !last) {
            return false;
        }
        task.memory().write(task.argument(0), list);
        task.answer(ready);
        return true;
    }

    private boolean lookAtSets(Task task, boolean last) {
        int count = task.intArgument(0);
        if (count < 0 || count > MOST_DESCRIPTORS) {
            task.answer(-Errno.EINVAL);
            return true;
        }
        int bytes = (count + 63) / 64 * 8;
        BitSet[] found = {new BitSet(), new BitSet(), new BitSet()};
        int ready = 0;
        for (int set = 0; set < found.length && !last; set++) {
            long address = task.argument(1 + set);
            BitSet asked =
                    address == 0 ? new BitSet() : BitSet.valueOf(task.memory().read(address, bytes));
            for (int number = asked.nextSetBit(0);
                    number >= 0 && number < count;
                    number = asked.nextSetBit(number + 1)) {
                int events = streams.events(task, number, SELECT_EVENTS[set]);
                if (events == Descriptor.POLLNVAL) {
                    task.answer(-Errno.EBADF);
                    return true;
                }
                found[set].set(number, (events & SELECT_EVENTS[set]) != 0);
            }
            ready += found[set].cardinality();
        }
        if (ready == 0 && !last) {
            return false;
        }
        for (int set = 0; set < found.length; set++) {
            if (task.argument(1 + set) != 0) {
                task.memory().write(task.argument(1 + set), Arrays.copyOf(found[set].toByteArray(), bytes));
            }
        }
        task.answer(ready);
        return true;
    }
}
