package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FileTree;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildFiles;
import dev.drydock.regression.BuildNames;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.build.BuildCache.Kept;
import dev.drydock.regression.build.ProjectBuilds.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Provides the two builds of a comparison, and builds them if necessary. The results are copies in a cache folder, so
 * that the user can continue to edit and build during the measurement.
 */
public final class Builds {
    private final BuildOptions options;
    private final BuildHost machine;
    private final BuildCache kept;

    /** True once the baseline is a commit. The question is then about the working tree, and Drydock can build it. */
    private boolean againstCommit;

    /** What {@link #makePlugins} has built, and the baseline's file from before that. */
    private Optional<Built> made = Optional.empty();

    private Optional<OldFile> oldFile = Optional.empty();

    /** The content of {@code --against}: a copy of its jars, or else its results. */
    private record OldFile(Optional<Built> jars, List<ComparedBenchmark> results) {}

    /**
     * Creates a provider for the options of one command.
     *
     * @throws EnvironmentException if there is no folder for cached builds
     */
    public Builds(BuildOptions options) {
        this(options, BuildHost.ofThisProcess());
    }

    Builds(BuildOptions options, BuildHost machine) {
        this.options = options;
        this.machine = machine;
        this.kept = new BuildCache(machine.kept());
    }

    /**
     * Returns the build to measure: the jar named by the user, or that of the checkout, which is built first. A named
     * jar is built too if the project's build produces it, and it is missing or outdated.
     *
     * @throws EnvironmentException if there is none
     */
    public Build current() {
        try {
            if (options.command().isPresent()) {
                Built built = made.isPresent() ? made.get() : project().current();
                return options.jar().isPresent()
                        ? ofJar(unlessLeftOver(built, options.jar().get()))
                        : finished(built);
            }
            if (options.jar().isPresent()) {
                return ofJar(named(options.jar().get()));
            }
            return options.scenarios()
                    ? new ScenarioBuilds(options, machine, kept).current()
                    : finished(project().current());
        } catch (IOException e) {
            throw cannotKeep(e);
        }
    }

    /**
     * Runs the user's build now if there are plug-ins, because scenarios are checked with them and both builds may share one.
     *
     * @param against value of {@code --against}, which may name a file that the build replaces or deletes
     */
    public void makePlugins(Optional<String> against) {
        if (!options.buildsPlugins()) {
            return;
        }
        try {
            Optional<Path> file = against.map(this::path).filter(Files::exists);
            if (file.isPresent()) {
                oldFile = Optional.of(read(file.get(), against.get()));
            }
            made = Optional.of(project().current());
        } catch (IOException e) {
            throw cannotKeep(e);
        }
    }

    /**
     * Returns the build for scenarios that are measured beside a build with JMH benchmarks. Unless that contains Drydock, the options
     * that name it say nothing about the scenarios.
     */
    public Build beside(Build methods) {
        try {
            return ClassPath.contains(methods.classPath(), ClassPath.DRYDOCK)
                    ? current()
                    : new ScenarioBuilds(options, machine, kept).current();
        } catch (IOException e) {
            throw cannotKeep(e);
        }
    }

    /**
     * Returns the build to compare with. Of a results file, it returns only the results: {@link #baselineOf} chooses among their builds.
     *
     * @param words value of {@code --against}: a jar, a folder of jars, a commit, or a file written by {@code --save}
     * @throws InputException if it is none of these, or cannot be built
     */
    public Baseline baseline(String words) {
        try {
            checkNamed();
            noteFallback();
            options.plugins().stream()
                    .skip(1)
                    .forEach(shared -> options.notes()
                            .accept("warning: both builds use today's " + shared
                                    + ". To compare its versions, make it the first --plugin."));
            Path file = path(words);
            if (oldFile.isEmpty() && (file == null || !Files.exists(file))) {
                return Baseline.of(ofCommit(words));
            }
            Optional<Checkout> checkout =
                    BuildProject.of(options, machine.home()).checkout();
            if (checkout.isPresent() && checkout.get().commit(words).isPresent()) {
                options.notes().accept("--against " + words + " refers to the file; " + words + "^0 is the commit.");
            }
            OldFile old = oldFile.isPresent() ? oldFile.get() : read(file, words);
            return old.jars().isPresent()
                    ? Baseline.of(finished(old.jars().get()))
                    : new Baseline(words, Optional.empty(), old.results());
        } catch (IOException e) {
            throw cannotKeep(e);
        }
    }

