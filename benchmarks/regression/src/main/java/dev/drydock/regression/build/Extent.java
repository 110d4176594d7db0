package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.text.ListText;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which parts of its commit a checkout has. Worktrees of other commits get the same.
 *
 * @param parts the tracked files and submodules, also those in submodules
 * @param sparse patterns of the checkout and of its submodules, if they are sparse
 */
record Extent(List<Part> parts, String sparse) {
    private static final int EXAMPLES = 5;

    enum State {
        PRESENT,
        /** A submodule without files. */
        EMPTY,
        /** A file of Git LFS without its content. */
        POINTER,
        /** A file that a sparse checkout leaves out. */
        EXCLUDED
    }

    /** @param id git's hash of its content */
    record Part(String name, String id, State state) {
        private boolean isPresent() {
            return state == State.PRESENT;
        }
    }

    static Extent of(Path top) {
        List<Part> parts = new ArrayList<>();
        StringBuilder sparse = new StringBuilder();
        for (String prefix : Submodules.prefixes(top)) {
            Path folder = top.resolve(prefix);
            Git git = new Git(folder);
            Set<String> pointers = LargeFiles.pointersIn(folder).collect(Collectors.toSet());
            // Such as: H 160000 3f2a1c9... 0	libs/queue
            for (String entry :
                    git.ask("ls-files", "-z", "--stage", "-t").entries().toList()) {
                String[] words = entry.split("[ \t]", 5);
                State state = pointers.contains(words[4])
                        ? State.POINTER
                        : state(words[0], words[1], folder.resolve(words[4]));
                parts.add(new Part(prefix + words[4], words[2], state));
            }
            sparse.append(git.ask("sparse-checkout", "list").text());
        }
        return new Extent(parts, sparse.toString());
    }

    private static State state(String tag, String mode, Path file) {
        if (mode.equals(Submodules.MODE)) {
            String[] names = file.toFile().list();
            return names == null || names.length == 0 ? State.EMPTY : State.PRESENT;
        }
        return tag.equals("S") && !Files.exists(file, LinkOption.NOFOLLOW_LINKS) ? State.EXCLUDED : State.PRESENT;
    }

    Set<String> names(State state) {
        return collect(part -> part.state == state, Part::name);
    }

    /** Returns a text that differs whenever the worktree of a commit would. */
    String key() {
        return collect(part -> !part.isPresent(), Part::name) + sparse;
    }

    /**
     * Returns warnings about what only one of this worktree and the user's checkout has fetched.
     *
     * @param commit the short name of the worktree's commit
     * @throws EnvironmentException if it lacks the content of a large file that the user's checkout has
     */
    List<String> warnings(Extent users, String commit) {
        Set<String> modules = names(State.EMPTY);
        modules.removeAll(users.names(State.EMPTY));
        Set<String> files = names(State.POINTER);
        files.removeAll(users.names(State.POINTER));
        Set<String> needed = users.collect(part -> part.isPresent() && files.contains(part.name), Part::name);
        if (!needed.isEmpty()) {
            throw new EnvironmentException(
                    commit + " must have the Git LFS files that this checkout has, but some were never fetched ("
                            + examples(needed) + "). " + LargeFiles.advice(commit));
        }
        Set<String> moved = lacksOf(users);
        moved.removeAll(modules);
        moved.removeAll(files);
        moved.addAll(users.lacksOf(this));
        String without = commit + " is built without %s that were never fetched";
        return Stream.of(
                        warning(without.formatted("submodules"), modules, Submodules.advice(commit)),
                        warning(without.formatted("Git LFS files"), files, LargeFiles.advice(commit)),
                        warning(
                                "only one of " + commit + " and this checkout is built with files that have moved",
                                moved,
                                "If the benchmarks read them, use a full checkout with all submodules and Git LFS files."))
                .flatMap(Function.identity())
                .toList();
    }

    /** Returns what only this one lacks, although the other has it under the same name or with the same content. */
    private Set<String> lacksOf(Extent other) {
        Set<String> own = names(State.PRESENT);
        Set<String> names = other.names(State.PRESENT);
        Set<String> alike = other.collect(part -> !part.isPresent(), Part::name);
        Set<String> ids = other.collect(part -> part.isPresent() && !own.contains(part.name), Part::id);
        return collect(
                part -> !part.isPresent()
                        && !alike.contains(part.name)
                        && (names.contains(part.name) || ids.contains(part.id)),
                Part::name);
    }

    private Set<String> collect(Predicate<Part> wanted, Function<Part, String> text) {
        return parts.stream().filter(wanted).map(text).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> warning(String problem, Set<String> names, String advice) {
        return names.isEmpty()
                ? Stream.of()
                : Stream.of("warning: " + problem + " (" + examples(names) + "). " + advice);
    }

    private static String examples(Set<String> names) {
        return ListText.first(List.copyOf(names), EXAMPLES, ", ");
    }
}
