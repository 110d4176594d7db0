package dev.drydock.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The file {@code api.txt}: a heading for each class of the public API, and below it a line for each member. */
public final class ApiFile {
    static final Path PATH = Path.of("src/test/resources/api.txt");
    static final String INDENT = "  ";

    private ApiFile() {}

    /** Returns the lines that are written down, by the heading of their class. */
    static Map<String, Set<String>> recorded() throws IOException {
        Map<String, Set<String>> classes = new LinkedHashMap<>();
        Set<String> lines = new TreeSet<>();
        for (String line : Files.readAllLines(PATH)) {
            if (line.startsWith(INDENT)) {
                lines.add(line.strip());
            } else if (!line.isBlank()) {
                lines = classes.computeIfAbsent(line.strip(), heading -> new TreeSet<>());
            }
        }
        return classes;
    }

    /** Returns the binary names of the classes. */
    public static Set<String> classes() throws IOException {
        return recorded().keySet().stream()
                .map(heading -> heading.substring(heading.indexOf(' ') + 1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
