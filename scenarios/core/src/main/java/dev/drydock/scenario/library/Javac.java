package dev.drydock.scenario.library;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.memory.ChildOptions;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Runs the compiler of this Java. The Java of Drydock's own packages has none, and then that of a JDK on the machine runs. */
public final class Javac {
    private static final String NAME = File.separatorChar == '\\' ? "javac.exe" : "javac";
    private static final List<String> JVM =
            List.of("-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Duser.language=en");

    private Javac() {}

    /**
     * Runs it; as a process, in this folder.
     *
     * @throws EnvironmentException if there is no compiler for Java 25
     */
    public static Tool.Result run(List<String> arguments, Path folder) throws IOException {
        Optional<ToolProvider> own = ToolProvider.findFirst("javac");
        if (own.isPresent()) {
            StringWriter text = new StringWriter();
            PrintWriter out = new PrintWriter(text, true);
            int status = own.get().run(out, out, arguments.toArray(String[]::new));
            return new Tool.Result(status, text.toString());
        }
        for (Path javac : candidates()) {
            Tool.Result version = Tool.run(List.of(javac.toString(), "-version"), folder);
            if (version.status() == 0 && version.text().matches("(?s).*javac (2[5-9]|[3-9]\\d)\\b.*")) {
                List<String> command = new ArrayList<>(List.of(javac.toString()));
                ChildOptions.fitted(JVM, System.getenv()).forEach(option -> command.add("-J" + option));
                command.addAll(arguments);
                return Tool.run(command, folder);
            }
        }
        throw new EnvironmentException("compiling Java needs a JDK 25 or newer, but the Java that runs Drydock has no"
                + " compiler, and no other was found; install a JDK, or set JAVA_HOME to its folder");
    }

    private static List<Path> candidates() throws IOException {
        List<String> folders = new ArrayList<>();
        Stream.of(System.getenv("JAVA_HOME"), System.getProperty("drydock.user.java.home"))
                .filter(home -> home != null && !home.isEmpty())
                .forEach(home -> folders.add(home + File.separator + "bin"));
        folders.addAll(
                List.of(Objects.requireNonNullElse(System.getenv("PATH"), "").split(File.pathSeparator, -1)));
        Path installed = Path.of("/usr/lib/jvm");
        if (Files.isDirectory(installed)) {
            try (Stream<Path> all = Files.list(installed)) {
                all.sorted().forEach(home -> folders.add(home.resolve("bin").toString()));
            }
        }
        return folders.stream().flatMap(folder -> in(folder).stream()).toList();
    }

    private static Optional<Path> in(String folder) {
        try {
            return Optional.of(Path.of(folder, NAME)).filter(file -> file.isAbsolute() && Files.isExecutable(file));
        } catch (InvalidPathException noFolder) {
            return Optional.empty();
        }
    }
}
