package dev.drydock.regression.build;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The Maven artifacts that a finished build has packed without making them. Their descriptors show what was resolved, whatever
 * the profiles, properties and transitive dependencies were.
 */
final class PackedLibraries {
    private static final Pattern DESCRIPTOR = Pattern.compile("META-INF/maven/[^/]+/[^/]+/pom\\.properties");
    private static final Pattern VALUE = Pattern.compile("(?m)^(\\w+)=(\\S+)");

    /** @param name the group and the artifact, as in {@code org.example:queue} */
    private record Artifact(String name, String version) {}

    private final Path top;
    private final Map<String, List<Path>> projects;
    private final List<Artifact> taken;

    /**
     * @param top the folder whose projects may have made an artifact
     * @param jars the result of the build
     * @param current accepts the folders of the modules whose output may be this build's
     */
    PackedLibraries(Path top, List<Path> jars, Predicate<Path> current) {
        this.top = top;
        List<Path> files = BenchmarkJars.files(top, name -> name.startsWith("pom.") || BenchmarkJars.isJar(name));
        this.projects =
                files.stream().filter(file -> file.endsWith("pom.xml")).collect(Collectors.groupingBy(Poms::nameOf));
        Map<Path, List<Path>> outputs = files.stream()
                .filter(file -> BenchmarkJars.isJar(file.getFileName().toString()))
                .collect(Collectors.groupingBy(jar -> jar.getParent().resolveSibling("pom.xml")));
        List<Artifact> archived = files.stream()
                .filter(file -> file.endsWith("maven-archiver/pom.properties"))
                .map(file -> parse(Poms.read(file)))
                .toList();
        this.taken = jars.stream()
                .flatMap(jar -> in(jar).stream())
                .distinct()
                .filter(artifact -> poms(artifact).stream()
                        .filter(pom -> current.test(pom.getParent()))
                        .noneMatch(pom -> archived.contains(artifact)
                                || isLatest(artifact, outputs.getOrDefault(pom, List.of()))))
                .toList();
    }

    /** Lists those that have a project in the folder, as in {@code 1.0 of lib/pom.xml}. */
    List<String> ofOwnProjects() {
        return taken.stream()
                .flatMap(artifact ->
                        poms(artifact).stream().map(pom -> artifact.version() + " of " + top.relativize(pom)))
                .toList();
    }

    boolean hasSnapshots() {
        return taken.stream().anyMatch(artifact -> artifact.version().endsWith("SNAPSHOT"));
    }

    private List<Path> poms(Artifact artifact) {
        return projects.getOrDefault(artifact.name(), List.of());
    }

    /** For plugins that leave no note of what they archived. The output may still have jars of earlier versions. */
    private static boolean isLatest(Artifact artifact, List<Path> output) {
        return output.stream()
                .sorted(Comparator.comparingLong(jar -> -jar.toFile().lastModified()))
                .flatMap(jar -> in(jar).stream())
                .filter(other -> other.name().equals(artifact.name()))
                .limit(1)
                .anyMatch(artifact::equals);
    }

    private static List<Artifact> in(Path jar) {
        List<Artifact> artifacts = new ArrayList<>();
        try (ZipFile file = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(file.entries())) {
                if (DESCRIPTOR.matcher(entry.getName()).matches()) {
                    try (InputStream text = file.getInputStream(entry)) {
                        artifacts.add(parse(new String(text.readAllBytes(), StandardCharsets.UTF_8)));
                    }
                }
            }
        } catch (IOException e) {
            // A folder of classes, or a jar that Java could not use either.
        }
        return artifacts;
    }

    private static Artifact parse(String descriptor) {
        Map<String, String> values = VALUE.matcher(descriptor)
                .results()
                .collect(Collectors.toMap(each -> each.group(1), each -> each.group(2), (first, _) -> first));
        return new Artifact(values.get("groupId") + ":" + values.get("artifactId"), values.getOrDefault("version", ""));
    }
}
