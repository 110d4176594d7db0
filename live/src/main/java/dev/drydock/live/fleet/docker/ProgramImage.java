package dev.drydock.live.fleet.docker;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.ShutdownGuard;
import dev.drydock.live.fleet.TemporaryFolders;
import dev.drydock.live.fleet.image.ContentDigest;
import dev.drydock.live.fleet.image.NativeLibraries;
import dev.drydock.live.fleet.image.Tarball;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** The image of a run with a real system: the files of its program on top of the {@link LiveImage}. */
final class ProgramImage {
    /** The folder of the program's files in the image. */
    static final String FOLDER = "/drydock/programs";

    private ProgramImage() {}

    /** Returns the reference of the image, which is created if it does not exist. */
    static String of(DockerEngine engine, LiveImage parent, Installation program, DockerFleet.Options options) {
        try {
            ContentDigest digest = new ContentDigest().add(parent.reference());
            program.image()
                    .ifPresent(image -> digest.add(LiveImage.idOf(engine, image)
                            .orElseThrow(() -> new FleetException(
                                    "the engine has no image " + image + "; run 'docker pull' first"))));
            for (Path file : program.files()) {
                digest.add(file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
            String reference = LiveImage.REPOSITORY + ":" + program.name() + "-" + digest.hex();
            if (LiveImage.idOf(engine, reference).isEmpty()) {
                long start = System.nanoTime();
                // A base image of the user's keeps its own C library.
                List<Path> libraries = options.base().isPresent() ? List.of() : NativeLibraries.of(program);
                make(
                        engine,
                        new ImageLayer(
                                parent.reference(), reference, program.name(), List.of(parent.java(), "-version")),
                        program,
                        libraries);
                options.notes()
                        .accept("created the image %s in %.1f s"
                                .formatted(reference, (System.nanoTime() - start) / 1e9));
            }
            return reference;
        } catch (IOException e) {
            throw new FleetException("cannot put " + program.name() + " into an image: " + e.getMessage(), e);
        }
    }

    private static void make(DockerEngine engine, ImageLayer layer, Installation program, List<Path> libraries)
            throws IOException {
        Path folder = TemporaryFolders.ofSystem()
                .create("program-" + UUID.randomUUID().toString().substring(0, 8));
        ShutdownGuard guard = new ShutdownGuard(() -> TemporaryFolders.remove(folder), 0);
        guard.watch();
        try {
            List<Path> files = program.image().isEmpty()
                    ? program.files()
                    : ImageFiles.copy(engine, program, Files.createDirectory(folder.resolve("files")));
            Path archive = folder.resolve("layer.tar");
            try (Tarball tar = new Tarball(new BufferedOutputStream(Files.newOutputStream(archive), 1 << 16))) {
                for (Path file : files) {
                    tar.copy(FOLDER.substring(1) + "/" + file.getFileName(), file);
                }
                for (Path library : libraries) {
                    tar.copy(library.toString().substring(1), library);
                }
            }
            try (InputStream in = new BufferedInputStream(Files.newInputStream(archive), 1 << 16)) {
                layer.make(engine, in);
            }
        } finally {
            guard.remove();
        }
    }
}
