package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.regression.history.ResultFile;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Git repository that contains a folder.
 *
 * @param top the root folder of the checkout
 */
record Checkout(Path top, Git git) {
    /** Files that are surely part of a build. It may read others too, but a new one of those does not rename it. */
    private static final Pattern SOURCE = Pattern.compile(
            "(^|.*/)src/.*|.*\\.(java|kt|kts|scala|groovy|gradle|xml|properties|toml)|.*/", Pattern.DOTALL);

    /** Hidden folders at the top have caches and the settings of tools, except that of Maven. */
    private static final Pattern HIDDEN = Pattern.compile("\\.(?!mvn/)[^/]*/.*", Pattern.DOTALL);

    /** How a counts file and a page of Drydock's begin. */
    private static final Pattern COUNTS_OR_PAGE = Pattern.compile(
            "\\{\\s*\"jdk\":\\s*\\d+,\\s*\"counts\":|<!DOCTYPE html>.* – Drydock</title>", Pattern.DOTALL);

    private static final int HEAD_BYTES = 2_048;

    private static final Pattern FULL_NAME = Pattern.compile("[0-9a-f]{40,64}");
    private static final Pattern ABBREVIATION = Pattern.compile("[0-9a-f]{7,39}");

    /** A branch, tag or hash, and the steps to one of its ancestors, as in {@code main~2}. */
    private static final Pattern NAME_AND_STEPS = Pattern.compile("(?!.*\\.\\.)(\\w[\\w./+-]*)([~^][~^\\d]*|)");

    /** Finds the checkout that contains a folder; empty if there is none or git is not installed. */
    static Optional<Checkout> around(Path folder) {
        if (!Git.isInstalled()) {
            return Optional.empty();
        }
        Git git = new Git(folder);
        Git.Answer top = git.ask("rev-parse", "--show-toplevel");
        if (top.ok()) {
            Path folderOfAll = Path.of(top.line());
            return Optional.of(new Checkout(folderOfAll, new Git(folderOfAll)));
        }
        if (top.errors().contains("dubious ownership")) {
            throw new EnvironmentException("git does not trust " + folder + ": " + top.errors());
        }
        return Optional.empty();
    }

    /**
     * Returns the full name of a commit; empty if there is none.
     *
     * @param words any name of a commit that git accepts: a branch, a tag, {@code HEAD~3}, an abbreviation
     */
    Optional<String> commit(String words) {
        if (words.isEmpty() || words.startsWith("-") || words.indexOf('\0') >= 0) {
            return Optional.empty();
        }
        // In two steps, because the argument may be a search, such as ":/Fix the queue".
        Git.Answer object = git.ask("rev-parse", "--verify", "--quiet", words);
        if (!object.ok() || !FULL_NAME.matcher(object.line()).matches()) {
            return Optional.empty();
        }
        Git.Answer commit = git.ask("rev-parse", "--verify", "--quiet", object.line() + "^{commit}");
        return commit.ok() ? Optional.of(commit.line()) : Optional.empty();
    }

    /** Short name of a commit. */
    String shortName(String commit) {
        return git.need("rev-parse", "--short", commit).line();
    }

    /**
     * How sources differ from the last commit. Results do not count.
     *
     * @param onlyNew the untracked sources, if no tracked file differs
     */
    record Changes(boolean any, List<String> onlyNew) {
        static final Changes NONE = new Changes(false, List.of());
    }

    Changes changes() {
        if (!Submodules.collect(top, TrackedChanges::in).allMatch(this::isResults)) {
            return new Changes(true, List.of());
        }
        List<String> added = newSources().toList();
        return new Changes(!added.isEmpty(), added);
    }

    private Stream<String> newSources() {
        return untracked().filter(Checkout::isSource);
    }

    static boolean isSource(String name) {
        return SOURCE.matcher(name).matches() && !HIDDEN.matcher(name).matches();
    }

    /** Returns true if a build here may read a file that the last commit lacks. */
    boolean hasNewInputs() {
        return !untracked().allMatch(this::isOutput);
    }

    /**
     * Lists the new files that neither rename a build nor outdate a jar, although a build may read them. Leaves out jars, such as the
     * baseline, and what may be this command's redirected output: files that are empty, or were written since it started.
     */
    Stream<String> possibleInputs() {
        FileTime started =
                FileTime.fromMillis(ManagementFactory.getRuntimeMXBean().getStartTime());
        return untracked()
                .filter(name -> !isSource(name) && !isOutput(name) && !name.endsWith(".jar"))
                .filter(name -> top.resolve(name).toFile().length() > 0 && !isNewer(top.resolve(name), started));
    }

