package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.files.FileTree;
import dev.drydock.regression.BuildNames;
import dev.drydock.regression.build.BuildCache.Kept;
import dev.drydock.regression.build.Locks.Held;
import dev.drydock.regression.turns.BenchmarkJava;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds a project in its current state or at one of its commits. */
final class ProjectBuilds {
    private static final int EXAMPLES = 5;

    private final BuildOptions options;
    private final BuildHost machine;
    private final BuildProject project;
    private final BuildCache kept;
    private final Locks locks;

    ProjectBuilds(BuildOptions options, BuildHost machine, BuildProject project) {
        this.options = options;
        this.machine = machine;
        this.project = project;
        this.kept = new BuildCache(machine.kept());
        this.locks = new Locks(machine.kept().resolve("locks"));
    }

    /**
     * A finished build.
     *
     * @param name of the commit, with {@code +changes} if there are uncommitted changes
     */
    record Built(String name, Kept kept) {}

    /** Builds the checkout in place. */
    Built current() throws IOException {
        Path folder = project.folder();
        Recipe recipe = recipe(folder, folder.toString());
        boolean drydock = options.command().isEmpty() && Recipe.isDrydock(folder);
        Optional<Checkout> checkout = project.checkout();
        Optional<String> head = checkout.isPresent() ? checkout.get().commit("HEAD") : Optional.empty();
        Checkout.Changes changes = checkout.map(Checkout::changes).orElse(Checkout.Changes.NONE);
        boolean changed = changes.any();
        if (head.isPresent() && !changed && !checkout.get().hasNewInputs() && !options.buildsPlugins()) {
            Optional<Kept> known =
                    kept.ofCommit(key(head.get(), Extent.of(checkout.get().top())));
            if (known.isPresent()) {
                return new Built(checkout.get().shortName(head.get()), known.get());
            }
        }
        List<String> untracked =
                head.isPresent() && !changed ? checkout.get().possibleInputs().toList() : List.of();
        String waiting = "Waiting for another Drydock, which builds " + folder + " ...";
        Held lock = locks.take("current " + folder, () -> options.notes().accept(waiting));
        try {
            Kept copy = drydock ? drydock(folder, folder.resolve(recipe.jar().orElseThrow())) : inPlace(folder);
            if (head.isEmpty()) {
                return new Built(BuildNames.ofFile(shown(folder), copy.checksum()), copy);
            }
            String name = checkout.get().shortName(head.get());
            if (!untracked.isEmpty()) {
                options.notes()
                        .accept("warning: the build is named " + name + ", although there are untracked files ("
                                + ListText.first(untracked, EXAMPLES, ", ")
                                + "). Add them to git if the build reads them, or else to .gitignore.");
            }
            if (!changes.onlyNew().isEmpty()) {
                options.notes()
                        .accept("The build's name has +changes only because of untracked files ("
                                + ListText.first(changes.onlyNew(), EXAMPLES, ", ")
                                + "). If a build wrote them, add them to .gitignore.");
            }
            return new Built(changed ? BuildNames.changed(name, copy.checksum()) : name, copy);
        } finally {
            lock.close();
        }
    }

    private Kept inPlace(Path folder) throws IOException {
        String name = shown(folder);
        String log = "current-" + BuildCache.checksum(folder.toString()).substring(0, 8);
        Path top = project.checkout().map(Checkout::top).orElse(folder);
        Instant start = Instant.now();
        List<Path> jars = make(name, log, folder, named().map(this::absolute), kept.log(log + ".pid"), options.notes());
        // Output may be from an earlier "mvn install", and a reproducible jar keeps its date.
        Predicate<Path> current = options.command().isPresent() ? _ -> true : new Poms(folder)::builds;
        Predicate<Path> written = module -> BenchmarkJars.jars(module.resolve("target")).stream()
                .anyMatch(jar -> jar.toFile().lastModified() > start.toEpochMilli());
        warnOfInstalled(name, new PackedLibraries(top, jars, current.or(written)), options.notes());
        Path newest = ClassPath.newest(jars);
        if (Files.getLastModifiedTime(newest).toInstant().isBefore(start)) {
            // An incremental build rightly ignores many other files, unless it has written another jar.
            boolean replaced = BenchmarkJars.successor(newest).isPresent();
            options.warnIfOutdated(newest, file -> replaced || Checkout.isSource(file));
        }
        return kept.copy(jars);
    }

