package dev.drydock.live.fleet.image;

import dev.drydock.live.fleet.FleetException;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The class path of a run's processes: this module, its dependencies as the build lists them in {@value #LIST}, and
 * plug-ins. They are found on the class path of this program.
 */
public final class ProcessClassPath {
    private static final String LIST = "libraries.txt";
    private static final Pattern DEPENDENCY = Pattern.compile("([\\w.-]+):([\\w.-]+):jar:");
    private static final String OWN_PACKAGE = "dev/drydock";
    private static final ClassLoader LOADER = ProcessClassPath.class.getClassLoader();

    private ProcessClassPath() {}

    /**
     * Returns absolute paths, because processes run in other folders: of jars, or of folders if this program runs from
     * the folders of a build.
     *
     * @throws FleetException if a dependency is missing
     */
    public static List<Path> of(List<Path> plugins) {
        Set<Path> places = new LinkedHashSet<>();
        String self = ProcessClassPath.class.getName().replace('.', '/') + ".class";
        places.add(place(LOADER.getResource(self), self));
        DEPENDENCY.matcher(list()).results().forEach(each -> places.add(artifact(each.group(1), each.group(2))));
        plugins.forEach(plugin -> places.add(plugin.toAbsolutePath()));
        return List.copyOf(places);
    }

    private static String list() {
        try (InputStream in = ProcessClassPath.class.getResourceAsStream(LIST)) {
            if (in == null) {
                throw new FleetException("this build of Drydock lacks " + LIST + ": build it with ./mvnw");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new FleetException("cannot read " + LIST + ": " + e.getMessage(), e);
        }
    }

    /** Finds an artifact by the file that Maven puts into each jar, which survives renaming and merging of jars. */
    private static Path artifact(String group, String name) {
        String label = "META-INF/maven/" + group + "/" + name + "/pom.properties";
        return Optional.ofNullable(LOADER.getResource(label))
                .map(found -> place(found, label))
                .or(() -> folderOfModule(name))
                .orElseThrow(() -> new FleetException("live runs need the library " + group + ":" + name
                        + ", but it is not on the class path: install Drydock again, or add it"));
    }

    /** Finds one of our modules that is not packaged yet. */
    private static Optional<Path> folderOfModule(String artifact) {
        try {
            return Collections.list(LOADER.getResources(OWN_PACKAGE)).stream()
                    .map(found -> place(found, OWN_PACKAGE))
                    .filter(place -> place.endsWith("classes"))
                    .filter(place -> artifact.equals("drydock-" + Libraries.folderName(place)))
                    .findFirst();
        } catch (IOException e) {
            throw new FleetException("cannot search the class path: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the jar or folder of a resource. The code source of a class would not do: for a class from an archive of
     * loaded classes that was made elsewhere, it names the place where that was.
     */
    private static Path place(URL found, String resource) {
        try {
            if (found.openConnection() instanceof JarURLConnection jar) {
                return Path.of(jar.getJarFileURL().toURI());
            }
            Path folder = Path.of(found.toURI());
            for (int i = 0; i < Path.of(resource).getNameCount(); i++) {
                folder = folder.getParent();
            }
            return folder;
        } catch (IOException | URISyntaxException e) {
            throw new FleetException("cannot read the location of a library: " + found, e);
        }
    }
}
