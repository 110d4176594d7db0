package dev.drydock.scenario.run;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.files.Digest;
import dev.drydock.scenario.library.CodeFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The digest of one jar or folder of code. Every file in it counts, apart from what says when and how it was packed. */
final class CodeDigest {
    private static final String MANIFEST = "META-INF/MANIFEST.MF";
    private static final Pattern MAVEN = Pattern.compile("META-INF/maven/.+/pom\\.(xml|properties)");
    private static final Pattern PACKING = Pattern.compile(
            "(?i)((Manifest|Archiver|Ant)-Version|(Created|Built)-By|Build-(Jdk|Jdk-Spec|Date|Time|Timestamp)"
                    + "|Bnd-LastModified): .*|");

    private CodeDigest() {}

    /** @throws EnvironmentException if it cannot be read */
    static String of(Path place) {
        try {
            Digest digest = new Digest();
            (Files.isDirectory(place) ? ofFolder(place) : ofJar(place)).forEach((name, content) -> {
                if (!content.isEmpty() && !MAVEN.matcher(name).matches()) {
                    digest.add(name + " " + content + "\n");
                }
            });
            return digest.brief();
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + place + ", which has code of this run", e);
        }
    }

    private static SortedMap<String, String> ofJar(Path jar) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().equals(MANIFEST)) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        files.put(MANIFEST, attributes(in.readAllBytes()));
                    }
                } else if (!entry.isDirectory()) {
                    files.put(entry.getName(), entry.getSize() + " " + entry.getCrc());
                }
            }
        }
        return files;
    }

    private static SortedMap<String, String> ofFolder(Path folder) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        for (Map.Entry<String, Path> file : CodeFolder.files(folder).entrySet()) {
            byte[] bytes = Files.readAllBytes(file.getValue());
            CRC32 sum = new CRC32();
            sum.update(bytes);
            files.put(
                    file.getKey(),
                    file.getKey().equals(MANIFEST) ? attributes(bytes) : bytes.length + " " + sum.getValue());
        }
        return files;
    }

    /** Returns the attributes of a manifest that no packing tool adds by itself. */
    private static String attributes(byte[] manifest) {
        return new String(manifest, StandardCharsets.ISO_8859_1)
                .replaceAll("\\r?\\n ", "")
                .lines()
                .filter(line -> !PACKING.matcher(line).matches())
                .collect(Collectors.joining("\n"));
    }
}
