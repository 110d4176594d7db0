package dev.drydock.scenario;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.scenario.library.JarFiles;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the built-in providers in Drydock's own jars. The class path of the launcher has about fifty more, and to open
 * them all takes longer than a short command.
 */
final class OwnJars extends URLClassLoader {
    /** By the launcher's folder. Each loader keeps its jars open, and under {@code --watch} every save asks for one. */
    private static final Map<String, OwnJars> OPENED = new ConcurrentHashMap<>();

    private OwnJars(List<Path> jars) {
        super(JarFiles.urls(jars), OwnJars.class.getClassLoader());
    }

    /**
     * Returns a class loader for {@link java.util.ServiceLoader}: of the jars in the folder that the launcher names, or of
     * the whole class path if another program uses Drydock as a library.
     */
    static ClassLoader classLoader() {
        String folder = System.getProperty("drydock.app");
        return folder == null ? OwnJars.class.getClassLoader() : OPENED.computeIfAbsent(folder, OwnJars::in);
    }

    private static OwnJars in(String folder) {
        List<Path> jars = JarFiles.in(Path.of(folder)).stream()
                .filter(jar -> String.valueOf(jar.getFileName()).startsWith("drydock-"))
                .toList();
        if (jars.isEmpty()) {
            throw new EnvironmentException("cannot find Drydock's jars in " + folder + "; install it again");
        }
        return new OwnJars(jars);
    }

    /** Unlike the usual order, leaves out the parent, which still loads all classes. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return findResources(name);
    }
}
