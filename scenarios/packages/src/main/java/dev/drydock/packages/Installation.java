package dev.drydock.packages;

import dev.drydock.cli.Drydock;
import dev.drydock.live.fleet.image.ContentDigest;
import dev.drydock.scenario.run.Commit;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The folder that people unpack: launchers, jars, the lab page, ready-made scenarios, completion, manual pages, documentation
 * and a Maven repository.
 *
 * @param date of all files
 */
record Installation(Path folder, String version, Instant date) {
    /** Where each shell looks for completion scripts, below {@code share}. */
    private static final Map<String, String> COMPLETION = Map.of(
            "bash", "bash-completion/completions/drydock",
            "zsh", "zsh/site-functions/_drydock",
            "fish", "fish/vendor_completions.d/drydock.fish");

    /** In a folder of its own, so that it is not on the class path. */
    private static final String SPARK_JAR = "drydock-spark.jar";

    /** Folder of the jars, and of what {@code bin/drydock} needs to start them. */
    Path library() {
        return folder.resolve("lib");
    }

    /** Returns the jars in the order of {@code start.sh}'s class path. */
    List<Path> jars() throws IOException {
        try (Stream<Path> files = Files.list(library())) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted(Comparator.comparing((Path file) ->
                                    !file.getFileName().toString().matches("(drydock|picocli)-.*"))
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
        }
    }

    /**
     * Writes all files but the lab page, the site and the list of licences. The jars are those of the class path, as the build of
     * {@code scenarios} prepared them.
     *
     * @param forProjects a folder with the Javadoc and the Maven repository, which are made once for all installations
     */
    void write(Path checkout, Path forProjects) throws IOException {
        Path sources = checkout.resolve("scenarios");
        copyTree(sources.resolve("packages/src/main/bin"), folder.resolve("bin"));
        // Windows finds labels only in files with its own line ends.
        write(
                "bin/drydock.cmd",
                Files.readString(folder.resolve("bin/drydock.cmd")).replace("\n", "\r\n"));
        copyScenarios(checkout, folder);
        copy(sources.resolve("cli/src/main/sh/start.sh"), library().resolve("start.sh"));
        copy(sources.resolve("cli/src/main/sh/archive.sh"), library().resolve("archive.sh"));
        copy(checkout.resolve(".mvn/jdk.sh"), library().resolve("jdk.sh"));
        Path application = ClassPath.jar("drydock-scenarios-" + version + ".jar")
                .orElseThrow()
                .resolveSibling("application");
        for (Path jar : ClassPath.entries()) {
            Path prepared = application.resolve(jar.getFileName());
            // Other jars are tools of this build.
            if (Files.isRegularFile(prepared)) {
                copy(prepared, library().resolve(jar.getFileName()));
            }
        }
        copy(ClassPath.jar(SPARK_JAR).orElseThrow(), library().resolve("spark").resolve(SPARK_JAR));
        write("lib/built", build() + "\n");
        write(Commit.FILE, Commit.of(checkout) + "\n");
        copyTree(forProjects, folder);
        new Documentation(checkout, folder).write();
        writeHelp();
        setDates();
    }

    /** Copies the ready-made scenarios, and the files that show every key. */
    static void copyScenarios(Path checkout, Path folder) throws IOException {
        Path sources = checkout.resolve("scenarios");
        copyTree(sources.resolve("library"), folder.resolve("scenarios/library"));
        try (Stream<Path> files = Files.list(sources)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".yaml")).toList()) {
                copy(file, folder.resolve("scenarios").resolve(file.getFileName()));
            }
        }
    }

    /** Returns the name of this build, which is part of the name of its archive of loaded classes. */
    String build() throws IOException {
        ContentDigest digest = new ContentDigest();
        for (Path jar : jars()) {
            digest.add(Files.readAllBytes(jar));
        }
        return digest.hex();
    }

    /** Writes manual pages and completion scripts, which have the names of the ready-made scenarios. */
    private void writeHelp() throws IOException {
        System.setProperty("drydock.home", folder.toString());
        for (Map.Entry<String, String> shell : COMPLETION.entrySet()) {
            StringWriter script = new StringWriter();
            CommandLine program = Drydock.commandLine();
            program.setOut(new PrintWriter(script));
            int status = program.execute("completion", shell.getKey());
            if (status != 0) {
                throw new IllegalStateException("drydock completion " + shell.getKey() + " has status " + status);
            }
            write("share/" + shell.getValue(), script.toString());
        }
        LocalDate day = LocalDate.ofInstant(date, ZoneOffset.UTC);
        for (Map.Entry<String, String> page :
                ManPage.of(Drydock.commandLine(), version, day).entrySet()) {
            write("share/man/man1/" + page.getKey(), page.getValue());
        }
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static void copy(Path file, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        // An error if it exists: two jars with one name.
        Files.copy(file, to);
    }

    private static void copyTree(Path from, Path to) throws IOException {
        try (Stream<Path> walk = Files.walk(from)) {
            for (Path file : walk.filter(Files::isRegularFile).toList()) {
                copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    /** Gives the jars the date that they have when they are unpacked: the archive of classes remembers it. */
    private void setDates() throws IOException {
        for (Path jar : jars()) {
            Files.setLastModifiedTime(jar, FileTime.from(date));
        }
    }
}
