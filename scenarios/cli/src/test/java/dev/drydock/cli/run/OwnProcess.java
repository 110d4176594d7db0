package dev.drydock.cli.run;

import dev.drydock.cli.Done;
import dev.drydock.cli.Drydock;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Uses the command line in a process of its own, which has its own working folder and a limit on the size of files. */
final class OwnProcess {
    static final String UNLIMITED = "unlimited";

    private OwnProcess() {}

    /**
     * Starts a process whose standard output is discarded.
     *
     * @param limit in blocks of 512 or 1,024 bytes, depending on the shell
     */
    static Process start(Path folder, String limit, Object... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "sh",
                "-c",
                "ulimit -f " + limit + "; exec \"$@\"",
                "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:-UsePerfData",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .map(entry -> Path.of(entry).toAbsolutePath().toString())
                        .collect(Collectors.joining(File.pathSeparator)),
                Drydock.class.getName()));
        Stream.of(arguments).map(Object::toString).forEach(command::add);
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Like {@link #start}, and waits for its end. */
    static Done run(Path folder, String limit, Object... arguments) throws IOException, InterruptedException {
        Process process = start(folder, limit, arguments);
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Done(process.waitFor(), "", err);
    }
}