    /** Builds Drydock itself, which takes a minute, but only if a source has changed. */
    private Kept drydock(Path folder, Path jar) throws IOException {
        LauncherLock lock = LauncherLock.take(folder);
        try {
            if (!DrydockSources.areNewer(folder, jar)) {
                return kept.copy(List.of(jar));
            }
            FileTime start = FileTime.from(Instant.now());
            Kept copy = inPlace(folder);
            // Sources changed during the build are newer than this.
            Files.setLastModifiedTime(jar, start);
            return copy;
        } finally {
            lock.close();
        }
    }

    /** Builds a commit in a separate worktree, unless it is cached. */
    Built commit(String commit) throws IOException {
        Checkout checkout = project.checkout().orElseThrow();
        String name = checkout.shortName(commit);
        Extent extent = Extent.of(checkout.top());
        String key = key(commit, extent);
        Optional<Kept> known = kept.ofCommit(key);
        if (known.isPresent()) {
            return new Built(name, known.get());
        }
        String waiting = "Waiting for another Drydock, which builds " + name + " ...";
        Held lock = locks.take(key, () -> options.notes().accept(waiting));
        try {
            known = kept.ofCommit(key);
            if (known.isPresent()) {
                return new Built(name, known.get());
            }
            Worktrees worktrees = new Worktrees(machine.kept().resolve("worktrees"), locks);
            return new Built(
                    name,
                    worktrees.with(
                            key, checkout, extent, commit, (top, pid) -> inWorktree(name, key, extent, top, pid)));
        } finally {
            lock.close();
        }
    }

    private Kept inWorktree(String name, String key, Extent wanted, Path top, Path pid) throws IOException {
        Path folder = project.within(project.folder(), top).orElseThrow();
        if (!Files.isDirectory(folder)) {
            throw new InputException(
                    name + " has no folder " + top.relativize(folder) + ", so it cannot be built there.");
        }
        Optional<Path> jar = namedWithin(top);
        List<String> warnings = new ArrayList<>();
        Consumer<String> warn = options.notes().andThen(warnings::add);
        Extent.of(top).warnings(wanted, name).forEach(warn);
        Map<Path, String> committed = jar.filter(Files::exists).isPresent() ? BenchmarkJars.present(folder) : Map.of();
        List<Path> jars = make(name, key, folder, jar, pid, warn);
        jar.filter(named -> committed.containsKey(named) && !BenchmarkJars.isWritten(named, committed))
                .ifPresent(named -> warn.accept(unwritten(name, folder.relativize(named))));
        PackedLibraries libraries = new PackedLibraries(top, jars, _ -> true);
        warnOfInstalled(name, libraries, warn);
        // A cached build would lose its warnings, and keep outdated libraries.
        return warnings.isEmpty() && !libraries.hasSnapshots() && !new Poms(folder).hasOpenVersions()
                ? kept.storeCommit(key, jars)
                : kept.copy(jars);
    }

    private static void warnOfInstalled(String name, PackedLibraries libraries, Consumer<String> warn) {
        List<String> installed = libraries.ofOwnProjects();
        if (!installed.isEmpty()) {
            warn.accept("warning: the build of " + name + " has installed jars in place of this repository's sources ("
                    + ListText.first(installed, EXAMPLES, ", ")
                    + "). To compare the sources, depend on their version, and build them as modules or with --build.");
        }
    }

    private static String unwritten(String name, Path jar) {
        return "warning: the build of " + name + " did not write " + jar
                + ", which is measured as its result. Use --jar to name the jar that it builds.";
    }

    /** Runs the build and returns its jars. */
    private List<Path> make(String name, String key, Path folder, Optional<Path> named, Path pid, Consumer<String> warn)
            throws IOException {
        Path script = kept.log(key + ".gradle");
        Recipe recipe = options.command().isPresent()
                ? recipe(folder, name)
                : recipe(folder, name).rewriting(script);
        Map<Path, String> before = BenchmarkJars.present(folder);
        Path log = kept.log(key + ".log");
        options.notes().accept("Building " + name + " ...");
        Instant start = Instant.now();
        Consumer<Path> build = output -> new BuildRun(name, output, machine.environment(folder), options.notes())
                .run(recipe.command(), folder, pid);
        if (options.command().isEmpty() && recipe.isMaven()) {
            BuildRun.endLeftover(pid);
            Path second = kept.log(key + "-again.log");
            new CleanBuild(folder, Stream.concat(machine.inUse(), options.paths()), warn)
                    .run(name, () -> build.accept(log), () -> build.accept(second));
            Files.deleteIfExists(second);
        } else {
            build.accept(log);
        }
        Files.deleteIfExists(pid);
        Files.deleteIfExists(log);
        Files.deleteIfExists(script);
        Duration time = Duration.between(start, Instant.now());
        options.notes().accept("Built " + name + " in " + time.toSeconds() + " s.");
        return jars(folder, named.or(() -> recipe.jar().map(folder::resolve)), name, before, warn);
    }

