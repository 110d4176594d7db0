package dev.drydock.live.fleet.image;

import dev.drydock.live.fleet.FleetException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A small Java runtime, made from the one that runs this program, with an archive of its classes for a fast start. A
 * JDK links it; a Java without jlink, such as the one in Drydock's own packages, is copied as it is.
 */
public final class JavaRuntime {
    /** Modules used by the processes of a run and their libraries; a test compares them with the result of jdeps. */
    static final List<String> MODULES = List.of(
            "java.base",
            "java.logging",
            "java.management",
            // For ZooKeeper.
            "java.naming",
            "java.net.http",
            "java.xml",
            "jdk.crypto.ec",
            "jdk.management",
            "jdk.unsupported");

    /** The alternative if no runtime can be created. */
    static final String ANOTHER_IMAGE =
            "use an image with Java 25 or newer: 'docker pull eclipse-temurin:25', then --base eclipse-temurin:25";

    /** Libraries for windows, sound and pictures. Processes need none of them, and they need much that a server lacks. */
    private static final Pattern DESKTOP =
            Pattern.compile("lib(awt.*|jawt|splashscreen|jsound|fontmanager|freetype|lcms|mlib_image|javajpeg)\\.so");

    private static final long PATIENCE_MINUTES = 5;

    private final Path home;

    JavaRuntime(Path home) {
        this.home = home;
    }

    /** Returns the runtime of this program. */
    public static JavaRuntime running() {
        return new JavaRuntime(Path.of(System.getProperty("java.home")));
    }

    /**
     * Returns a digest that identifies this runtime: its release, the size of its modules, and the options for linking.
     */
    public String digest() {
        try {
            return new ContentDigest()
                    .add(Files.readAllBytes(home.resolve("release")))
                    .add(String.valueOf(Files.size(home.resolve("lib/modules"))))
                    .add(String.join(",", command(Path.of("runtime"), MODULES)))
                    .hex();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Creates the runtime for the processes of a run.
     *
     * @param target a folder that does not exist yet
     */
    public void create(Path target) {
        if (Files.isExecutable(home.resolve("bin/jlink"))) {
            link(target, MODULES);
        } else {
            copy(target);
            archiveClasses(target);
        }
    }

    /**
     * Links a runtime with these modules and those that they need.
     *
     * @param target a folder that does not exist yet
     */
    public void link(Path target, List<String> modules) {
        try {
            run(command(target, modules), target.resolveSibling("jlink.log"));
        } catch (FleetException e) {
            throw new FleetException(
                    "the JDK in " + home + " cannot link a runtime for containers"
                            + (Files.isDirectory(home.resolve("jmods"))
                                    ? ""
                                    : ": without the folder jmods this only works if none of its files has been"
                                            + " changed")
                            + ": set DRYDOCK_JAVA_HOME to another JDK, or " + ANOTHER_IMAGE + " (" + e.getMessage()
                            + ")",
                    e);
        }
        archiveClasses(target);
    }

    /** Copies all files; some distributions keep a part of them elsewhere, behind symbolic links. */
    private void copy(Path target) {
        try (Stream<Path> walk = Files.walk(home, FileVisitOption.FOLLOW_LINKS)) {
            for (Path each : walk.toList()) {
                Path copy = target.resolve(home.relativize(each).toString());
                if (Files.isDirectory(each)) {
                    Files.createDirectories(copy);
                } else if (!DESKTOP.matcher(each.getFileName().toString()).matches()) {
                    Files.copy(each, copy);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new FleetException(
                    "cannot copy the Java in " + home + " for containers: " + e.getMessage() + "; " + ANOTHER_IMAGE, e);
        }
    }

    private static void archiveClasses(Path runtime) {
        run(
                List.of(runtime.resolve("bin/java").toString(), "-Xshare:dump", "-Xlog:disable"),
                runtime.resolveSibling("archive.log"));
    }

    private List<String> command(Path target, List<String> modules) {
        return List.of(
                home.resolve("bin/jlink").toString(),
                "--add-modules",
                String.join(",", modules),
                // Not --strip-debug, which needs objcopy, a program that is missing on machines with only a JDK.
                "--strip-java-debug-attributes",
                "--no-header-files",
                "--no-man-pages",
                "--compress",
                "zip-0",
                "--output",
                target.toString());
    }

    private static void run(List<String> command, Path log) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .redirectInput(new File("/dev/null"))
                    .start();
            if (!process.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new FleetException(command.get(0) + " did not finish within " + PATIENCE_MINUTES + " minutes");
            }
            if (process.exitValue() != 0) {
                throw new FleetException(command.get(0) + " exited with status " + process.exitValue() + ": "
                        + Files.readString(log, StandardCharsets.UTF_8).strip().replace("\n", "; "));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("interrupted while linking the runtime", e);
        }
    }
}
