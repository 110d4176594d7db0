package dev.drydock.regression.build;

import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** Decides whether Drydock's own benchmarks must be rebuilt, by the same rule as the launcher. */
final class DrydockSources {
    private DrydockSources() {}

    /** Returns true if a source is newer than the jar. Folders are included, so that deleted sources are noticed. */
    static boolean areNewer(Path home, Path jar) throws IOException {
        if (!Files.exists(jar)) {
            return true;
        }
        FileTime built = Files.getLastModifiedTime(jar);
        List<Path> places = new ArrayList<>(List.of(home.resolve("pom.xml"), home.resolve(".mvn")));
        // Modules are folders with a pom.xml, at most two levels deep.
        for (Path pom : FileTree.find(home, 3, (file, attributes) -> isModule(file))) {
            places.add(pom);
            places.add(pom.resolveSibling("src").resolve("main"));
        }
        BiPredicate<Path, BasicFileAttributes> isNewer =
                (file, attributes) -> attributes.lastModifiedTime().compareTo(built) > 0;
        for (Path place : places) {
            if (!FileTree.find(place, Integer.MAX_VALUE, isNewer).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isModule(Path file) {
        return file.endsWith("pom.xml") && !file.getParent().endsWith("target");
    }
}
