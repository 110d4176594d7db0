package dev.drydock.packages;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Archive of the classes that Drydock loads, for fast starts from the first one on. {@code archive.sh} makes the same on
 * a user's machine where none is packaged.
 *
 * @param java a runtime
 * @param installation with which it is packaged
 */
record LoadedClasses(Path java, Installation installation) {

    /** Returns the path at which {@code archive.sh} looks for the archive. */
    Path file() throws IOException {
        return installation.library().resolve("classes-%s-%s.jsa".formatted(installation.build(), release()));
    }

    /**
     * Writes the archive, and the checksums without which the launcher does not use it.
     *
     * @param work folder for temporary files
     */
    void write(Path work) throws IOException {
        // Relative, because the archive remembers the paths, and the folder must not matter.
        String classPath = installation.jars().stream()
                .map(jar -> installation.folder().relativize(jar).toString())
                .collect(Collectors.joining(File.pathSeparator));
        Path list = work.resolve("classes.txt");
        Path log = work.resolve("classes.log");
        run(
                log,
                "-XX:DumpLoadedClassList=" + list,
                "-Ddrydock.home=" + installation.folder(),
                "-Ddrydock.app=" + installation.library(),
                "-cp",
                classPath,
                "dev.drydock.cli.ClassArchive",
                work.resolve("run").toString());
        Files.write(list, ordered(Files.readAllLines(list)));
        run(
                log,
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + list,
                "-XX:SharedArchiveFile=" + file(),
                "-cp",
                classPath);
        String sums = "{ cksum -- *.jar | cksum && cksum <\"$0\"; } >\"$0.sum\"";
        Program.run(
                installation.library(),
                List.of("sh", "-c", sums, file().getFileName().toString()),
                log);
    }

    /**
     * Returns what is the same in each run, in an order that does not depend on threads. Which forms of lambdas are used
     * depends on the time that the run takes; they save a few milliseconds.
     */
    private static Collection<String> ordered(List<String> lines) {
        return lines.stream()
                .filter(line -> !line.startsWith("#") && !line.startsWith("@cp") && !line.startsWith("@lambda-form"))
                .map(line -> line.replaceFirst(" id: \\d+$", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the checksum by which {@code archive.sh} tells one Java from another. */
    private String release() throws IOException {
        return Program.output(java, "cksum", "release").split(" ", -1)[0];
    }

    private void run(Path log, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                java.resolve("bin/java").toString(),
                // One thread, so that each run loads the same classes.
                "-XX:ActiveProcessorCount=1",
                "-Xlog:disable",
                "-Xmx512m",
                "-XX:+UseSerialGC"));
        command.addAll(List.of(arguments));
        Program.run(installation.folder(), command, log);
    }
}
