package dev.drydock.lab.containers;

import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Files from the page, written to a folder so that they can name each other. */
final class GivenFiles {
    private static final Pattern COMPOSE = Pattern.compile("(?m)^['\"]?(services|include)['\"]?\\s*:");

    private final Path folder;
    private final Map<String, String> texts = new LinkedHashMap<>();

    /** Writes the files, and deletes those that were given before and now are not. */
    GivenFiles(Path folder, Map<?, ?> files, GivenFiles before) {
        this.folder = folder;
        files.forEach((name, text) -> texts.put(String.valueOf(name), String.valueOf(text)));
        try {
            for (String name : before == null ? List.<String>of() : before.texts.keySet()) {
                if (!texts.containsKey(name)) {
                    Files.deleteIfExists(folder.resolve(name));
                }
            }
            for (Map.Entry<String, String> file : texts.entrySet()) {
                Path path = folder.resolve(file.getKey()).normalize();
                if (!path.startsWith(folder) || path.equals(folder)) {
                    throw new InputException("'" + file.getKey() + "' must be the name of a file, without '..'");
                }
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Files to read. The others, such as {@code .env} or the target of {@code extends}, are read if a Compose file names them. */
    List<Path> read() {
        List<String> manifests =
                texts.keySet().stream().filter(name -> !name.endsWith(".env")).toList();
        List<String> first = manifests.stream()
                .filter(name ->
                        texts.entrySet().stream().noneMatch(each -> isNamed(name, each.getKey(), each.getValue())))
                .toList();
        if (manifests.isEmpty()) {
            throw new InputException("add a Compose file or a Kubernetes manifest");
        }
        return (first.isEmpty() ? manifests : first)
                .stream().map(folder::resolve).toList();
    }

    private static boolean isNamed(String name, String by, String text) {
        return !name.equals(by)
                && text.contains(name)
                && COMPOSE.matcher(text).find()
                && Pattern.compile("(?m)^[^#\n]*[\\s\"'\\[/]" + Pattern.quote(name) + "(?=[\\s\"'\\],}]|$)")
                        .matcher(text)
                        .find();
    }
}