    private Recipe recipe(Path folder, String shown) {
        Optional<Recipe> recipe = options.command()
                .map(command -> new Recipe(command, Optional.empty()))
                .or(() -> Recipe.of(folder).map(usual -> usual.withProcessors(folder, ProjectBuilds::jdk)));
        return recipe.orElseThrow(() -> new InputException(shown + " has no pom.xml or build.gradle: use"
                + " --build for the command that builds its benchmarks, or --jar for an existing jar."));
    }

    private static int jdk() {
        return BenchmarkJava.ofUser().stream()
                .mapToInt(BenchmarkJava::feature)
                .findFirst()
                .orElse(0);
    }

    /** Finds the jars of a finished build. */
    private List<Path> jars(
            Path folder, Optional<Path> jar, String shown, Map<Path, String> before, Consumer<String> warn) {
        if (jar.isPresent() && Files.exists(jar.get())) {
            return ClassPath.of(jar.get(), jar.get().getFileName().toString());
        }
        if (options.scenarios()) {
            throw new InputException("The build of " + shown + " did not create "
                    + named().orElse(Path.of("a jar that --plugin names")) + ".");
        }
        Path found;
        try {
            found = BenchmarkJars.find(folder, shown, before, jar);
        } catch (InputException | EnvironmentException e) {
            if (jar.isEmpty()) {
                if (e instanceof NoBenchmarksException
                        && named().isPresent()
                        && options.command().isPresent()) {
                    throw new InputException("To build " + shown + ", --jar must be inside the checkout, not "
                            + named().get() + ". Let --build write it there.");
                }
                throw e instanceof SeveralJarsException several ? withChoices(several) : e;
            }
            String message =
                    "The build of " + shown + " did not create " + named().orElse(jar.get()) + ". " + e.getMessage();
            throw e instanceof NoBenchmarksException ? new NoBenchmarksException(message) : new InputException(message);
        }
        if (!BenchmarkJars.isWritten(found, before)) {
            warn.accept(unwritten(shown, folder.relativize(found)));
        }
        named().or(() -> jar)
                .ifPresent(missing -> options.notes()
                        .accept(shown + " has no " + missing + "; its benchmarks are in " + folder.relativize(found)
                                + ", which is used."));
        return ClassPath.of(found, found.getFileName().toString());
    }

    /** Adds the options that select each jar. A jar that --jar alone would not rebuild also gets the build command. */
    private SeveralJarsException withChoices(SeveralJarsException several) {
        Path here = FileTree.real(options.folder());
        List<List<String>> choices = new ArrayList<>();
        for (Path relative : several.jars()) {
            Path jar = project.folder().resolve(relative);
            List<String> words = new ArrayList<>();
            if (options.command().isEmpty() && !project.produces(jar)) {
                String change = here.equals(project.folder())
                        ? ""
                        : "cd "
                                + CommandLineText.quoted(
                                        here.relativize(project.folder()).toString()) + " && ";
                words.add("--build");
                words.add(change
                        + recipe(project.folder(), shown(project.folder())).command());
            }
            words.add("--jar");
            words.add(here.relativize(jar).toString());
            choices.add(words);
        }
        return new SeveralJarsException(several.getMessage(), several.jars(), choices);
    }

    private static String shown(Path folder) {
        return folder.getFileName() == null ? "/" : folder.getFileName().toString();
    }

    /** The jar named by the user; for scenarios, also the plug-in that is compared. */
    private Optional<Path> named() {
        return options.jar().or(() -> options.plugins().stream().findFirst());
    }

    /** Maps the named jar to another checkout. A link that leaves the checkout is taken as typed, because a build may create it. */
    private Optional<Path> namedWithin(Path worktree) {
        return named().flatMap(jar -> project.within(absolute(jar), worktree)
                .or(() -> project.within(
                        FileTree.real(options.folder()).resolve(jar).normalize(), worktree)));
    }

    private Path absolute(Path jar) {
        Path path = options.folder().resolve(jar).toAbsolutePath().normalize();
        return FileTree.real(path.getParent()).resolve(path.getFileName());
    }

    /** Cache name of a commit's build, which covers everything that it depends on. */
    private String key(String commit, Extent extent) {
        Path top = project.checkout().orElseThrow().top();
        String how = String.join(
                "\0",
                options.command().orElse(""),
                top.relativize(project.folder()).toString(),
                namedWithin(Path.of("")).map(Path::toString).orElse(""),
                extent.key(),
                machine.jdkOf(project.folder()));
        return commit.substring(0, 12) + "-" + BuildCache.checksum(how).substring(0, 8);
    }
}
