package dev.drydock.jvm.grpc;

import dev.drydock.jvm.grpc.MavenRepository.Artifact;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.library.JarFiles;
import dev.drydock.scenario.library.LocalRepository;
import dev.drydock.scenario.library.MissingLibrary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * Where grpc-java is.
 *
 * @param others the jars that are not plug-ins
 */
public record GrpcJars(List<Path> plugins, List<Path> others) {
    private static final String API = "io/grpc/LoadBalancer.class";
    private static final String CORE = "io/grpc/internal/GrpcUtil.class";

    /** A class of each jar that has balancers. */
    private static final List<String> PARTS =
            List.of(API, CORE, "io/grpc/util/ForwardingLoadBalancer.class", "io/grpc/xds/XdsNameResolver.class");

    /** Each of these depends on the next. Only the first has all balancers. */
    private static final List<String> ROOTS = List.of("grpc-xds", "grpc-util", "grpc-core");

    /** Looks in the plug-ins first, then for a version in the repository, and without one on the class path. */
    static GrpcJars find(List<Path> given, Optional<String> version) {
        // bench puts its plug-ins on the class path, and names them here.
        List<Path> plugins = given.isEmpty() ? JarFiles.inProperty("drydock.plugins") : given;
        if (has(plugins, API) || has(plugins, CORE)) {
            if (!has(plugins, API) || !has(plugins, CORE)) {
                throw new InputException("the plug-ins must have both grpc-api and grpc-core, but lack "
                        + (has(plugins, API) ? "grpc-core" : "grpc-api") + "; give grpc-xds and all its dependencies");
            }
            requireOneVersion(plugins);
            return new GrpcJars(plugins, List.of());
        }
        if (version.isPresent()) {
            return new GrpcJars(plugins, inRepository(version.get()));
        }
        // The launcher's class path has no gRPC, and to search its many jars is slow.
        List<Path> classPath = System.getProperty("drydock.app") != null ? List.of() : JarFiles.onClassPath();
        if (!has(classPath, CORE)) {
            throw new MissingLibrary(
                    "grpc-java is not part of Drydock",
                    "add a version from your local Maven repository, as in { name: round_robin, version: 1.76.0 }, or"
                            + " give a folder of its jars with --plugin");
        }
        return new GrpcJars(plugins, classPath);
    }

    private static List<Path> inRepository(String version) {
        MavenRepository repository = new MavenRepository(LocalRepository.here().folder());
        return ROOTS.stream()
                .map(name -> new Artifact("io.grpc", name, version))
                .filter(repository::has)
                .findFirst()
                .map(repository::withDependencies)
                .orElseThrow(() -> new MissingLibrary(
                        "grpc-java " + version + " is not in " + repository.folder(),
                        "get it with " + download(version)));
    }

    /** Returns the command that fetches a version with all balancers. */
    public static String download(String version) {
        return "mvn dependency:get -Dartifact=io.grpc:grpc-xds:" + version;
    }

    private static void requireOneVersion(List<Path> jars) {
        SortedSet<String> versions = new TreeSet<>();
        for (Path jar : jars.stream().filter(Files::isRegularFile).toList()) {
            try (JarFile file = new JarFile(jar.toFile())) {
                Attributes about = Optional.ofNullable(file.getManifest())
                        .orElseGet(Manifest::new)
                        .getMainAttributes();
                String version = about.getValue(Attributes.Name.IMPLEMENTATION_VERSION);
                if (version != null && PARTS.stream().anyMatch(name -> file.getEntry(name) != null)) {
                    versions.add(version);
                }
            } catch (IOException e) {
                throw new InputException("cannot read " + jar + " as a jar: " + e.getMessage(), e);
            }
        }
        if (versions.size() > 1) {
            throw new InputException(
                    "the jars of grpc-java must have one version, not " + String.join(" and ", versions));
        }
    }

    private static boolean has(List<Path> places, String file) {
        try (URLClassLoader loader = loader(places)) {
            return loader.findResource(file) != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a loader that sees only these jars and the JDK, because Drydock has other versions of some libraries. */
    URLClassLoader source() {
        return loader(Stream.concat(plugins.stream(), others.stream()).toList());
    }

    private static URLClassLoader loader(List<Path> places) {
        return new URLClassLoader(JarFiles.urls(places), ClassLoader.getPlatformClassLoader());
    }
}
