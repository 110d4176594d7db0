package dev.drydock.regression;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/** The files in the jars and folders of a build. */
public final class BuildFiles {
    /** Files in which build tools note the time, the machine or the commit. */
    private static final Pattern NOTES =
            Pattern.compile("META-INF/(MANIFEST\\.MF|maven/.*)|(.*/)?(git|build-info)\\.properties");

    /** Files that describe their jar, or that programs collect from all jars. */
    private static final Pattern OF_EACH_JAR = Pattern.compile(
            "META-INF/(services/.*|proguard/.*|BenchmarkList|CompilerHints|INDEX\\.LIST|DEPENDENCIES|spring.*|io\\.netty\\..*|[^/]*\\.(SF|RSA|DSA))"
                    + "|reference\\.conf|(.*/)?((module|package)-info\\.class|(?i:[^/]*(license|notice|readme|copyright|about)[^/]*)(?<!\\.class))");

    private static final Pattern VERSIONED = Pattern.compile("META-INF/versions/\\d+/.*(?<!module-info)\\.class");

    private final SortedMap<String, Entry> files = new TreeMap<>();

    /** Further files with the name of an earlier one, and another content. */
    private final List<Entry> later = new ArrayList<>();

    /** The jars whose manifest makes Java load their classes for newer versions. */
    private final List<Path> multiRelease = new ArrayList<>();

    /**
     * A file.
     *
     * @param place its jar or folder
     */
    public record Entry(Path place, String name, long checksum) {
        public boolean isClass() {
            return name.endsWith(".class");
        }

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
        try (JarFile zip = new JarFile(jar.toFile(), false)) {
            if (zip.isMultiRelease()) {
                multiRelease.add(jar);
            }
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
        Entry entry = new Entry(place, name, checksum);
        Entry first = files.putIfAbsent(name, entry);
        if (first != null && first.checksum != checksum && !NOTES.matcher(name).matches()) {
            later.add(entry);
        }
    }

    /** Returns the classes for newer versions that Java never loads, because their jar's manifest lacks Multi-Release. */
    public List<Entry> unusedVersions() {
        return files.values().stream()
                .filter(file -> VERSIONED.matcher(file.name).matches() && !multiRelease.contains(file.place))
                .toList();
    }

    /** Returns the files that Java never loads, because an earlier place has another version. */
    public List<Entry> hidden() {
        return later.stream()
                .filter(file -> !OF_EACH_JAR.matcher(file.name).matches())
                .toList();
    }

    /** Returns the files by their names, such as {@code com/acme/Index.class}. */
    public SortedMap<String, Entry> byName() {
        return Collections.unmodifiableSortedMap(files);
    }

    /** Returns a checksum that stays the same if the same code is built again, unlike that of a jar. */
    public String checksum() {
        CRC32 all = new CRC32();
        Stream.concat(files.values().stream(), later.stream())
                .filter(file -> !NOTES.matcher(file.name).matches())
                .forEach(
                        file -> all.update((file.name + "\0" + file.checksum + "\0").getBytes(StandardCharsets.UTF_8)));
        all.update(new byte[multiRelease.size()]);
        return HexFormat.of().toHexDigits((int) all.getValue());
    }
}
