package dev.drydock.packages;

import dev.drydock.build.Pom;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A Maven repository with Drydock's own artifacts, from which projects are built without a checkout.
 *
 * @param javadoc the folder that {@link Javadoc} has written
 * @param date of the files in the jars of Javadoc
 */
record MavenRepository(Path checkout, Path folder, Path javadoc, Instant date) {
    /** Without it, Maven cannot read the poms of its children. */
    private static final String SECOND_PARENT = "sim-core/deterministic";

    /** Writes the parents, the BOM, the former names, and every library that {@code drydock-packages} depends on. */
    void write() throws IOException {
        Pom project = Pom.of(checkout);
        add(project, ".pom", Files.readAllBytes(project.file()));
        for (String name : project.texts("/project/modules/module")) {
            Pom module = Pom.of(checkout.resolve(name));
            Optional<Path> jar = ClassPath.jar(fileName(module, ".jar"));
            // The other jar on the class path is a tool of this build.
            boolean isLibrary = jar.isPresent() && !module.artifact().equals("drydock-build");
            if (isLibrary || name.startsWith("scenarios/packages/") || name.equals(SECOND_PARENT)) {
                add(module, ".pom", Files.readAllBytes(module.file()));
            }
            if (isLibrary) {
                addJars(module, jar.get());
            }
        }
    }

    private void addJars(Pom module, Path jar) throws IOException {
        add(module, ".jar", Files.readAllBytes(jar));
        add(module, "-sources.jar", Files.readAllBytes(jar.resolveSibling(fileName(module, "-sources.jar"))));
        List<String> pages = pagesOf(jar);
        if (!pages.isEmpty()) {
            add(module, "-javadoc.jar", zipped(pages));
        }
    }

    /** Returns the pages about the packages of a jar; none if it has no public API. */
    private List<String> pagesOf(Path jar) throws IOException {
        Set<String> packages;
        try (ZipFile classes = new ZipFile(jar.toFile())) {
            packages = classes.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .map(MavenRepository::parent)
                    .collect(Collectors.toSet());
        }
        try (Stream<Path> walk = Files.walk(javadoc)) {
            return walk.filter(Files::isRegularFile)
                    .map(file -> javadoc.relativize(file).toString().replace('\\', '/'))
                    .filter(name -> packages.contains(parent(name)))
                    .sorted()
                    .toList();
        }
    }

    private static String parent(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    /** Packs pages with the file by which editors recognize Javadoc. */
    private byte[] zipped(List<String> pages) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name :
                    Stream.concat(Stream.of("element-list"), pages.stream()).toList()) {
                ZipEntry entry = new ZipEntry(name);
                entry.setTime(date.toEpochMilli());
                zip.putNextEntry(entry);
                Files.copy(javadoc.resolve(name), zip);
            }
        }
        return bytes.toByteArray();
    }

    /** Writes a file with its checksum, without which Maven warns. */
    private void add(Pom module, String ending, byte[] content) throws IOException {
        Path place = Files.createDirectories(
                folder.resolve("dev/drydock").resolve(module.artifact()).resolve(module.version()));
        Files.write(place.resolve(fileName(module, ending)), content);
        Files.writeString(place.resolve(fileName(module, ending + ".sha1")), DigestUtils.sha1Hex(content));
    }

    private static String fileName(Pom module, String ending) {
        return module.artifact() + "-" + module.version() + ending;
    }
}
