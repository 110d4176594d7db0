package dev.drydock.scenario.run;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/** Identifies the code that simulates a trial: the plug-ins, this module, and every jar or folder that has a provider, Drydock's own too. */
final class ProviderCode {
    private ProviderCode() {}

    /** Returns a digest of these files as they are now; it does not depend on their names or dates. */
    static String digest(Protocols protocols) {
        SortedSet<String> entries = new TreeSet<>();
        for (Path place : places(protocols)) {
            try {
                add(place, entries);
            } catch (IOException e) {
                throw new EnvironmentException("cannot read " + place + ", which has code of this run", e);
            }
        }
        Digest digest = new Digest();
        entries.stream().filter(entry -> !entry.startsWith("META-INF/")).forEach(digest::add);
        return digest.brief();
    }

    private static List<Path> places(Protocols protocols) {
        Stream<Path> found = Stream.<Collection<?>>of(
                        protocols.byName().values(),
                        protocols.policies().values(),
                        protocols.placements().values(),
                        protocols.orchestrators().values(),
                        protocols.parts().values(),
                        protocols.measureProviders(),
                        List.of(protocols))
                .flatMap(Collection::stream)
                .flatMap(provider -> Stream.ofNullable(
                        provider.getClass().getProtectionDomain().getCodeSource()))
                .flatMap(ProviderCode::file);
        return Stream.concat(found, protocols.jars().stream()).distinct().toList();
    }

    /** Returns nothing for code that is not in a file, such as that of a jar inside a jar. */
    private static Stream<Path> file(CodeSource source) {
        try {
            return source.getLocation() != null
                            && source.getLocation().getProtocol().equals("file")
                    ? Stream.of(Path.of(source.getLocation().toURI()))
                    : Stream.empty();
        } catch (URISyntaxException e) {
            return Stream.of(Path.of(source.getLocation().getPath()));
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
        try (Stream<Path> files = Files.walk(place)) {
            // Only classes, because a folder such as the current one also has the results of runs.
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                CRC32 sum = new CRC32();
                sum.update(Files.readAllBytes(file));
                entries.add(entry(place.relativize(file).toString().replace('\\', '/'), sum.getValue()));
            }
        }
    }

    private static String entry(String name, long sum) {
        return name + " " + sum + "\n";
    }
}
