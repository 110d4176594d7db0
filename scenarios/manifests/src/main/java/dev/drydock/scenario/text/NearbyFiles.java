package dev.drydock.scenario.text;

import dev.drydock.protocol.text.ListText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Suggests existing files where a file or folder was not found. */
public final class NearbyFiles {
    private static final int MOST_NAMED = 5;
    private static final int MOST_NAMED_IN_FOLDER = 3;

    private NearbyFiles() {}

    /**
     * For a message about a missing scenario: the file that was probably meant, or the existing ones. Folders of runs
     * count too, because each contains a scenario.
     */
    public static String ofScenario(Path missing) {
        return of(
                missing,
                "scenarios",
                file -> file.toString().matches(".*\\.(yaml|yml|json)(\\.gz)?")
                        || Files.exists(file.resolve("run.json")));
    }

    /** For a message about a folder given instead of a file: YAML and JSON files in it that may be meant. */
    public static String in(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            List<String> names = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(".*\\.(yaml|yml|json)(\\.gz)?"))
                    .sorted()
                    .limit(MOST_NAMED_IN_FOLDER)
                    .toList();
            return names.isEmpty() ? "" : "; name a file in it, such as " + Nearest.oneOf(names);
        } catch (IOException unreadable) {
            return "";
        }
    }

    /**
     * For a message about a missing file or folder.
     *
     * @param what the plural of what was looked for, such as {@code runs}
     */
    public static String of(Path missing, String what, Predicate<Path> wanted) {
        Path folder = missing.toAbsolutePath().getParent();
        if (folder == null) {
            return "";
        }
        if (!Files.isDirectory(folder)) {
            return "; the folder '" + missing.getParent() + "' does not exist either";
        }
        List<String> names;
        try (Stream<Path> files = Files.list(folder)) {
            names = files.filter(wanted)
                    .map(file -> file.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            return "";
        }
        if (!Files.exists(missing) && names.contains(String.valueOf(missing.getFileName()))) {
            return "; it is a link whose target does not exist";
        }
        Optional<String> near = nearest(String.valueOf(missing.getFileName()), names);
        if (near.isPresent()) {
            return "; did you mean '" + missing.resolveSibling(near.get()) + "'?";
        }

        return names.isEmpty()
                ? ""
                : "; the " + what + " in this folder are " + ListText.first(names, MOST_NAMED, ", ");
    }

    /** The same name with another extension, or else the nearest. */
    private static Optional<String> nearest(String name, List<String> names) {
        return names.stream()
                .filter(each -> stem(each).equals(stem(name)))
                .findFirst()
                .or(() -> Nearest.to(name, names));
    }

    private static String stem(String name) {
        int dot = name.lastIndexOf('.');
        return dot > 0 ? name.substring(0, dot) : name;
    }
}
