package dev.drydock.regression.build;

import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]+)<");
    private static final Pattern GROUP = Pattern.compile("<groupId>([^<]+)<");

    /** What follows a project's own coordinates, and has those of others. */
    private static final Pattern REST = Pattern.compile("<(dependenc|build>|profiles>|reporting>).*", Pattern.DOTALL);

    /** A version or a property that is a range, or names the newest version. */
    private static final Pattern OPEN =
            Pattern.compile("<(?!jdk>)[\\w.-]+>\\s*([\\[(][^<,]*,[^<]*[\\])]|LATEST|RELEASE)\\s*<");

    /** The enforcer's ranges are those of tools. */
    private static final Pattern RULES = Pattern.compile("<rules>.*?</rules>", Pattern.DOTALL);

    private static final Pattern VERSIONED = Pattern.compile("<artifactId>([^<]+)</artifactId>\\s*<version>[^<]+<");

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
        Matcher group = GROUP.matcher(PARENT.matcher(head).replaceFirst("") + head);
        return (group.find() ? group.group(1).strip() : "") + ":" + artifactOf(read(pom));
    }

    /** Returns the folders of all modules. */
    List<Path> modules() {
        return built.keySet().stream().map(Path::getParent).toList();
    }

    boolean builds(Path folder) {
        return built.containsKey(file(folder));
    }

    /** Returns true if the build may take a snapshot or the newest of a range, so that the same commit can give other jars tomorrow. */
    boolean hasOpenVersions() {
        Set<String> own = Stream.concat(built.values().stream(), parents.values().stream())
                .map(Poms::artifactOf)
                .collect(Collectors.toSet());
        String others = VERSIONED.matcher(text()).replaceAll(each -> own.contains(each.group(1)) ? "" : "$0");
        // A dependency on ${project.version} is a snapshot if the project is one.
        return others.contains("SNAPSHOT")
                || (others.contains("${project.version}") && text().contains("SNAPSHOT"))
                || OPEN.matcher(RULES.matcher(others).replaceAll("")).find();
    }

    private static String artifactOf(String text) {
        Matcher own = ARTIFACT.matcher(PARENT.matcher(text).replaceFirst(""));
        return own.find() ? own.group(1).strip() : "";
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
