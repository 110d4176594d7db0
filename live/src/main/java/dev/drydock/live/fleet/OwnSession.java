package dev.drydock.live.fleet;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Keeps a child process from the signals that a terminal sends to all processes of a command. */
public final class OwnSession {
    private static final String SETSID = "/usr/bin/setsid";

    private OwnSession() {}

    /** Returns a command that runs the given one under the same process id. Without setsid, it only ignores Ctrl-C. */
    public static List<String> of(List<String> command) {
        Stream<String> shield = Files.isExecutable(Path.of(SETSID))
                ? Stream.of(SETSID)
                : Stream.of("/bin/sh", "-c", "trap '' INT; exec \"$@\"", "drydock");
        return Stream.concat(shield, command.stream()).toList();
    }
}
