package dev.drydock.regression.build;

import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The POMs that Maven reads when it builds a folder. */
final class Poms {
    private static final Pattern MODULE = Pattern.compile("<(?:module|subproject)>([^<\\x00]+)<");
    private static final Pattern COMMENT = Pattern.compile("<!--.*?-->", Pattern.DOTALL);
    private static final Pattern PARENT = Pattern.compile("<parent>.*?</parent>", Pattern.DOTALL);
    private static final Pattern PATH = Pattern.compile("<relativePath>([^<\\x00]+)<");

    /** What follows a project's own coordinates, and has those of others. */
    private static final Pattern REST = Pattern.compile("<(dependenc|build>|profiles>|reporting>).*", Pattern.DOTALL);

    /** The coordinates of another project. */
    private static final Pattern USED = Pattern.compile(
            "<(?:%1$s)>.*?(?=</?(?:%1$s|configuration|executions)>)"
                    .formatted("dependency|parent|plugin|path|annotationProcessorPath|artifactItem"),
            Pattern.DOTALL);

    private static final Pattern PLUGIN = Pattern.compile("<plugin>.*?</plugin>", Pattern.DOTALL);
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]+)}");

    /** A range, or the newest version. */
    private static final Pattern NEWEST = Pattern.compile(",|^(LATEST|RELEASE)$");

    private final Map<Path, String> built = new HashMap<>();
    private final Map<Path, String> parents = new HashMap<>();

    Poms(Path folder) {
        addModule(folder);
    }

    /** Returns all their texts. */
    String text() {
        return String.join("\n", built.values()) + String.join("\n", parents.values());
    }

    /** Returns the group and the artifact of a project, as in {@code org.example:queue}. */
    static String nameOf(Path pom) {
        String head = REST.matcher(read(pom)).replaceFirst("");
        // The parent's group comes last, because it is only the default.
        String name = nameIn(PARENT.matcher(head).replaceFirst("") + head);
        return PROPERTY.matcher(name)
                .replaceAll(property -> Matcher.quoteReplacement(values(key(property), head + new Poms(pom).text())
                        .findFirst()
                        .orElse("")));
    }

    private static String nameIn(String text) {
        return values("groupId", text).findFirst().orElse("") + ":"
                + values("artifactId", text).findFirst().orElse("");
    }

    /** Lists the folders that Maven may build. If a module cannot be found, as when a property names it, any POM may be meant. */
    static List<Path> folders(Path project) {
        Set<Path> poms = new HashSet<>(new Poms(project).built.keySet());
        if (poms.removeIf(pom -> !Files.isRegularFile(pom))) {
            poms.addAll(BenchmarkJars.files(project, name -> name.startsWith("pom") && name.endsWith(".xml")));
        }
        return poms.stream().map(Path::getParent).toList();
    }

    boolean builds(Path folder) {
        return built.containsKey(file(folder));
    }

    /** Returns true if the build may take a snapshot or the newest of a range, so that the same commit can give other jars tomorrow. */
    boolean hasOpenVersions() {
        Set<String> own = Stream.concat(built.keySet().stream(), parents.keySet().stream())
                .map(Poms::nameOf)
                .collect(Collectors.toSet());
        String definitions = USED.matcher(PLUGIN.matcher(text()).replaceAll("")).replaceAll("");
        return USED.matcher(text()).results().map(MatchResult::group).anyMatch(used -> {
            String name = nameIn(used);
            // As in ${project.groupId}.
            boolean isOwn = name.startsWith("${project.")
                    ? own.stream().anyMatch(each -> each.endsWith(name.substring(name.indexOf(':'))))
                    : own.contains(name);
            return values("version", used)
                    .flatMap(version -> parts(version, definitions, new HashSet<>()))
                    .anyMatch(part -> NEWEST.matcher(part).find() || (!isOwn && part.contains("SNAPSHOT")));
        });
    }

    /** Lists a version, and the values that its properties have in any module or profile. */
    private static Stream<String> parts(String version, String definitions, Set<String> seen) {
        return Stream.concat(
                Stream.of(version),
                PROPERTY.matcher(version)
                        .results()
                        .map(Poms::key)
                        .filter(seen::add)
                        .flatMap(key -> values(key, definitions))
                        .flatMap(value -> parts(value, definitions, seen)));
    }

    /** Returns the element that defines a property. */
    private static String key(MatchResult property) {
        return property.group(1).replaceFirst("^project\\.(parent\\.)?", "");
    }

    private static Stream<String> values(String element, String text) {
        return Pattern.compile("<" + Pattern.quote(element) + ">([^<]+)<")
                .matcher(text)
                .results()
                .map(value -> value.group(1).strip());
    }

    private void addModule(Path place) {
        Path pom = file(place);
        String text = read(pom);
        if (built.putIfAbsent(pom, text) == null) {
            MODULE.matcher(text)
                    .results()
                    .forEach(module ->
                            addModule(pom.resolveSibling(module.group(1).strip())));
            addParentOf(pom, text);
        }
    }

    private void addParentOf(Path child, String childText) {
        Matcher parent = PARENT.matcher(childText);
        if (parent.find() && !parent.group().contains("<relativePath/>")) {
            Matcher path = PATH.matcher(parent.group());
            Path pom = file(child.resolveSibling(path.find() ? path.group(1).strip() : ".."));
            String text = read(pom);
            if (parents.putIfAbsent(pom, text) == null) {
                addParentOf(pom, text);
            }
        }
    }

    private static Path file(Path place) {
        return FileTree.real(Files.isDirectory(place) ? place.resolve("pom.xml") : place);
    }

    /** Reads a build file without its XML comments; empty if it is missing or unreadable. */
    static String read(Path file) {
        try {
            return COMMENT.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                    .replaceAll("");
        } catch (IOException e) {
            return "";
        }
    }
}
