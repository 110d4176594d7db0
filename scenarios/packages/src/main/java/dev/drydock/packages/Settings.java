package dev.drydock.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Reads files of lines such as {@code NAME="value"}, in which a JDK or a system describes itself. */
final class Settings {
    private Settings() {}

    static Map<String, String> of(Path file) throws IOException {
        Map<String, String> settings = new HashMap<>();
        for (String line : Files.readAllLines(file)) {
            String[] parts = line.split("=", 2);
            if (parts.length == 2) {
                settings.put(parts[0], parts[1].replace("\"", ""));
            }
        }
        return settings;
    }
}