    /**
     * Returns the baseline for a build. In a results file, that is the last build with any of its benchmarks. If the command saves
     * to that file, the build's own results are skipped: a second shard or a retry would compare it with itself, and pass.
     *
     * @param named what {@link #baseline} returned
     * @param wanted accepts the benchmarks that will be measured
     */
    public Baseline baselineOf(Build current, Baseline named, Optional<Path> saveTo, Predicate<Benchmark> wanted)
            throws IOException {
        if (named.saved().isEmpty()) {
            return named;
        }
        boolean saves = saveTo.filter(Files::exists).isPresent() && FileTree.isSame(saveTo.get(), path(named.name()));
        String files = new BuildFiles(current).checksum();
        Predicate<ComparedBenchmark> own = result -> saves && SavedBaseline.isOf(result, current.name(), files);
        if (named.saved().stream().allMatch(own)) {
            options.notes()
                    .accept("warning: " + named.name()
                            + " has only results of this build, so it is compared with itself."
                            + " Name an older build with --against.");
        }
        SavedBaseline chosen = SavedBaseline.among(named.saved(), own, wanted);
        String last = SavedBaseline.among(named.saved(), own, _ -> true).name();
        if (!Build.isSameName(chosen.name(), last)) {
            options.notes()
                    .accept("The baseline is " + chosen.name() + ", because " + last
                            + " was saved with other benchmarks only.");
        }
        return saved(chosen);
    }

    private OldFile read(Path file, String words) throws IOException {
        BaselineKind kind;
        try {
            kind = Files.isDirectory(file) ? BaselineKind.JAR : BaselineKind.of(file);
        } catch (IOException e) {
            throw new InputException("Cannot read --against " + words + ": " + Reason.of(e));
        }
        return switch (kind) {
            case JAR -> new OldFile(Optional.of(ofFile(words, "--against")), List.of());
            case RESULTS -> new OldFile(Optional.empty(), SavedBaseline.read(file, words, options.notes()));
            case JMH_JSON ->
                throw new InputException(
                        "--against " + words + " contains JMH's own results. Their times cannot be compared"
                                + " with new ones: the same build can take twice as long a few minutes later, so both builds must"
                                + " be measured side by side. Name the older build, as a jar or a commit, or a file written by"
                                + " --save, which refers to its build.");
            case OTHER ->
                throw new InputException(
                        "--against must be a jar, a folder of jars, a commit or a file written by --save,"
                                + " but the file " + words
                                + (Files.size(file) == 0 ? " is empty." : " is none of these."));
        };
    }

    private Baseline saved(SavedBaseline saved) throws IOException {
        String reason;
        try {
            Optional<Built> built = saved.find(options, machine, kept);
            if (built.isPresent()) {
                return new Baseline(saved.name(), Optional.of(finished(built.get())), saved.results());
            }
            reason = "it is neither a commit of this checkout nor an unchanged file, and its copy was removed.";
        } catch (InputException | EnvironmentException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            reason = e.getMessage();
        }
        options.notes()
                .accept("Only exact counts are compared, because " + saved.name() + " cannot be measured again: "
                        + reason);
        return new Baseline(saved.name(), Optional.empty(), saved.results());
    }

    private Build ofCommit(String words) throws IOException {
        BuildProject project = BuildProject.with(words, options, machine.home());
        if (project.checkout().isEmpty()) {
            throw new InputException(
                    "--against must be a jar, a folder of jars, a commit or a file written by --save. There is no"
                            + " file " + words + " here, and no commit, because "
                            + (Git.isInstalled()
                                    ? project.folder() + " is not in a git repository."
                                    : "git is not installed."));
        }
        Checkout checkout = project.checkout().get();
        Optional<String> commit = checkout.commit(words);
        if (commit.isEmpty()) {
            throw new InputException(
                    "--against must be a jar, a folder of jars, a commit or a file written by --save, but there is"
                            + " no file or commit " + words + "." + checkout.hint(words));
        }
        againstCommit = true;
        try {
            return finished(new ProjectBuilds(options, machine, project).commit(commit.get()));
        } catch (NoBenchmarksException e) {
            project.requireModule(options.folder());
            // If the new build has none either, this throws: the user must mend that first.
            current();
            throw new InputException("The new build has JMH benchmarks, but the build of " + words + " did not create"
                    + " a jar with any, so nothing can be compared. If your change adds the first benchmarks, commit"
                    + " it, and use that commit or a later one for --against. To run them without a comparison, leave"
                    + " out --against.");
        }
    }

    /** Checks the path of the other build before this one is built, which can take minutes. */
    private void checkNamed() {
        if (options.jar().isPresent()
                && options.command().isEmpty()
                && !isProduct(options.jar().get())) {
            jars(options.jar().get().toString(), "--jar");
        }
        for (Path plugin : options.plugins()) {
            jars(plugin.toString(), "--plugin");
        }
    }

    private Built ofFile(String words, String option) throws IOException {
        Kept copy = kept.copy(jars(words, option));
        return new Built(BuildNames.ofFile(words, copy.checksum()), copy);
    }

    private List<Path> jars(String words, String option) {
        Path file = path(words);
        if (file == null || !Files.exists(file)) {
            throw new InputException(option + " must be a jar or a folder of jars, but there is no " + words + ".");
        }
        return ClassPath.of(file, words);
    }

