package dev.drydock.scenario.run;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/** Identifies the code that simulates a trial: the plug-ins, the simulator, and every jar or folder that has a provider, Drydock's own too. */
final class ProviderCode {
    /** The digests of jars that are not plug-ins: a process goes on running the code that it has started with. */
    private static final Map<Path, String> CLASS_PATH = new ConcurrentHashMap<>();

    private ProviderCode() {}

    /** Returns a digest of these files as they are now; it does not depend on their names or dates. */
    static String digest(Protocols protocols) {
        SortedSet<String> digests = new TreeSet<>();
        for (Path place : places(protocols)) {
            boolean mayChange =
                    Files.isDirectory(place) || protocols.jars().stream().anyMatch(jar -> isNamed(jar, place));
            digests.add(mayChange ? digest(place) : CLASS_PATH.computeIfAbsent(place, ProviderCode::digest));
        }
        Digest digest = new Digest();
        digests.forEach(digest::add);
        return digest.brief();
    }

    private static boolean isNamed(Path jar, Path place) {
        return Objects.equals(jar.getFileName(), place.getFileName());
    }

    private static String digest(Path place) {
        SortedSet<String> entries = new TreeSet<>();
        try {
            add(place, entries);
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + place + ", which has code of this run", e);
        }
        Digest digest = new Digest();
        // The rest of META-INF says when and how a jar was packed.
        entries.stream()
                .filter(entry -> !entry.startsWith("META-INF/")
                        || entry.startsWith("META-INF/services/")
                        || entry.startsWith("META-INF/versions/"))
                .forEach(digest::add);
        return digest.brief();
    }

    private static List<Path> places(Protocols protocols) {
        Stream<Class<?>> providers = Stream.<Collection<?>>of(
                        protocols.byName().values(),
                        protocols.policies().values(),
                        protocols.placements().values(),
                        protocols.orchestrators().values(),
                        protocols.parts().values(),
                        protocols.measureProviders())
                .flatMap(Collection::stream)
                .map(Object::getClass);
        Stream<Path> found = Stream.concat(providers, SimulatorModules.classes().stream())
                .distinct()
                .flatMap(ProviderCode::place);
        return Stream.concat(found, protocols.jars().stream()).distinct().toList();
    }

    /**
     * Returns the jar or folder of a class; nothing if it is in neither, such as in a jar inside a jar. A class from an
     * archive of loaded classes has no code source once the installation has been moved, so this asks its loader.
     */
    private static Stream<Path> place(Class<?> type) {
        String name = type.getName().replace('.', '/') + ".class";
        URL found = type.getResource("/" + name);
        String address = found == null ? "" : found.toString();
        try {
            if (address.startsWith("jar:file:") && address.indexOf("!/") == address.lastIndexOf("!/")) {
                return Stream.of(Path.of(new URI(address.substring("jar:".length(), address.indexOf("!/")))));
            }
            if (address.startsWith("file:")) {
                return Stream.iterate(Path.of(found.toURI()), Path::getParent)
                        .skip(name.split("/", -1).length)
                        .limit(1);
            }
            return Stream.empty();
        } catch (URISyntaxException e) {
            throw new EnvironmentException("cannot read " + address + ", which has code of this run", e);
        }
    }

    private static void add(Path place, SortedSet<String> entries) throws IOException {
        if (!Files.isDirectory(place)) {
            try (ZipFile zip = new ZipFile(place.toFile())) {
                zip.stream()
                        .filter(entry -> !entry.isDirectory())
                        .forEach(entry -> entries.add(entry(entry.getName(), entry.getCrc())));
            }
            return;
        }
        for (Map.Entry<String, Path> file : CodeFolder.files(place).entrySet()) {
            CRC32 sum = new CRC32();
            sum.update(Files.readAllBytes(file.getValue()));
            entries.add(entry(file.getKey(), sum.getValue()));
        }
    }

    private static String entry(String name, long sum) {
        return name + " " + sum + "\n";
    }
}
