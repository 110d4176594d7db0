package dev.drydock.junit;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ProviderCode;
import java.nio.file.Path;
import java.util.List;

/** The protocols and policies on the class path of a test. */
final class ClassPath {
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
        Path here = Path.of("").toAbsolutePath();
        return ProviderCode.foreignPlaces(protocols, scenarios::contains).stream()
                .map(file -> file.startsWith(here) ? here.relativize(file) : file)
                .toList();
    }
}
