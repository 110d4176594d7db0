package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.exception.NotFoundException;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.image.ContentDigest;
import dev.drydock.live.fleet.image.Libraries;
import dev.drydock.live.fleet.image.Libraries.Library;
import dev.drydock.live.fleet.image.ProcessClassPath;
import dev.drydock.live.fleet.image.Tarball;
import dev.drydock.live.program.TrainingRun;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The image for a run's containers: the program on top of an image with a Java runtime. Its tag is a digest of its
 * content, so existing images are reused.
 *
 * @param reference such as {@code drydock-live:0123456789abcdef}
 * @param java the command that starts Java
 * @param classPath of the processes
 */
public record LiveImage(String reference, String java, String classPath) {
    /** Mount point of a process's volume, which contains its plan and its folder. */
    static final String VOLUME = "/drydock/volume";

    /** Folder of a process in its volume. */
    static final String FOLDER = VOLUME + "/data";

    /** Plan of a process in its volume. */
    static final String PLAN = VOLUME + "/plan.json";

    /** Name of all such images. */
    static final String REPOSITORY = "drydock-live";

    private static final String LIBRARIES = "/drydock/lib";
    private static final String ARCHIVE = "/drydock/classes.jsa";

    /** Finds the image for these options in the engine, or creates it. */
    public static LiveImage of(DockerEngine engine, DockerFleet.Options options) {
        String parent = options.base().isPresent()
                ? idOf(engine, options.base().get())
                        .orElseThrow(() -> new FleetException(
                                "the engine has no image " + options.base().get() + "; run 'docker pull' first"))
                : RuntimeImage.of(engine, options.notes());
        List<Library> libraries = Libraries.of(ProcessClassPath.of(options.plugins()));
        ContentDigest digest = new ContentDigest().add("2").add(parent);
        libraries.forEach(each -> digest.add(each.name()).add(each.content()));
        LiveImage image = new LiveImage(
                REPOSITORY + ":" + digest.hex(),
                options.base().isPresent() ? "java" : RuntimeImage.JAVA,
                libraries.stream().map(each -> LIBRARIES + "/" + each.name()).collect(Collectors.joining(":")));
        if (idOf(engine, image.reference()).isEmpty()) {
            long start = System.nanoTime();
            new ImageLayer(parent, image.reference(), "program", image.rehearsal())
                    .make(engine, new ByteArrayInputStream(tar(libraries)));
            DockerRuns.removeOldImages(engine);
            options.notes()
                    .accept("created the image %s in %.1f s"
                            .formatted(image.reference(), (System.nanoTime() - start) / 1e9));
        }
        return image;
    }

    /** Returns the command that runs one of our programs with this heap size. */
    public List<String> program(long heapBytes, String main, List<String> arguments) {
        Stream<String> machine = Stream.of(
                java, "-XX:SharedArchiveFile=" + ARCHIVE, "-Xshare:auto", "-Xms" + heapBytes, "-Xmx" + heapBytes);
        return Stream.of(machine, options(), Stream.of("-cp", classPath, main), arguments.stream())
                .flatMap(each -> each)
                .toList();
    }

    /** Returns the command that archives the classes used by processes. */
    private List<String> rehearsal() {
        return Stream.of(
                        Stream.of(java, "-XX:ArchiveClassesAtExit=" + ARCHIVE, "-Xmx128m"),
                        options(),
                        Stream.of("-cp", classPath, TrainingRun.class.getName(), "/tmp/rehearsal"))
                .flatMap(each -> each)
                .toList();
    }

    /**
     * Returns options that reserve standard output for events. The log of the Java machine is turned off completely,
     * because releases of Java without a certain log tag do not start with an option that names it. Fatal errors are
     * printed in any case.
     */
    private static Stream<String> options() {
        return Stream.of(
                "-Xlog:disable",
                "-XX:+DisplayVMOutputToStderr",
                "-XX:+UseSerialGC",
                // The first compiler only: see Main.
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-XX:+ExitOnOutOfMemoryError");
    }

    private static byte[] tar(List<Library> libraries) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Tarball tar = new Tarball(bytes)) {
            for (Library library : libraries) {
                tar.file(LIBRARIES.substring(1) + "/" + library.name(), library.content(), 0444, 0);
            }
            tar.folder(VOLUME.substring(1), 0700, Tarball.USER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Returns the engine's identifier of an image that it has just been asked to create.
     *
     * @throws FleetException when it does not have the image
     */
    static String idOfCreated(DockerEngine engine, String reference) {
        return idOf(engine, reference)
                .orElseThrow(() -> new FleetException("Docker must have the image " + reference
                        + " after creating it, but does not, and reported no error; check its log and its free disk"
                        + " space"));
    }

    /** Returns the engine's identifier of an image; empty if it does not have the image. */
    static Optional<String> idOf(DockerEngine engine, String reference) {
        return engine.call("look for the image " + reference, () -> {
            try {
                return Optional.of(
                        engine.client().inspectImageCmd(reference).exec().getId());
            } catch (NotFoundException e) {
                return Optional.empty();
            }
        });
    }
}
