package dev.drydock.regression.build;

import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The POMs that Maven reads when it builds a folder. */
final class Poms {
    private static final Pattern MODULE = Pattern.compile("<(?:module|subproject)>([^<\\x00]+)<");
    private static final Pattern COMMENT = Pattern.compile("<!--.*?-->", Pattern.DOTALL);
    private static final Pattern PROFILES = Pattern.compile("<profiles>.*?</profiles>", Pattern.DOTALL);
    private static final Pattern PARENT = Pattern.compile("<parent>.*?</parent>", Pattern.DOTALL);
    private static final Pattern PATH = Pattern.compile("<relativePath>([^<\\x00]+)<");
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>[^<]+<");
    private static final Pattern VERSIONED = Pattern.compile("(<artifactId>[^<]+<)/artifactId>\\s*<version>[^<]+<");

    private final Map<Path, String> built = new HashMap<>();
    private final Map<Path, String> parents = new HashMap<>();

    /** Accepts the POMs that count, of those that only a profile lists. */
    private final Predicate<Path> active;

    /** Includes the modules of all profiles. */
    Poms(Path folder) {
        this(folder, _ -> true);
    }

    private Poms(Path folder, Predicate<Path> active) {
        this.active = active;
        addModule(folder);
    }

    /** Returns those of a build that has just run in a new checkout, whose output shows which profiles were active. */
    static Poms afterBuild(Path folder) {
        return new Poms(
                folder,
                pom -> new Poms(pom)
                        .built.keySet().stream().anyMatch(each -> Files.isDirectory(each.resolveSibling("target"))));
    }

    /** Returns all their texts. */
    String text() {
        return String.join("\n", built.values()) + String.join("\n", parents.values());
    }

    /** Returns a test for the POMs whose artifacts the build names without building them, so that it takes installed jars. */
    Predicate<Path> installed() {
        Set<String> own = built.values().stream().map(Poms::artifactOf).collect(Collectors.toSet());
        String named = PARENT.matcher(text()).replaceAll("");
        return pom -> {
            String artifact = artifactOf(read(pom));
            return !artifact.isEmpty()
                    && !own.contains(artifact)
                    && !parents.containsKey(file(pom))
                    && named.contains(artifact);
        };
    }

    boolean builds(Path folder) {
        return built.containsKey(file(folder));
    }

    /** Returns true if the build may take a snapshot from elsewhere, so that the same commit can give other jars tomorrow. */
    boolean takesSnapshots() {
        Set<String> own = Stream.concat(built.values().stream(), parents.values().stream())
                .map(Poms::artifactOf)
                .collect(Collectors.toSet());
        String others = VERSIONED.matcher(text()).replaceAll(each -> own.contains(each.group(1)) ? "" : "$0");
        // A dependency on ${project.version} is a snapshot if the project is one.
        return others.contains("SNAPSHOT") || (others.contains("${project.version}") && text().contains("SNAPSHOT"));
    }

    private static String artifactOf(String text) {
        Matcher own = ARTIFACT.matcher(PARENT.matcher(text).replaceFirst(""));
        return own.find() ? own.group() : "";
    }

    private void addModule(Path place) {
        Path pom = file(place);
        String text = read(pom);
        if (built.putIfAbsent(pom, text) == null) {
            modules(pom, PROFILES.matcher(text).replaceAll("")).forEach(this::addModule);
            modules(pom, text)
                    .filter(module -> !built.containsKey(module) && active.test(module))
                    .forEach(this::addModule);
            addParentOf(pom, text);
        }
    }

    private static Stream<Path> modules(Path pom, String text) {
        return MODULE.matcher(text)
                .results()
                .map(module -> file(pom.resolveSibling(module.group(1).strip())));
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
