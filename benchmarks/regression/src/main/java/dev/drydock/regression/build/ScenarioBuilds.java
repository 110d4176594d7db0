package dev.drydock.regression.build;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FileTree;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildFiles;
import dev.drydock.regression.BuildNames;
import dev.drydock.regression.build.BuildCache.Kept;
import dev.drydock.regression.build.ProjectBuilds.Built;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Class paths that can run scenarios: they contain a version of Drydock and the user's plug-ins. A build without
 * Drydock is treated as another version of the first plug-in, and runs with the installed Drydock.
 */
record ScenarioBuilds(BuildOptions options, BuildHost machine, BuildCache kept) {
    private static final String PROVIDERS = "META-INF/services/dev.drydock.";

    /** The running Drydock with the plug-ins. */
    Build current() throws IOException {
        Kept application = kept.copy(machine.application());
        if (options.plugins().isEmpty()) {
            return new Build(installed(application), application.classPath());
        }
        Path first = options.plugins().get(0);
        Kept plugin = plugin(first);
        return joined(
                BuildNames.ofFile(first.toString(), plugin.checksum()), application.classPath(), plugin.classPath());
    }

    /** Adds to a build what it lacks to run scenarios. */
    Build complete(Built built) throws IOException {
        List<Path> classPath = built.kept().classPath();
        if (ClassPath.contains(classPath, ClassPath.DRYDOCK)) {
            options.plugins().stream()
                    .limit(1)
                    .forEach(plugin -> options.notes()
                            .accept("warning: " + built.name() + " is a build of Drydock, so it runs today's " + plugin
                                    + "."));
            List<Path> plugins = plugins(0);
            return new Build(built.name(), join(classPath, plugins), plugins);
        }
        if (options.plugins().isEmpty()) {
            throw new InputException(
                    built.name() + " must contain Drydock to run scenarios, but does not. If it is a plug-in,"
                            + " name the newer version of it with --plugin.");
        }
        return joined(built.name(), kept.copy(machine.application()).classPath(), classPath);
    }

    /** Returns Drydock with a version of the first plug-in. */
    private Build joined(String name, List<Path> application, List<Path> first) throws IOException {
        List<Path> plugins = join(first, plugins(1));
        Build build = new Build(name, join(application, plugins), plugins);
        // Plug-ins without a provider of Drydock's run only in gRPC's loader, which has their own libraries.
        if (new BuildFiles(new Build(name, plugins))
                .byName().keySet().stream().anyMatch(file -> file.startsWith(PROVIDERS))) {
            warnOfLibraries(build);
        }
        return build;
    }

    /** As in a run, Drydock's libraries come first. */
    private void warnOfLibraries(Build build) {
        BuildFiles files = new BuildFiles(build);
        List<String> unused = files.hidden().stream()
                .filter(each -> each.isClass()
                        && !build.plugins()
                                .contains(files.byName().get(each.name()).place()))
                .map(BuildFiles.Entry::place)
                .filter(build.plugins()::contains)
                .distinct()
                .map(BuildCache::originalName)
                .toList();
        if (!unused.isEmpty()) {
            options.notes()
                    .accept("warning: " + build.name() + " runs with Drydock's versions of classes in "
                            + String.join(", ", unused) + ". To measure its own, relocate their packages.");
        }
    }

    /** Takes the build of --jar, which {@link #complete} puts in place of the first plug-in. */
    void warnIfPluginIsReplaced(Built built) throws IOException {
        if (options.plugins().isEmpty() || ClassPath.contains(built.kept().classPath(), ClassPath.DRYDOCK)) {
            return;
        }
        Path jar = options.jar().orElseThrow();
        Path first = options.plugins().getFirst();
        if (!FileTree.isSame(options.folder().resolve(first), options.folder().resolve(jar))) {
            options.notes()
                    .accept("warning: " + jar + " is measured in place of " + first
                            + "; remove --jar to measure that.");
        }
    }

    /** Name of the commit from which the installed Drydock was built. */
    private String installed(Kept application) {
        Optional<Checkout> checkout =
                machine.home().isPresent() ? Checkout.around(machine.home().get()) : Optional.empty();
        Optional<String> head = checkout.isPresent() ? checkout.get().commit("HEAD") : Optional.empty();
        if (head.isEmpty()) {
            return BuildNames.ofFile("drydock", application.checksum());
        }
        String name = checkout.get().shortName(head.get());
        return checkout.get().changes().any() ? BuildNames.changed(name, application.checksum()) : name;
    }

    private List<Path> plugins(int from) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (Path each : options.plugins().subList(from, options.plugins().size())) {
            jars.addAll(plugin(each).classPath());
        }
        return jars;
    }

    private Kept plugin(Path jar) throws IOException {
        Kept copy = kept.copy(ClassPath.of(options.folder().resolve(jar), jar.toString()));
        options.warnIfOutdated(jar);
        options.warnOfUnused(jar.toString(), copy.classPath());
        return copy;
    }

    private static List<Path> join(List<Path> first, List<Path> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
