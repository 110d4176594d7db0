package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lists submodules, and fills those of a worktree from the user's checkout, without network access and without changes to the user's
 * repository. Submodules that are empty in the user's checkout stay empty, as do those that it never fetched.
 *
 * @param top of the user's checkout
 * @param empty its submodules without files
 */
record Submodules(Path top, Set<String> empty) {
    /** The mode of a submodule in git's index. */
    static final String MODE = "160000";

    private static final String PATTERNS = "info/sparse-checkout";

    void checkOut(Path worktree) throws IOException {
        // A linked worktree has its own submodules.
        List<Path> stores = new Git(top)
                .need("rev-parse", "--git-dir", "--git-common-dir").lines().stream()
                        .map(top::resolve)
                        .toList();
        fill(
                worktree,
                stores,
                "",
                advice(new Git(worktree).need("rev-parse", "--short", "HEAD").line()));
    }

    /** Returns the folders of a checkout and of its filled submodules, such as "" and "libs/queue/". */
    static List<String> prefixes(Path top) {
        return collect(top, _ -> Stream.of("")).toList();
    }

    /**
     * Lists files of a checkout and of its submodules.
     *
     * @param files lists those of one repository, by their names in it
     */
    static Stream<String> collect(Path folder, Function<Path, Stream<String>> files) {
        return Stream.concat(
                files.apply(folder),
                paths(folder)
                        .filter(module -> isFilled(folder.resolve(module)))
                        .flatMap(
                                module -> collect(folder.resolve(module), files).map(name -> module + "/" + name)));
    }

    private static Stream<String> paths(Path folder) {
        return new Git(folder)
                .ask("ls-files", "-z", "--stage")
                .entries()
                .filter(entry -> entry.startsWith(MODE))
                .map(entry -> entry.substring(entry.indexOf('\t') + 1));
    }

    private static boolean isFilled(Path folder) {
        return Files.exists(folder.resolve(".git"));
    }

    /**
     * Fills the submodules of one repository, recursively.
     *
     * @param stores git folders of the repository, which contain those of its submodules
     * @param prefix of its files' names in the user's checkout
     * @param advice how to fetch what is missing
     */
    private void fill(Path worktree, List<Path> stores, String prefix, String advice) throws IOException {
        Git git = new Git(worktree);
        for (String path : paths(worktree).toList()) {
            Path users = top.resolve(prefix + path);
            List<Path> own = Stream.concat(
                            names(git, path)
                                    .flatMap(name -> stores.stream()
                                            .map(store ->
                                                    store.resolve("modules").resolve(name))),
                            Stream.of(users).filter(Submodules::isFilled).map(Submodules::store))
                    .filter(Files::isDirectory)
                    .toList();
            if (empty.contains(prefix + path) || own.isEmpty()) {
                continue;
            }
            String commit = git.need("rev-parse", "HEAD:" + path).line();
            Path source = own.stream()
                    .filter(store -> hasFiles(git, store, commit))
                    .findFirst()
                    .orElseThrow(() ->
                            new EnvironmentException("The submodule " + path + " must have all files of its commit "
                                    + commit + ", but they were never fetched. " + advice));
            Path target = worktree.resolve(path);
            git.need("clone", "--quiet", "--shared", "--no-checkout", source.toString(), target.toString());
            shareIfShallow(source, target.resolve(".git"));
            if (isFilled(users) && new Git(users).isSparse()) {
                makeSparse(target, store(users).resolve(PATTERNS));
            }
            LargeFiles.leftOut(target).need("-c", "advice.detachedHead=false", "checkout", "--quiet", commit);
            fill(target, own, prefix + path + "/", advice);
        }
    }

    /** Returns the name that .gitmodules has for a path. A repository that was added like a file has none. */
    private static Stream<String> names(Git git, String path) {
        String end = ".path\n" + path;
        return git.ask("config", "-z", "--file", ".gitmodules", "--get-regexp", "^submodule\\..*\\.path$")
                .entries()
                .filter(entry -> entry.endsWith(end))
                .map(entry -> entry.substring("submodule.".length(), entry.length() - end.length()));
    }

    private static void makeSparse(Path clone, Path patterns) throws IOException {
        if (Files.exists(patterns)) {
            Path copy = clone.resolve(".git").resolve(PATTERNS);
            Files.createDirectories(copy.getParent());
            Files.copy(patterns, copy, StandardCopyOption.REPLACE_EXISTING);
            new Git(clone).need("config", "core.sparseCheckout", "true");
        }
    }

    /** Tells how to fetch the submodules of a commit, also into a shallow or partial clone. */
    static String advice(String commit) {
        return "To fetch them, check out " + commit + " once and run git submodule update --init --recursive.";
    }

    /** A partial clone may have a commit without its files, and git would check out the others in silence. */
    private static boolean hasFiles(Git git, Path store, String commit) {
        Git.Answer objects = git.ask(
                "--git-dir",
                store.toString(),
                "--work-tree",
                ".",
                "rev-list",
                "--objects",
                "--no-walk",
                "--missing=print",
                commit);
        return objects.ok() && objects.lines().stream().noneMatch(line -> line.startsWith("?"));
    }

    /** Of a shallow repository, git shares nothing, and copies only what its branches and tags have. */
    private static void shareIfShallow(Path source, Path clone) throws IOException {
        if (Files.exists(source.resolve("shallow"))) {
            Files.copy(source.resolve("shallow"), clone.resolve("shallow"), StandardCopyOption.REPLACE_EXISTING);
            Files.writeString(clone.resolve("objects/info/alternates"), source.resolve("objects") + "\n");
        }
    }

    private static Path store(Path checkout) {
        return Path.of(new Git(checkout).need("rev-parse", "--absolute-git-dir").line());
    }
}
