package dev.drydock.cli.check;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs {@code drydock check} on a text. */
record Checking(Path folder) {
    Done of(String history, Object... options) {
        try {
            Path file = Files.writeString(folder.resolve("h.edn"), history);
            return Done.drydock(
                    Stream.concat(Stream.of("check", file), Stream.of(options)).toArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Expands operations such as {@code 0 enqueue 1 > ok 1; 1 dequeue nil > info nil}, one after the other. */
    static String sequence(String operations) {
        return Stream.of(operations.split("; "))
                .map(operation -> operation.replaceFirst("(\\S+) (\\S+) (.*) > (\\w+) (.*)", """
                    {:process $1, :type :invoke, :f :$2, :value $3}
                    {:process $1, :type :$4, :f :$2, :value $5}
                    """))
                .collect(Collectors.joining());
    }
}
