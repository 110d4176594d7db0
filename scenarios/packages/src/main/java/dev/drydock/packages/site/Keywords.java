package dev.drydock.packages.site;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The words of {@code keywords.txt}, by which the search finds a section although they are not in its title. */
final class Keywords {
    private static final String FILE = "keywords.txt";

    private final Map<String, String> unused = new TreeMap<>();

    Keywords() throws IOException {
        try (InputStream in = Keywords.class.getResourceAsStream(FILE)) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(": ", 2))
                    .forEach(line -> unused.put(line[0], line[1]));
        }
    }

    /** Returns the words for an address in the site; empty if it has none. */
    String take(String address) {
        return Objects.requireNonNullElse(unused.remove(address.replace(".html", "")), "");
    }

    /** Fails if a line is about a section that does not exist. */
    void requireAllTaken() throws IOException {
        if (!unused.isEmpty()) {
            throw new IOException(FILE + " must name sections of the manual, but " + unused.keySet()
                    + " do not exist; correct or remove these lines");
        }
    }
}
