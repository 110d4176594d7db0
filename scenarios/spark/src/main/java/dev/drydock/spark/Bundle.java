package dev.drydock.spark;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * One zip file with all that a worker needs: Drydock, its libraries, the plug-ins and the scenario's files. It uses only
 * the JDK, because an executor unpacks it before Drydock is loaded.
 */
final class Bundle {
    private static final String CLASS_PATH = "lib";
    private static final String INPUTS = "inputs";

    private Bundle() {}

    /**
     * Writes a bundle.
     *
     * @param jars Drydock's class path
     * @param inputs the files that {@code RunInputs} has copied
     */
    static void pack(Path file, List<Path> jars, List<Path> inputs) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            // Jars are compressed already.
            zip.setLevel(Deflater.NO_COMPRESSION);
            add(zip, CLASS_PATH, jars);
            add(zip, INPUTS, inputs);
        }
    }

    private static void add(ZipOutputStream zip, String folder, List<Path> files) throws IOException {
        for (Path file : files) {
            zip.putNextEntry(new ZipEntry(folder + "/" + file.getFileName()));
            Files.copy(file, zip);
        }
    }

    /** Unpacks a bundle into a new folder beside it, which Spark removes with the application's other files. */
    static Path unpack(Path file) throws IOException {
        Path folder = Files.createTempDirectory(file.toAbsolutePath().getParent(), "drydock")
                .normalize();
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = folder.resolve(entry.getName()).normalize();
                if (!target.startsWith(folder)) {
                    throw new IOException(file + " must have only files below it, not " + entry.getName());
                }
                Files.createDirectories(target.getParent());
                Files.copy(zip, target);
            }
        }
        return folder;
    }

    /** Returns Drydock's class path in an unpacked bundle. */
    static List<Path> classPath(Path folder) throws IOException {
        return Jars.in(folder.resolve(CLASS_PATH));
    }

    /** Returns the folder of the run's files in an unpacked bundle. */
    static Path inputs(Path folder) {
        return folder.resolve(INPUTS);
    }
}
