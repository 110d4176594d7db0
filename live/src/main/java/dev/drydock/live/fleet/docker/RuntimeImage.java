package dev.drydock.live.fleet.docker;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.ShutdownGuard;
import dev.drydock.live.fleet.TemporaryFolders;
import dev.drydock.live.fleet.image.JavaRuntime;
import dev.drydock.live.fleet.image.RuntimeTree;
import dev.drydock.live.fleet.image.SavedImage;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The base image of the program, built from scratch: a Java runtime and the libraries of this machine that it needs. It
 * is passed to the engine with {@code docker load}, which needs neither a builder nor a registry.
 */
final class RuntimeImage {
    /** The Java command in the image. */
    static final String JAVA = RuntimeTree.JAVA + "/bin/java";

    private static final String REPOSITORY = "drydock-live-runtime";

    private RuntimeImage() {}

    /** Returns the engine's identifier of the image, which is created if it does not exist. */
    static String of(DockerEngine engine, Consumer<String> notes) {
        JavaRuntime runtime = JavaRuntime.running();
        String reference = REPOSITORY + ":" + runtime.digest();
        return LiveImage.idOf(engine, reference).orElseGet(() -> make(engine, runtime, reference, notes));
    }

    private static String make(DockerEngine engine, JavaRuntime runtime, String reference, Consumer<String> notes) {
        notes.accept("creating a Java runtime for containers (only on first use with this JDK, takes some seconds)");
        long start = System.nanoTime();
        Path folder = TemporaryFolders.ofSystem()
                .create("runtime-" + UUID.randomUUID().toString().substring(0, 8));
        ShutdownGuard guard = new ShutdownGuard(() -> TemporaryFolders.remove(folder), 0);
        guard.watch();
        try {
            runtime.create(folder.resolve("java"));
            Path layer = folder.resolve("layer.tar");
            RuntimeTree.write(folder.resolve("java"), layer);
            Path image = folder.resolve("image.tar");
            SavedImage.write(layer, reference, Map.of(ImageLayer.LABEL, "runtime"), image);
            String id = load(engine, image, reference);
            notes.accept("created the image %s: %d MB in %.1f s"
                    .formatted(reference, Files.size(layer) >> 20, (System.nanoTime() - start) / 1e9));
            return id;
        } catch (IOException | UncheckedIOException e) {
            throw new FleetException("cannot write the files of the image: " + e.getMessage(), e);
        } finally {
            guard.remove();
        }
    }

    /** Passes a saved image to the engine, and returns the engine's identifier of it. */
    static String load(DockerEngine engine, Path image, String reference) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(image))) {
            engine.call(
                    "load the image " + reference,
                    () -> engine.client().loadImageCmd(in).exec());
        }
        return LiveImage.idOfCreated(engine, reference);
    }
}
