package dev.drydock.regression.build;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FileTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Project built by a build command.
 *
 * @param folder working folder of the command
 * @param checkout the repository that contains it; empty without git
 */
record BuildProject(Path folder, Optional<Checkout> checkout) {

    /** Finds the project to build: the one that contains the current folder, otherwise Drydock's own. */
    static BuildProject of(BuildOptions options, Optional<Path> home) {
        Path here = FileTree.real(options.folder());
        Optional<Checkout> checkout = Checkout.around(here);
        if (options.command().isPresent()) {
            return new BuildProject(here, checkout);
        }
        Optional<Path> folder = Recipe.project(here, checkout.map(Checkout::top).orElse(here));
        if (folder.isPresent()) {
            return new BuildProject(folder.get(), checkout);
        }
        // If --jar is given, the project is in the current folder.
        if (options.jar().isEmpty() && home.isPresent() && Recipe.isDrydock(home.get())) {
            return new BuildProject(FileTree.real(home.get()), Checkout.around(home.get()));
        }
        return new BuildProject(here, checkout);
    }

    /** Finds the project that has a commit: for scenarios that of the plug-in, otherwise Drydock's own. */
    static BuildProject with(String commit, BuildOptions options, Optional<Path> home) {
        if (!options.scenarios() || options.command().isPresent() || home.isEmpty()) {
            boolean isOfUser = !options.scenarios()
                    && Checkout.around(FileTree.real(options.folder()))
                            .filter(own -> own.knows(commit))
                            .isPresent();
            return of(options, home.filter(any -> !isOfUser));
        }
        Optional<Path> named = options.jar().or(() -> options.plugins().stream().findFirst());
        if (named.isPresent()) {
            Path folder = FileTree.real(options.folder().resolve(named.get())).getParent();
            Optional<Checkout> checkout = Checkout.around(folder);
            if (checkout.isPresent() && checkout.get().knows(commit)) {
                Path top = checkout.get().top();
                return new BuildProject(Recipe.project(folder, top).orElse(top), checkout);
            }
        }
        return new BuildProject(FileTree.real(home.get()), Checkout.around(home.get()));
    }

    /**
     * Returns true if a jar is where the project's usual build puts its results, and git can tell whether it is
     * outdated. Drydock's own jar is left to its launcher.
     */
    boolean produces(Path jar) {
        Path path = FileTree.real(jar);
        if (checkout.isEmpty()
                || Recipe.isDrydock(folder)
                || !path.startsWith(folder)
                || !path.toString().endsWith(".jar")) {
            return false;
        }
        Path output = path.getParent();
        Path module = output.endsWith("build/libs") ? output.getParent().getParent() : output.getParent();
        return (output.endsWith("target") || output.endsWith("build/libs"))
                && module.startsWith(folder)
                && Recipe.project(module, checkout.get().top()).equals(Optional.of(folder));
    }

    /** Throws if a folder of this Maven project has its own POM, but is not one of its modules. */
    void requireModule(Path inner) {
        Optional<Path> unlisted = Stream.iterate(
                        FileTree.real(inner), each -> each != null && each.startsWith(folder), Path::getParent)
                .filter(each -> Files.exists(each.resolve("pom.xml")))
                .findFirst()
                .filter(each -> Files.exists(folder.resolve("pom.xml")) && !new Poms(folder).builds(each))
                .map(folder::relativize);
        if (unlisted.isPresent()) {
            throw new InputException(unlisted.get() + " must be a module of " + folder.resolve("pom.xml")
                    + ", which Drydock builds. List it under <modules> in both commits, or build it with --build.");
        }
    }

    /** Maps a path in this checkout to a checkout of another commit; empty if it is outside of this checkout. */
    Optional<Path> within(Path file, Path worktree) {
        return checkout.map(Checkout::top).filter(file::startsWith).map(top -> worktree.resolve(top.relativize(file)));
    }
}
