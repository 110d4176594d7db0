package dev.drydock.cli.terminal;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Locale;
import java.util.Optional;

/** Standard output that keeps its first error, which {@link PrintStream} would swallow. */
public final class StandardOutput extends OutputStream {
    private static volatile StandardOutput installed;

    private final OutputStream target;
    private volatile IOException failure;

    StandardOutput(OutputStream target) {
        this.target = target;
    }

    /** Makes {@link System#out} write through a new instance, and returns that. */
    public static StandardOutput install() {
        StandardOutput output = new StandardOutput(new FileOutputStream(FileDescriptor.out));
        System.setOut(new PrintStream(new BufferedOutputStream(output), true, System.out.charset()));
        installed = output;
        return output;
    }

    /** Returns false if the encoding of this process's output, which follows the locale, lacks one of these characters. */
    static boolean canEncode(String characters) {
        return installed == null || System.out.charset().newEncoder().canEncode(characters);
    }

    /** Returns true if the standard output of this process can no longer be written. */
    public static boolean isLost() {
        StandardOutput output = installed;
        return output != null && output.failure != null;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    /** Writes nothing after an error, so that the output has no gaps. */
    @Override
    public void write(byte[] bytes, int offset, int length) {
        try {
            if (failure == null) {
                target.write(bytes, offset, length);
            }
        } catch (IOException e) {
            failure = e;
        }
    }

    /**
     * Returns the exit status of a command that has ended, and reports lost output. A reader that has stopped reading, as
     * {@code head} does, has lost nothing.
     *
     * @param status the command's own; only a result is replaced, not an error or a signal
     */
    public int exitStatus(int status, PrintStream err) {
        if (failure == null || isClosedPipe(String.valueOf(failure.getMessage()))) {
            return status;
        }
        err.println("drydock: cannot write to standard output: " + failure.getMessage()
                + ". The output is incomplete; free some space or send it elsewhere, and repeat the command");
        return status == Exit.OK || status == Exit.FAILED ? Exit.ENVIRONMENT : status;
    }

    private static boolean isClosedPipe(String message) {
        return message.toLowerCase(Locale.ROOT).contains("pipe")
                || closedPipeMessage().filter(message::equals).isPresent();
    }

    /** Provokes the error, because Java gives no error number and the message is in the language of the system. */
    private static Optional<String> closedPipeMessage() {
        try {
            Pipe pipe = Pipe.open();
            pipe.source().close();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                sink.write(ByteBuffer.allocate(1));
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }
}
