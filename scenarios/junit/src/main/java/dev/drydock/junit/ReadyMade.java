package dev.drydock.junit;

import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The ready-made scenarios. They are files, because some name data files beside them; a jar's are copied to a folder. */
final class ReadyMade implements AutoCloseable {
    private static final String RESOURCE = "library";
    private static final String END = ".yaml";

    private final Path folder;
    private final boolean isCopy;

    private ReadyMade(Path folder, boolean isCopy) {
        this.folder = folder;
        this.isCopy = isCopy;
    }

    /** Returns those of a test run, at whose end a copy is deleted. */
    static ReadyMade in(ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.create(ReadyMade.class))
                .getOrComputeIfAbsent(ReadyMade.class, type -> open(), ReadyMade.class);
    }

    private static ReadyMade open() {
        URL resource = ReadyMade.class.getResource(RESOURCE);
        try {
            URI place = resource.toURI();
            return place.getScheme().equals("file") ? new ReadyMade(Path.of(place), false) : copied(place);
        } catch (URISyntaxException e) {
            throw new IllegalStateException("not a place: " + resource, e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unpack the ready-made scenarios: " + e.getMessage(), e);
        }
    }

    /** @param place such as {@code jar:file:/lib/drydock-junit.jar!/dev/drydock/junit/library} */
    private static ReadyMade copied(URI place) throws IOException {
        String[] parts = place.getRawSchemeSpecificPart().split("!", 2);
        Path copy = Files.createTempDirectory("drydock-scenarios");
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(URI.create(parts[0])))) {
            Path from = jar.getPath(parts[1]);
            try (Stream<Path> files = Files.walk(from)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path to = copy.resolve(from.relativize(file).toString());
                    Files.createDirectories(to.getParent());
                    Files.copy(file, to);
                }
            }
        }
        return new ReadyMade(copy, true);
    }

    /** Finds a scenario by its name, with or without its folder. */
    Optional<Path> find(String named) {
        return files().stream()
                .filter(file -> name(file).equals(named)
                        || folder.relativize(file).toString().replace('\\', '/').equals(named + END))
                .findFirst();
    }

    /** Returns all names, without folders. */
    List<String> names() {
        return files().stream().map(ReadyMade::name).toList();
    }

    /** Returns the name of a file, such as {@code leader-crash-five-regions}. */
    static String name(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.substring(0, name.length() - END.length());
    }

    private List<Path> files() {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(END)).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the ready-made scenarios: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        if (isCopy) {
            FileTree.remove(folder);
        }
    }
}
