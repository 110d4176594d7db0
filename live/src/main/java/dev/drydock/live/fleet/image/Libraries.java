package dev.drydock.live.fleet.image;

import dev.drydock.live.fleet.FleetException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The jars of a run's processes, as they go into an image. */
public final class Libraries {
    /** Folders between a module and its classes. */
    private static final Set<String> OF_BUILDS = Set.of("target", "classes", "test-classes");

    private Libraries() {}

    /** A jar. */
    public static final class Library {
        private final String name;
        private final byte[] content;

        private Library(String name, byte[] content) {
            this.name = name;
            this.content = content;
        }

        /** Returns the file name. */
        public String name() {
            return name;
        }

        /** Returns the content, which must not be changed. */
        public byte[] content() {
            return content;
        }
    }

    /** Reads the jars at these locations, in order; folders are packed into jars. */
    public static List<Library> of(List<Path> places) {
        List<Library> libraries = new ArrayList<>();
        for (Path place : places) {
            // The number distinguishes files with the same name, and preserves the order of the class path.
            String number = "%02d-".formatted(libraries.size());
            try {
                libraries.add(
                        Files.isDirectory(place)
                                ? new Library(number + folderName(place) + ".jar", jar(place))
                                : new Library(number + place.getFileName(), Files.readAllBytes(place)));
            } catch (IOException e) {
                throw new FleetException("cannot read the library " + place + ": " + e.getMessage(), e);
            }
        }
        return libraries;
    }

    /** Returns the name of a module, such as {@code live} for {@code live/target/classes}. */
    static String folderName(Path folder) {
        Path module = folder.toAbsolutePath().normalize();
        while (module.getParent() != null
                && OF_BUILDS.contains(module.getFileName().toString())) {
            module = module.getParent();
        }
        return String.valueOf(module.getFileName());
    }

    private static byte[] jar(Path folder) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes);
                Stream<Path> walk = Files.walk(folder)) {
            zip.setMethod(ZipOutputStream.STORED);
            for (Path file : walk.filter(Files::isRegularFile).sorted().toList()) {
                store(zip, folder.relativize(file).toString(), Files.readAllBytes(file));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return bytes.toByteArray();
    }

    private static void store(ZipOutputStream zip, String name, byte[] content) throws IOException {
        CRC32 sum = new CRC32();
        sum.update(content);
        ZipEntry entry = new ZipEntry(name);
        entry.setSize(content.length);
        entry.setCrc(sum.getValue());
        entry.setTime(0);
        zip.putNextEntry(entry);
        zip.write(content);
        zip.closeEntry();
    }
}
