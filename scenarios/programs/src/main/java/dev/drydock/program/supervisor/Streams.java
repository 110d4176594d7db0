package dev.drydock.program.supervisor;

import dev.drydock.program.child.Turn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A program's standard input, output and error. All are pipes, but nothing passes through the last two: the supervisor
 * takes what is written from the program's memory, so they are never full.
 */
final class Streams {
    static final int COUNT = 3;

    final Lines output = new Lines("standard output");
    final Lines errors = new Lines("standard error");

    /** True if the supervisor has put bytes into a pipe or fired a timer, which may end a wait that it has already looked at. */
    boolean moved;

    /** True if no thread has run since standard input was fed, so that it cannot be empty. */
    boolean justFed;

    private final Kernel kernel;
    private final List<int[]> pipes = new ArrayList<>();
    private final Deque<byte[]> unsent = new ArrayDeque<>();
    private Kernel.Status inputPipe;
    private Kernel.Status outputPipe;
    private Kernel.Status errorPipe;
    private int sentOfFirst;
    private long unsentBytes;
    private boolean inputFoundEmpty;

    /** A lasting copy of a descriptor 0 that is the input pipe, and the entry of {@link #file} for which it was made. */
    private int inputCopy = -1;

    private Kernel.Status inputCopied;

    Streams(Kernel kernel) {
        this.kernel = kernel;
    }

    /** Opens the pipes, and returns the program's ends. Those stay open here too, so that no write finds a pipe broken. */
    int[] open() {
        for (int i = 0; i < COUNT; i++) {
            pipes.add(kernel.pipe());
        }
        Kernel.makeNonBlocking(pipes.get(0)[1]);
        inputPipe = kernel.status(pipes.get(0)[0]);
        outputPipe = kernel.status(pipes.get(1)[1]);
        errorPipe = kernel.status(pipes.get(2)[1]);
        return new int[] {pipes.get(0)[0], pipes.get(1)[1], pipes.get(2)[1]};
    }

    /** Returns the file behind a descriptor; null if it is closed. Most calls are for 0 to 2, so those are remembered. */
    Kernel.Status file(Task task, int number) {
        Kernel.Status[] known = task.process.standardFiles;
        if (isStandard(number) && known[number] != null) {
            return known[number];
        }
        try (Descriptor descriptor = new Descriptor(kernel, task, number)) {
            Kernel.Status file = descriptor.isOpen() ? descriptor.status() : null;
            if (isStandard(number)) {
                known[number] = file;
            }
            return file;
        }
    }

    private static boolean isStandard(int number) {
        return number >= 0 && number < COUNT;
    }

    /** Returns the events that a descriptor has now. Standard input stays empty until it is fed. */
    int events(Task task, int number, int wanted) {
        Kernel.Status file = number == 0 && (wanted & Descriptor.POLLIN) != 0 ? file(task, number) : null;
        if (file == null || !file.isSameFile(inputPipe)) {
            try (Descriptor descriptor = new Descriptor(kernel, task, number)) {
                return descriptor.events(wanted);
            }
        }
        if (justFed && wanted == Descriptor.POLLIN) {
            return wanted;
        }
        int events = inputFoundEmpty ? 0 : kernel.poll(pipes.get(0)[0], wanted);
        inputFoundEmpty = events == 0;
        return events;
    }

    @SuppressWarnings("ReferenceEquality") // An equal entry may be for the same pipe, opened again with other flags.
    boolean isNonBlocking(Task task, int number) {
        Kernel.Status file = number == 0 ? file(task, number) : null;
        if (file == null || !file.isSameFile(inputPipe)) {
            try (Descriptor descriptor = new Descriptor(kernel, task, number)) {
                return descriptor.isNonBlocking();
            }
        }
        if (file != inputCopied) {
            Kernel.close(inputCopy);
            inputCopy = Kernel.copyDescriptor(task.process.pidfd, number);
            inputCopied = file;
        }
        return Kernel.isNonBlocking(inputCopy);
    }

    Optional<Lines> writtenThrough(Kernel.Status pipe) {
        if (pipe.isSameFile(outputPipe)) {
            return Optional.of(output);
        }
        return pipe.isSameFile(errorPipe) ? Optional.of(errors) : Optional.empty();
    }

    void give(String line) {
        if (unsentBytes > Lines.MOST_MEGABYTES << 20) {
            throw new Ending(
                    Turn.Kind.LOOPED,
                    "has stopped reading its standard input: more than " + Lines.MOST_MEGABYTES + " MiB are waiting");
        }
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        unsent.add(bytes);
        unsentBytes += bytes.length;
    }

    /** Moves as much input into the pipe as fits. */
    void feed() {
        while (!unsent.isEmpty()) {
            long count = kernel.write(pipes.get(0)[1], unsent.peek(), sentOfFirst, Integer.MAX_VALUE);
            if (count <= 0) {
                return;
            }
            moved = true;
            justFed = true;
            inputFoundEmpty = false;
            unsentBytes -= count;
            sentOfFirst += (int) count;
            if (sentOfFirst == unsent.peek().length) {
                unsent.remove();
                sentOfFirst = 0;
            }
        }
    }

    void close() {
        pipes.stream().flatMapToInt(Arrays::stream).forEach(Kernel::close);
        pipes.clear();
        Kernel.close(inputCopy);
        inputCopy = -1;
        unsent.clear();
    }
}