    /** Returns the jar of --jar, and builds it first if necessary and possible. */
    private Built named(Path jar) throws IOException {
        Path file = options.folder().resolve(jar).normalize();
        if (!Files.exists(file) && isProduct(jar)) {
            return project().current();
        }
        Built given = ofFile(jar.toString(), "--jar");
        Optional<String> source = Checkout.sourceNewerThan(file);
        if (source.isPresent() && isProduct(jar)) {
            options.notes().accept(jar + " is older than " + source.get() + ", so the project is built first.");
            Optional<Built> built = rebuilt();
            if (built.isPresent()) {
                Built made = unlessLeftOver(built.get(), jar);
                boolean same = made.kept().checksum().equals(given.kept().checksum());
                return same && Checkout.sourceNewerThan(file).isPresent() ? given : made;
            }
        }
        options.warnIfOutdated(jar);
        return given;
    }

    /**
     * Returns the result of a build, unless the build has left the named jar outdated and written another, as after a change of
     * version. That jar is not the working tree: it keeps its own name, and is not compared with a commit.
     */
    private Built unlessLeftOver(Built built, Path jar) throws IOException {
        Path file = options.folder().resolve(jar).normalize();
        Optional<Path> successor = Files.isRegularFile(file) ? BenchmarkJars.successor(file) : Optional.empty();
        Optional<String> source = successor.isPresent() ? Checkout.sourceNewerThan(file) : Optional.empty();
        if (source.isEmpty()) {
            return built;
        }
        Built given = ofFile(jar.toString(), "--jar");
        if (!given.kept().checksum().equals(built.kept().checksum())) {
            return built;
        }
        if (againstCommit) {
            throw new InputException(jar + " is older than " + source.get()
                    + ", and the build did not renew it. Use --jar "
                    + jar.resolveSibling(successor.get().getFileName())
                    + ", which is newer. To measure the old jar, move it out of its folder.");
        }
        return given;
    }

    /** Builds the working tree; empty if that fails and the user may have built the jar elsewhere or by other means. */
    private Optional<Built> rebuilt() throws IOException {
        try {
            return Optional.of(project().current());
        } catch (InputException | EnvironmentException e) {
            if (againstCommit || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            options.notes().accept(e.getMessage());
            return Optional.empty();
        }
    }

    private boolean isProduct(Path jar) {
        return !options.scenarios()
                && BuildProject.of(options, machine.home())
                        .produces(options.folder().resolve(jar));
    }

    /** Finishes the build of --jar. */
    private Build ofJar(Built built) throws IOException {
        new ScenarioBuilds(options, machine, kept).warnIfPluginIsReplaced(built);
        return finished(built);
    }

    /** Checks that a build contains what is to be measured. */
    private Build finished(Built built) throws IOException {
        options.warnOfUnused(built.name(), built.kept().classPath());
        if (options.scenarios()) {
            return new ScenarioBuilds(options, machine, kept).complete(built);
        }
        List<Path> classPath = built.kept().classPath();
        if (!ClassPath.contains(classPath, Build.BENCHMARK_LIST)) {
            throw new InputException(
                    built.name() + " must contain JMH benchmarks, but has no META-INF/BenchmarkList, which"
                            + " JMH's annotation processor creates; since JDK 23, javac needs -proc:full to run it."
                            + BenchmarkJars.HOW);
        }
        if (!ClassPath.contains(classPath, ClassPath.JMH)) {
            throw new InputException(built.name() + " contains benchmarks, but not JMH itself: name a jar that contains"
                    + " everything, or a folder with all jars.");
        }
        return new Build(built.name(), classPath);
    }

    /** Returns true if Drydock's own JMH benchmarks would be built, because the current folder belongs to no project. */
    public boolean fallsBackOnDrydock() {
        return !options.scenarios()
                && !FileTree.real(options.folder())
                        .startsWith(BuildProject.of(options, machine.home()).folder());
    }

    /** Tells the user if {@link #fallsBackOnDrydock}. */
    public void noteFallback() {
        if (fallsBackOnDrydock()) {
            options.notes().accept("This folder has no pom.xml or build.gradle, so the benchmarks are Drydock's own.");
        }
    }

    /** The checkout to build if no jar is named. */
    private ProjectBuilds project() {
        return new ProjectBuilds(options, machine, BuildProject.of(options, machine.home()));
    }

    /** Converts a text to a path; null if it is not a valid path. */
    private Path path(String words) {
        try {
            return words.isEmpty() ? null : options.folder().resolve(words).normalize();
        } catch (InvalidPathException e) {
            return null;
        }
    }

    private EnvironmentException cannotKeep(IOException e) {
        return new EnvironmentException("Cannot store builds in " + kept.folder() + ": " + Reason.of(e)
                + ". To store them elsewhere, set XDG_CACHE_HOME to another folder.");
    }
}
