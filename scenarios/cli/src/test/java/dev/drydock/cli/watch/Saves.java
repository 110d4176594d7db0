package dev.drydock.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.Drydock;
import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** A command under {@code --watch} in this process. It keeps only the output that was not yet asked for. */
public final class Saves implements AutoCloseable {
    private static final String LAST_LINE = "Ctrl-C stops.\n";

    private final StringWriter screen = new StringWriter();
    private final Path watched;
    private final Thread thread;
    private volatile boolean isClosed;

    /** @param watched a file that the command reads; it is spoilt in the end, to let the command see its closed output */
    public Saves(Path watched, Object... arguments) {
        this.watched = watched;
        // This tells the command where it is installed.
        Done.drydock("--version");
        PrintWriter writer = new PrintWriter(screen) {
            @Override
            public boolean checkError() {
                return isClosed;
            }
        };
        String[] words = Stream.concat(Stream.of(arguments).map(Object::toString), Stream.of("--watch"))
                .toArray(String[]::new);
        thread = Thread.ofPlatform()
                .daemon()
                .start(() -> Drydock.commandLine().setOut(writer).setErr(writer).execute(words));
    }

    /** Replaces a file at once. */
    public static void save(Path file, byte[] content) throws IOException {
        Path draft = Files.write(file.resolveSibling(file.getFileName() + "~"), content);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    public static void save(Path file, String text) throws IOException {
        save(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Waits until these words were printed since the last answer. */
    void await(String words) {
        HangGuard.await(words, () -> screen.toString().contains(words));
    }

    /** Waits for the next answer, and returns all that was printed since the last. */
    public String answer() {
        HangGuard.await("an answer", () -> screen.toString().contains(LAST_LINE) || !thread.isAlive());
        StringBuffer printed = screen.getBuffer();
        assertThat(thread.isAlive()).as("still watching after: " + printed).isTrue();
        int end = printed.indexOf(LAST_LINE) + LAST_LINE.length();
        String answer = printed.substring(0, end);
        printed.delete(0, end);
        return answer;
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            Files.writeString(watched, "[");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        HangGuard.await("the end of watching", () -> !thread.isAlive());
    }
}
