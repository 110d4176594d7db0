package dev.drydock.junit;

import dev.drydock.record.MeasureProvider;
import dev.drydock.scenario.Protocols;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The protocols and policies on the class path of a test. */
final class ClassPath {
    private static final String BUILT_IN = "dev.drydock.";

    private ClassPath() {}

    /** Returns the built-in protocols and policies, and those that the test can see. */
    static Protocols protocols(Class<?> test) {
        return Protocols.in(test.getClassLoader());
    }

    /**
     * Returns the jars and folders that a command line needs for a scenario: those with protocols and policies that it
     * names and that are not built in.
     *
     * @param scenarios the text of every variant
     */
    static List<Path> plugins(Protocols protocols, String scenarios) {
        Map<String, MeasureProvider> measures = new TreeMap<>();
        protocols
                .measureProviders()
                .forEach(provider -> measures.put(provider.measure().name(), provider));
        return Stream.of(
                        protocols.byName(),
                        protocols.policies(),
                        protocols.placements(),
                        protocols.orchestrators(),
                        protocols.parts(),
                        measures)
                .flatMap(kind -> kind.entrySet().stream())
                .filter(provider -> scenarios.contains(provider.getKey()))
                .map(provider -> provider.getValue().getClass())
                .filter(provider -> !provider.getName().startsWith(BUILT_IN))
                .flatMap(provider ->
                        Stream.ofNullable(provider.getProtectionDomain().getCodeSource()))
                .map(ClassPath::file)
                .distinct()
                .toList();
    }

    private static Path file(CodeSource source) {
        try {
            Path file = Path.of(source.getLocation().toURI());
            Path here = Path.of("").toAbsolutePath();
            return file.startsWith(here) ? here.relativize(file) : file;
        } catch (URISyntaxException e) {
            throw new IllegalStateException("not a file: " + source.getLocation(), e);
        }
    }
}
