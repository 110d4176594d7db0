package dev.drydock.scenario.run;

import dev.drydock.engine.node.guest.HostedProvider;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.MeasureProvider;
import dev.drydock.record.files.Digest;
import dev.drydock.scenario.KeptCode;
import dev.drydock.scenario.Libraries;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.library.GrpcLibrary;
import dev.drydock.scenario.library.GrpcProvider;
import dev.drydock.scenario.library.LibraryLoader;
import dev.drydock.scenario.program.ProgramStarter;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Identifies the code that simulates a trial: the plug-ins, the simulator, and every jar or folder that has a provider,
 * Drydock's own too. It alone decides whether two plug-ins are the same.
 */
public final class ProviderCode {
    private static final String BUILT_IN = "dev.drydock.";

    /** The digests of jars that are not plug-ins: a process goes on running the code that it has started with. */
    private static final Map<Path, String> CLASS_PATH = new ConcurrentHashMap<>();

    private ProviderCode() {}

    /** Returns a digest of these files as they are now; it does not depend on their names or dates. */
    static String digest(Protocols protocols) {
        List<String> plugins = plugins(protocols);
        Set<String> others = new TreeSet<>();
        places(Stream.concat(providers(protocols).map(Map.Entry::getValue), SimulatorModules.classes().stream()))
                .forEach(place -> others.add(
                        mayChange(place, protocols)
                                ? CodeDigest.of(place)
                                : CLASS_PATH.computeIfAbsent(place, CodeDigest::of)));
        plugins.forEach(others::remove);
        // A trial that passed without a library's assertions says nothing about them.
        protocols.byName().values().forEach(provider -> {
            if (provider instanceof HostedProvider<?> hosted && isForeign(hosted.source())) {
                others.add("assertions " + hosted.source().desiredAssertionStatus()
                        + ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                                .filter(each -> each.matches("-(ea|da|(en|dis)ableassertions):.*"))
                                .toList());
            }
        });
        Digest digest = new Digest();
        others.forEach(digest::add);
        plugins.forEach(plugin -> digest.add(" " + plugin));
        return digest.brief();
    }

    /** Returns a digest of the jars of a library that are not plug-ins. */
    static String digest(GrpcLibrary library) {
        Digest digest = new Digest();
        library.jars().forEach(jar -> digest.add(CLASS_PATH.computeIfAbsent(jar, CodeDigest::of)));
        return digest.brief();
    }

    /** Returns the digests of the plug-ins. Their order counts: the first one that has a name or a file supplies it. */
    static List<String> plugins(Protocols protocols) {
        List<String> digests =
                protocols.jars().stream().map(CodeDigest::of).distinct().toList();
        KeptCode.requireUnchanged();
        return digests;
    }

    /** Returns true if a trial may run code that is not Drydock's, and that may read what no digest covers. */
    static boolean hasForeign(Protocols protocols) {
        return !protocols.jars().isEmpty()
                || protocols.startsPrograms()
                || providers(protocols).anyMatch(each -> isForeign(each.getValue()));
    }

    /** Returns the jars and folders of the providers that have a wanted name and are not built in. */
    public static List<Path> foreignPlaces(Protocols protocols, Predicate<String> wanted) {
        return places(providers(protocols)
                        .filter(provider -> wanted.test(provider.getKey()))
                        .map(Map.Entry::getValue)
                        .filter(ProviderCode::isForeign))
                .toList();
    }

    private static boolean isForeign(Class<?> provider) {
        return !provider.getName().startsWith(BUILT_IN);
    }

    private static boolean mayChange(Path place, Protocols protocols) {
        return Files.isDirectory(place)
                || protocols.jars().stream().anyMatch(jar -> Objects.equals(jar.getFileName(), place.getFileName()));
    }

    /** Returns the name and the class of each provider that can take part in a trial. */
    private static Stream<Map.Entry<String, Class<?>>> providers(Protocols protocols) {
        Map<String, MeasureProvider> measures = new TreeMap<>();
        protocols.measureProviders().forEach(each -> measures.put(each.measure().name(), each));
        Map<String, ProgramStarter> programs = new TreeMap<>();
        protocols
                .programs()
                .starter()
                .ifPresent(starter -> programs.put(protocols.programs().name(), starter));
        Map<String, LibraryLoader> libraries = new TreeMap<>();
        Libraries.LOADER.ifPresent(loader -> libraries.put(GrpcProvider.NAME, loader));
        return Stream.<Map<String, ?>>of(
                        protocols.byName(),
                        protocols.policies(),
                        protocols.placements(),
                        protocols.leaderPolicies(),
                        protocols.orchestrators(),
                        protocols.parts(),
                        programs,
                        libraries,
                        measures)
                .flatMap(kind -> kind.entrySet().stream())
                .map(each -> Map.entry(
                        each.getKey(),
                        each.getValue() instanceof HostedProvider<?> hosted
                                ? hosted.source()
                                : each.getValue().getClass()));
    }

    private static Stream<Path> places(Stream<Class<?>> classes) {
        return classes.distinct().flatMap(ProviderCode::place).distinct();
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
}
