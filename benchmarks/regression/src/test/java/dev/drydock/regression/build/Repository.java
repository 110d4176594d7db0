package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Build;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A small git repository whose build copies a jar, and a folder of kept builds of its own. */
record Repository(Path folder, Path kept, List<String> notes) {
    /** Copies the jar that is checked in, and leaves a line in a file beside the repository. */
    static final String BUILD = "mkdir -p target && cp bench.jar target/benchmarks.jar && echo built >>\"$BUILD_LOG\"";

    static Repository in(Path place) throws IOException {
        Repository repository = new Repository(
                Files.createDirectories(place.resolve("project")).toRealPath(),
                place.resolve("kept"),
                new ArrayList<>());
        repository.git("init", "--quiet", "--initial-branch=main");
        return repository;
    }

    /** Writes a jar with benchmarks that differs by its version. */
    static void jar(Path file, String version, String... more) throws IOException {
        Files.createDirectories(file.getParent());
        try (OutputStream out = Files.newOutputStream(file);
                ZipOutputStream jar = new ZipOutputStream(out)) {
            List<String> names = new ArrayList<>(List.of(Build.BENCHMARK_LIST, ClassPath.JMH));
            names.addAll(List.of(more));
            for (String name : names) {
                jar.putNextEntry(new ZipEntry(name));
                jar.write(version.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Commits a new version of the jar, and returns the commit. */
    String commit(String version) throws IOException {
        jar(folder.resolve("bench.jar"), version);
        Files.writeString(folder.resolve(".gitignore"), "target/\n");
        return commitAll(version);
    }

    String commitAll(String message) throws IOException {
        git("add", "--all");
        git("commit", "--quiet", "--message", message);
        return git("rev-parse", "HEAD").strip();
    }

    String git(String... words) throws IOException {
        return run(folder, words);
    }

    static String run(Path folder, String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "git",
                "-C",
                folder.toString(),
                "-c",
                "user.name=test",
                "-c",
                "user.email=test@example.org",
                "-c",
                "protocol.file.allow=always",
                "-c",
                "commit.gpgsign=false"));
        command.addAll(List.of(words));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        Git.forgetRepository(builder);
        builder.environment().putAll(Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
        return output;
    }

    BuildHost machine() {
        return new BuildHost(kept, Optional.empty(), List.of(), System.getProperty("java.home"), Optional.empty());
    }

    BuildOptions options(String build) {
        return options(folder, build, "target/benchmarks.jar");
    }

    BuildOptions options(Path here, String build, String jar) {
        Optional<String> command = Optional.ofNullable(build)
                .map(each ->
                        each.replace("$BUILD_LOG", folder.resolveSibling("log").toString()));
        return new BuildOptions(
                here, Optional.ofNullable(jar).map(Path::of), command, false, List.of(), List.of(), this::note);
    }

    private void note(String sentence) {
        synchronized (notes) {
            notes.add(sentence);
        }
    }

    Builds builds() {
        return new Builds(options(BUILD), machine());
    }

    /** How often the build command ran to its end. */
    long built() throws IOException {
        Path log = folder.resolveSibling("log");
        return Files.exists(log) ? Files.readAllLines(log).size() : 0;
    }
}
