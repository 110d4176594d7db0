package dev.drydock.regression.counts;

import dev.drydock.record.files.FileTree;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Converts the paths of scenarios between a file of counts, in which they start at its folder, and commands, in which they start
 * at the current folder. Absolute paths, ready-made scenarios and missing files keep their names.
 *
 * @param folder of the file, absolute
 * @param here the current folder, absolute
 */
record ScenarioPaths(Path folder, Path here) {
    static ScenarioPaths of(Path file) {
        return new ScenarioPaths(
                file.toAbsolutePath().normalize().getParent(), Path.of("").toAbsolutePath());
    }

    /** In files from before 0.6.0, paths start where the counts were accepted: probably here, or above the file. */
    String read(String name) {
        return convert(
                name,
                Stream.concat(Stream.of(folder, here), Stream.iterate(folder, Objects::nonNull, Path::getParent)),
                here);
    }

    String written(String name) {
        return convert(name, Stream.of(here), folder);
    }

    private static String convert(String name, Stream<Path> from, Path to) {
        return from.map(start -> new File(start.toFile(), name))
                .filter(file -> !new File(name).isAbsolute() && file.isFile())
                .map(File::toPath)
                .findFirst()
                .filter(file -> !FileTree.isSame(file, to.resolve(name)))
                .map(file -> to.relativize(file.normalize()))
                // A link on the way can make ".." lead elsewhere.
                .filter(relative -> Files.isRegularFile(to.resolve(relative)))
                .map(relative -> relative.toString().replace(File.separatorChar, '/'))
                .orElse(name);
    }
}