    /** Returns true for what comparisons leave in a checkout: results, their page, counts and logs. */
    private boolean isOutput(String name) {
        return isResults(name) || (!isSource(name) && name.endsWith(".log"));
    }

    /** Returns true for output that may be committed without making another build. A log that git tracks is an input. */
    private boolean isResults(String name) {
        return !isSource(name) && hasResults(top.resolve(name));
    }

    static boolean hasResults(Path file) {
        return ResultFile.beginsWithResult(file) || isCountsOrPage(file);
    }

    private static boolean isCountsOrPage(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return COUNTS_OR_PAGE
                    .matcher(new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8))
                    .lookingAt();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Lists the new files of a checkout and of its submodules. */
    private Stream<String> untracked() {
        return Submodules.collect(
                top,
                folder -> new Git(folder)
                        .ask("ls-files", "-z", "--others", "--exclude-standard")
                        .entries());
    }

    /**
     * Finds a file that was changed after a jar, or the last jar of a folder, was written in a checkout: a source, or else any
     * tracked file that a build may read. Other new files do not count, because a redirected output would outdate every jar.
     */
    static Optional<String> sourceNewerThan(Path file) throws IOException {
        return newerThan(file, Checkout::sources);
    }

    /** Like {@link #sourceNewerThan}, but also finds {@link #possibleInputs}, which are worth a warning but not a build. */
    static Optional<String> inputNewerThan(Path file) throws IOException {
        return newerThan(file, checkout -> Stream.concat(checkout.sources(), checkout.possibleInputs()));
    }

    private Stream<String> sources() {
        return Stream.concat(
                Submodules.collect(
                                top,
                                folder -> new Git(folder).need("ls-files", "-z").entries())
                        .filter(name -> !Files.isDirectory(top.resolve(name), LinkOption.NOFOLLOW_LINKS)),
                newSources());
    }

    private static Optional<String> newerThan(Path file, Function<Checkout, Stream<String>> files) throws IOException {
        Path jar = Files.isDirectory(file) ? ClassPath.newest(ClassPath.inFolder(file, file.toString())) : file;
        FileTime written = Files.getLastModifiedTime(jar);
        return around(jar.getParent())
                .flatMap(checkout -> files.apply(checkout)
                        .filter(name -> isNewer(checkout.top.resolve(name), written) && !checkout.isResults(name))
                        .min(Comparator.comparing(name -> !isSource(name))));
    }

    private static boolean isNewer(Path source, FileTime than) {
        try {
            return Files.getLastModifiedTime(source).compareTo(than) > 0;
        } catch (IOException e) {
            // Deleted files cannot be newer.
            return false;
        }
    }

    /** Returns true if a name is a commit here, or a branch of a remote. */
    boolean knows(String words) {
        return commit(words).isPresent()
                || git.ask("remote").lines().stream()
                        .anyMatch(remote -> commit(remote + "/" + words).isPresent());
    }

    /** Explains why a commit may be missing and how to get it; starts with a space, or is empty. */
    String hint(String words) {
        if (commit("HEAD").isEmpty()) {
            return " This repository has no commits yet.";
        }
        List<String> remotes = git.ask("remote").lines();
        for (String remote : remotes) {
            if (commit(remote + "/" + words).isPresent()) {
                return " There is " + remote + "/" + words + ": use that name.";
            }
        }
        Matcher named = NAME_AND_STEPS.matcher(words);
        if (!remotes.isEmpty() && named.matches() && isUnknownName(named.group(1))) {
            String name = named.group(1);
            String remote = remotes.stream()
                    .filter(each -> name.startsWith(each + "/"))
                    .findFirst()
                    .orElse(remotes.contains("origin") ? "origin" : remotes.getFirst());
            // Unlike --unshallow, this also works in a clone of a single branch, and for tags as well as branches.
            return " If " + remote + " has it, run git fetch " + remote + " "
                    + name.replaceFirst("^" + Pattern.quote(remote + "/"), "") + ", and use --against FETCH_HEAD"
                    + named.group(2) + ".";
        }
        if (git.ask("rev-parse", "--is-shallow-repository").line().equals("true")) {
            return " This is a shallow clone without older commits; git fetch --unshallow fetches them (in"
                    + " GitHub Actions: fetch-depth: 0).";
        }
        return "";
    }

    /** Returns true if this clone lacks a name that git can fetch, which it cannot for an abbreviated hash. */
    private boolean isUnknownName(String name) {
        return !ABBREVIATION.matcher(name).matches() && commit(name).isEmpty();
    }
}
