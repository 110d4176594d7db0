package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * User options for builds.
 *
 * @param folder working folder of the command; relative paths start here
 * @param jar value of {@code --jar}: a jar, or a folder of jars
 * @param command value of {@code --build}: a shell command that builds a checkout
 * @param scenarios true if scenarios are measured instead of methods; a build then contains Drydock itself
 * @param plugins values of {@code --plugin}, for scenarios
 * @param files the other files that the command names, which a build must leave in place
 * @param notes receives sentences for the user, such as {@code Building 728fead ...}
 */
public record BuildOptions(
        Path folder,
        Optional<Path> jar,
        Optional<String> command,
        boolean scenarios,
        List<Path> plugins,
        List<Path> files,
        Consumer<String> notes) {
    public BuildOptions {
        plugins = List.copyOf(plugins);
        files = List.copyOf(files);
    }

    /** Returns true if the user's command may create plug-ins, which are then needed in their places. */
    boolean buildsPlugins() {
        return command.isPresent() && !plugins.isEmpty();
    }

    /** Lists the absolute paths of all files that the command names. */
    Stream<Path> paths() {
        return Stream.of(jar.stream().toList(), plugins, files)
                .flatMap(List::stream)
                .map(folder::resolve);
    }

    /** Warns if a jar of the new build may lack the latest changes. */
    void warnIfOutdated(Path jar) throws IOException {
        warnIfOutdated(jar, file -> true);
    }

    /** Warns only if the newer file is one that matters. */
    void warnIfOutdated(Path jar, Predicate<String> matters) throws IOException {
        try {
            Checkout.inputNewerThan(folder.resolve(jar).normalize())
                    .filter(matters)
                    .ifPresent(source -> notes.accept("warning: " + jar + " is older than " + source
                            + " and was not rebuilt. If it should be, give --build a command that creates it."));
        } catch (EnvironmentException e) {
            notes.accept("warning: " + jar + " may be outdated: " + e.getMessage());
        }
    }

    /** Warns about files that the copy of a build does not use. */
    void warnOfUnused(String name, List<Path> jars) {
        warnOfFolders(name, jars);
        BuildFiles files = new BuildFiles(new Build(name, jars));
        files.unusedVersions().stream()
                .findFirst()
                .ifPresent(unused -> notes.accept("warning: " + name + " never loads classes such as " + unused.name()
                        + ". To measure them, add Multi-Release: true to its manifest."));
        Set<List<Path>> named = new HashSet<>();
        for (BuildFiles.Entry hidden : files.hidden()) {
            Path used = files.byName().get(hidden.name()).place();
            if (named.add(List.of(used, hidden.place()))) {
                notes.accept("warning: " + name + " uses " + hidden.name() + " of " + BuildCache.originalName(used)
                        + ", not that of " + BuildCache.originalName(hidden.place())
                        + ". If one jar is outdated, remove it.");
            }
        }
    }

    /** Warns about folders that the copy of a build lacks. Java still finds the absolute ones, in their current state. */
    private void warnOfFolders(String name, List<Path> jars) {
        jars.stream()
                .flatMap(ClassPath::folders)
                .distinct()
                .collect(Collectors.partitioningBy(ClassPath::isAbsolute))
                .forEach((absolute, folders) -> {
                    if (!folders.isEmpty()) {
                        notes.accept("warning: " + name
                                + (absolute ? " loads today's files, not those of its build, from" : " runs without")
                                + " the folders of its Class-Path (" + String.join(", ", folders)
                                + "). If it needs their files, pack them into a jar.");
                    }
                });
    }
}
