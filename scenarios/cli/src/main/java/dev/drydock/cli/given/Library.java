package dev.drydock.cli.given;

import dev.drydock.player.story.Stories;
import dev.drydock.protocol.InputException;
import dev.drydock.report.text.WebLinks;
import dev.drydock.scenario.text.NearbyFiles;
import dev.drydock.scenario.text.Nearest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The ready-made scenario files. */
public final class Library {
    private static final String FOLDER = "scenarios/library";

    private Library() {}

    /**
     * One ready-made scenario.
     *
     * @param name such as {@code raft/leader-crash}
     * @param text the whole file
     */
    public record Entry(String name, String title, Path file, String text) {
        /** Returns the name without its folder, which all commands accept. */
        public String shortName() {
            return withoutFolder(name);
        }

        /** Returns the first web address in the file: for an incident, its public report. */
        public Optional<String> link() {
            return WebLinks.split(text).stream().skip(1).findFirst();
        }
    }

    /** Folder of the ready-made scenarios, if it exists. */
    static Optional<Path> folder() {
        String home = System.getProperty("drydock.home");
        Path path = home == null ? Path.of(FOLDER) : Path.of(home, FOLDER);
        return Files.isDirectory(path) ? Optional.of(path) : Optional.empty();
    }

    /** All ready-made scenarios, ordered by name. */
    public static List<Entry> entries() {
        try {
            List<Entry> entries = new ArrayList<>();
            for (Map.Entry<String, Path> file : files().entrySet()) {
                String text = new String(Files.readAllBytes(file.getValue()), StandardCharsets.UTF_8);
                entries.add(new Entry(file.getKey(), title(text), file.getValue(), text));
            }
            return entries;
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns the files of the ready-made scenarios by name and in order, without reading them. */
    private static Map<String, Path> files() {
        Optional<Path> folder = folder();
        if (folder.isEmpty()) {
            return Map.of();
        }
        try (Stream<Path> files = Files.walk(folder.get(), 3)) {
            Map<String, Path> byName = new LinkedHashMap<>();
            files.filter(file -> file.toString().endsWith(".yaml")).sorted().forEach(file -> {
                String name = folder.get().relativize(file).toString().replace('\\', '/');
                byName.put(name.substring(0, name.length() - ".yaml".length()), file);
            });
            return byName;
        } catch (IOException e) {
            return Map.of();
        }
    }

    /** Returns the short name of a ready-made scenario. */
    public static String withoutFolder(String name) {
        return name.substring(name.indexOf('/') + 1);
    }

    /** All ready-made stories, in the order in which they teach best; none if their folder cannot be read. */
    public static List<Stories.Entry> stories() {
        try {
            return folder().isEmpty() ? List.of() : Stories.in(folder().get());
        } catch (IOException e) {
            return List.of();
        }
    }

    private static String title(String text) {
        return text.lines()
                .filter(line -> line.startsWith("scenario:"))
                .findFirst()
                .map(line -> line.substring("scenario:".length()).strip().replaceAll("^[\"']|[\"']$", ""))
                .orElse("");
    }

    /** Finds a file by its path, or a ready-made scenario by its name. */
    public static Path find(String named) {
        Path path = Path.of(named);
        if (Files.exists(path)) {
            return path;
        }
        Map<String, Path> files = files();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            if (file.getKey().equals(named) || withoutFolder(file.getKey()).equals(named)) {
                return displayed(file.getValue());
            }
        }
        if (named.contains(".yaml") || (named.contains("/") && Files.isDirectory(parent(path)))) {
            return path;
        }
        List<String> names = files.keySet().stream().map(Library::withoutFolder).toList();
        throw new InputException("no such file, and no ready-made scenario with this name: " + named
                + Nearest.to(named, names)
                        .map(near -> "; did you mean '" + near + "'?")
                        .orElseGet(() -> elsewhere(NearbyFiles.ofScenario(path))));
    }

    private static String elsewhere(String neighbours) {
        return neighbours.endsWith("?") ? neighbours : neighbours + "; drydock list shows the ready-made ones";
    }

    /** Returns the shortest argument for a file: for a ready-made scenario, its name. */
    public static String shortest(Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        if (folder().filter(all -> absolute.startsWith(all.toAbsolutePath().normalize()))
                .isEmpty()) {
            return file.toString();
        }
        return files().entrySet().stream()
                .filter(each -> each.getValue().toAbsolutePath().normalize().equals(absolute))
                .map(each -> withoutFolder(each.getKey()))
                .findFirst()
                .orElse(file.toString());
    }

    private static Path parent(Path path) {
        Path parent = path.toAbsolutePath().getParent();
        return parent == null ? path : parent;
    }

    private static Path displayed(Path file) {
        Path here = Path.of("").toAbsolutePath();
        return file.toAbsolutePath().startsWith(here) ? here.relativize(file.toAbsolutePath()) : file;
    }
}
