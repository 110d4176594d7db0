package dev.drydock.scenario.library;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Lists jars for class loaders. */
public final class JarFiles {
    private JarFiles() {}

    /** Returns the jars in a folder, in the order of their names; none if there is no such folder. */
    public static List<Path> in(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + folder + ": " + e.getMessage(), e);
        }
    }

    /** Replaces each folder that has jars and no {@code META-INF} by its jars. */
    public static List<Path> expanded(List<Path> plugins) {
        List<Path> all = new ArrayList<>();
        for (Path plugin : plugins) {
            List<Path> jars =
                    Files.isReadable(plugin) && !Files.exists(plugin.resolve("META-INF")) ? in(plugin) : List.of();
            all.addAll(jars.isEmpty() ? List.of(plugin) : jars);
        }
        return all;
    }

    /** Refuses a jar or folder that a class loader would skip in silence. */
    public static void requireUsable(Path place) {
        if (!Files.isReadable(place)) {
            throw new InputException("no such jar or folder of classes: " + place);
        } else if (Files.isRegularFile(place)) {
            try {
                new ZipFile(place.toFile()).close();
            } catch (IOException e) {
                throw new InputException(
                        "a plug-in must be a complete jar, a folder or a Java file, but " + place
                                + " is none of these; build it again, or wait until its build has ended",
                        e);
            }
        }
    }

    /** Returns the jars and folders on the class path of this process that exist. */
    public static List<Path> onClassPath() {
        return inProperty("java.class.path");
    }

    /** Returns the jars and folders that exist, of those that a system property lists like a class path. */
    public static List<Path> inProperty(String key) {
        return Stream.of(System.getProperty(key, "").split(File.pathSeparator, -1))
                .filter(name -> !name.isEmpty())
                .map(Path::of)
                .filter(Files::exists)
                .toList();
    }

    /** Returns the addresses of jars or folders of classes. */
    public static URL[] urls(List<Path> places) {
        URL[] urls = new URL[places.size()];
        try {
            for (int i = 0; i < urls.length; i++) {
                urls[i] = places.get(i).toUri().toURL();
            }
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
        return urls;
    }
}
