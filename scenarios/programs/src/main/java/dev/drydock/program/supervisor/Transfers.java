package dev.drydock.program.supervisor;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The system calls that read and write. The kernel gets them only when they would not wait. */
final class Transfers {
    private static final int MSG_DONTWAIT = 0x40;
    private static final int MOST_PIECES = 1024;

    /** Of a longer write, only this much is taken, as the result then says. */
    private static final int MOST_BYTES = 64 << 20;

    private final Kernel kernel;
    private final Clocks clocks;
    private final Noise noise;
    private final Streams streams;

    private record Piece(long address, int length) {}

    Transfers(Kernel kernel, Clocks clocks, Noise noise, Streams streams) {
        this.kernel = kernel;
        this.clocks = clocks;
        this.noise = noise;
        this.streams = streams;
    }

    void read(Task task, Call call) {
        Kernel.Status status = streams.file(task, task.intArgument(0));
        if (status == null) {
            return;
        }
        if (status.isRandom() && (call == Call.READ || call == Call.READV)) {
            List<Piece> pieces = pieces(task, call);
            pieces.forEach(piece -> task.memory().write(piece.address, noise.bytes(piece.length)));
            task.answer(length(pieces));
        } else if (!status.isStored() && (call != Call.READ || task.argument(2) != 0)) {
            whenReady(task, call, Descriptor.POLLIN);
        }
    }

    void write(Task task, Call call) {
        if ((call == Call.SENDTO && task.argument(4) != 0)
                || (call == Call.SENDMSG && task.memory().readLong(task.argument(1)) != 0)) {
            throw Sockets.refusal(call);
        }
        Kernel.Status status = streams.file(task, task.intArgument(0));
        if (status == null || !status.isPipeOrSocket()) {
            return;
        }
        Optional<Lines> stream = streams.writtenThrough(status);
        boolean plain = call == Call.WRITE || call == Call.WRITEV;
        List<Piece> pieces = plain ? pieces(task, call) : List.of();
        if (plain && stream.isPresent()) {
            byte[] bytes = gather(task, pieces);
            stream.get().add(bytes);
            task.busyLoop.progressed();
            task.answer(bytes.length);
        } else if (length(pieces) > Kernel.PAGE && !isNonBlocking(task)) {
            task.await(new LongWrite(task, gather(task, pieces)));
        } else {
            whenReady(task, call, Descriptor.POLLOUT);
        }
    }

    private boolean isNonBlocking(Task task) {
        return streams.isNonBlocking(task, task.intArgument(0));
    }

    private void whenReady(Task task, Call call, int event) {
        if (streams.events(task, task.intArgument(0), event) != 0) {
            task.busyLoop.progressed();
            return;
        }
        int flags = switch (call) {
            case RECVFROM, SENDTO -> task.intArgument(3);
            case RECVMSG, SENDMSG -> task.intArgument(2);
            default -> 0;
        };
        boolean waits = (flags & MSG_DONTWAIT) == 0 && !isNonBlocking(task);
        task.await(new Wait(clocks.after(task, waits ? Wait.FOREVER : 0)) {
            @Override
            boolean attempt() {
                return streams.events(task, task.intArgument(0), event) != 0;
            }

            @Override
            boolean hasBeenAttempted() {
                return true;
            }

            @Override
            boolean isInterruptible() {
                return waits;
            }

            @Override
            long interrupted() {
                return -Errno.ERESTARTSYS;
            }
        });
    }

    /** A write that may not fit into its pipe. The supervisor makes it in parts, between which the reader can run. */
    private final class LongWrite extends Wait {
        private final Task task;
        private final byte[] bytes;
        private int written;

        LongWrite(Task task, byte[] bytes) {
            super(FOREVER);
            this.task = task;
            this.bytes = bytes;
        }

        @Override
        boolean attempt() {
            try (Descriptor descriptor = new Descriptor(kernel, task, task.intArgument(0))) {
                while (written < bytes.length) {
                    int events = descriptor.events(Descriptor.POLLOUT);
                    if (events == 0) {
                        return false;
                    }
                    long count = events == Descriptor.POLLOUT ? descriptor.writePage(bytes, written) : -1;
                    if (count < 0) {
                        break;
                    }
                    written += (int) count;
                    streams.moved = true;
                }
            }
            // Otherwise the kernel reports the error, and sends SIGPIPE.
            if (written > 0) {
                task.answer(written);
            }
            return true;
        }

        @Override
        long interrupted() {
            return written > 0 ? written : -Errno.ERESTARTSYS;
        }
    }

    private static List<Piece> pieces(Task task, Call call) {
        if (call == Call.READ || call == Call.WRITE) {
            return List.of(new Piece(task.argument(1), Math.clamp(task.argument(2), 0, MOST_BYTES)));
        }
        ByteBuffer vector = task.memory().read(task.argument(1), 16 * Math.clamp(task.intArgument(2), 0, MOST_PIECES));
        List<Piece> pieces = new ArrayList<>();
        for (int room = MOST_BYTES; vector.hasRemaining(); room -= pieces.getLast().length) {
            pieces.add(new Piece(vector.getLong(), Math.clamp(vector.getLong(), 0, room)));
        }
        return pieces;
    }

    private static int length(List<Piece> pieces) {
        int length = 0;
        for (Piece piece : pieces) {
            length += piece.length;
        }
        return length;
    }

    private static byte[] gather(Task task, List<Piece> pieces) {
        if (pieces.size() == 1) {
            Piece only = pieces.get(0);
            return task.memory().readBytes(only.address, only.length);
        }
        ByteBuffer all = ByteBuffer.allocate(length(pieces));
        pieces.forEach(piece -> all.put(task.memory().read(piece.address, piece.length)));
        return all.array();
    }
}
