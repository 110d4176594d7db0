package dev.drydock.regression;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/** The files in the jars and folders of a build. */
public final class BuildFiles {
    /** Files in which build tools note the time, the machine or the commit. */
    private static final Pattern NOTES =
            Pattern.compile("META-INF/(MANIFEST\\.MF|maven/.*)|(.*/)?(git|build-info)\\.properties");

    private final SortedMap<String, Entry> files = new TreeMap<>();

    /**
     * A file.
     *
     * @param place its jar or folder
     */
    public record Entry(Path place, String name, long checksum) {
        /** Reads its content. */
        public byte[] bytes() throws IOException {
            if (Files.isDirectory(place)) {
                return Files.readAllBytes(place.resolve(name));
            }
            try (ZipFile zip = new ZipFile(place.toFile());
                    InputStream in = zip.getInputStream(zip.getEntry(name))) {
                return in.readAllBytes();
            }
        }
    }

    /** Lists the files. Like Java, it takes the first of each name, and ignores missing and damaged jars. */
    public BuildFiles(Build build) {
        for (Path place : build.classPath()) {
            try {
                if (Files.isDirectory(place)) {
                    addFolder(place);
                } else {
                    addJar(place);
                }
            } catch (IOException | UncheckedIOException e) {
                // The JVM finds no classes here either.
            }
        }
    }

    private void addJar(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            zip.stream()
                    .filter(entry -> !entry.isDirectory())
                    .forEach(entry -> add(jar, entry.getName(), entry.getCrc()));
        }
    }

    private void addFolder(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                CRC32 checksum = new CRC32();
                checksum.update(Files.readAllBytes(file));
                String name = folder.relativize(file)
                        .toString()
                        .replace(file.getFileSystem().getSeparator(), "/");
                add(folder, name, checksum.getValue());
            }
        }
    }

    private void add(Path place, String name, long checksum) {
        files.putIfAbsent(name, new Entry(place, name, checksum));
    }

    /** Returns the files by their names, such as {@code com/acme/Index.class}. */
    public SortedMap<String, Entry> byName() {
        return Collections.unmodifiableSortedMap(files);
    }

    /** Returns a checksum that stays the same if the same code is built again, unlike that of a jar. */
    public String checksum() {
        CRC32 all = new CRC32();
        files.values().stream()
                .filter(file -> !NOTES.matcher(file.name).matches())
                .forEach(
                        file -> all.update((file.name + "\0" + file.checksum + "\0").getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().toHexDigits((int) all.getValue());
    }
}
