package dev.drydock.jvm.grpc;

import dev.drydock.jvm.rewrite.FreshClasses;
import dev.drydock.jvm.rewrite.RewritingLoader;
import dev.drydock.jvm.rewrite.VirtualProcess;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.protocol.text.ThrowSite;
import dev.drydock.scenario.library.GrpcLibrary;
import dev.drydock.scenario.library.GrpcOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** One version of grpc-java with the user's balancers, rewritten. */
public final class LoadedGrpc implements GrpcLibrary {
    private static final String ADAPTERS = LoadedGrpc.class.getPackageName() + ".channel";

    /** The first minor version in which {@code acceptResolvedAddresses} returns a status. */
    private static final int OLDEST = 60;

    /** The packages of gRPC and of the libraries whose types it shares with balancers. */
    private static final List<String> OF_GRPC =
            List.of("io/grpc/", "com/google/", "io/perfmark/", "io/netty/", "io/opencensus/", "io/opentelemetry/");

    /** Under {@code --watch}, every edit of a configuration adds one. */
    private static final int MOST_READINGS = 256;

    private static final Map<List<Object>, LoadedGrpc> LOADED = new ConcurrentHashMap<>();

    private final GrpcJars jars;
    private final URLClassLoader source;
    private final RewritingLoader loader;
    private final String version;
    private final Channels channels;
    private final Map<GrpcOptions, Reading> readings = new ConcurrentHashMap<>();

    private LoadedGrpc(GrpcJars jars, Optional<String> wanted) {
        this.jars = jars;
        source = jars.source();
        loader = new RewritingLoader(source, LoadedGrpc.class.getClassLoader(), List.of(ADAPTERS));
        try {
            version = versionIn(loader);
            requireUsable(wanted);
            channels = loader.loadClass(ADAPTERS + ".SimulatedChannels")
                    .asSubclass(Channels.class)
                    .getConstructor(String.class)
                    .newInstance(version);
        } catch (ReflectiveOperationException | LinkageError e) {
            close();
            throw GrpcFailures.unusable(e);
        } catch (InputException unfit) {
            close();
            throw unfit;
        }
    }

    private void close() {
        try {
            source.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Closes every library that was loaded. */
    public static void forgetAll() {
        LOADED.values().forEach(LoadedGrpc::close);
        LOADED.clear();
    }

    /** Returns the library, loaded once as long as the plug-ins stay the same. */
    public static LoadedGrpc of(List<Path> plugins, Optional<String> version) {
        List<Object> key = new ArrayList<>(List.of(plugins, version));
        plugins.forEach(jar -> key.add(jar.toFile().lastModified()));
        return LOADED.computeIfAbsent(key, any -> new LoadedGrpc(GrpcJars.find(plugins, version), version));
    }

    /** Returns true if the class with this internal name is the user's, so that each client gets a copy of it. */
    public static boolean isOwn(String internal) {
        return OF_GRPC.stream().noneMatch(internal::startsWith);
    }

    private FreshClasses ownClasses() {
        return new FreshClasses(loader, LoadedGrpc::isOwn);
    }

    private static String versionIn(ClassLoader loader) throws ReflectiveOperationException {
        Field field = loader.loadClass("io.grpc.internal.GrpcUtil").getDeclaredField("IMPLEMENTATION_VERSION");
        field.setAccessible(true);
        return (String) field.get(null);
    }

    private void requireUsable(Optional<String> wanted) {
        if (wanted.isPresent() && !wanted.get().equals(version)) {
            throw new InputException("version is " + wanted.get() + ", but the plug-ins have grpc-java " + version
                    + "; remove version, or give only your own classes with --plugin");
        }
        String[] numbers = version.split("\\D", -1);
        if (numbers[0].equals("1") && Integer.parseInt(numbers[1]) < OLDEST) {
            throw new InputException("grpc-java must have version 1." + OLDEST + " or newer, not " + version);
        }
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public List<Path> jars() {
        return jars.others();
    }

    @Override
    public Reading read(GrpcOptions options) {
        if (readings.size() > MOST_READINGS) {
            readings.clear();
        }
        return readings.computeIfAbsent(options, any -> parsed(() -> channels.read(options)));
    }

    @Override
    public Object json(String text) {
        return parsed(() -> channels.json(text));
    }

    @Override
    public Optional<String> rejection(Map<String, ?> serviceConfig) {
        return parsed(() -> channels.rejection(serviceConfig));
    }

    private <T> T parsed(Supplier<T> parser) {
        return GrpcFailures.call(
                VirtualProcess.atStart(ownClasses()),
                "a balancer",
                parser,
                thrown -> new InputException("reading the configuration threw " + ThrowSite.describe(thrown), thrown));
    }

    @Override
    public Policy create(GrpcOptions options, Setup setup) {
        String name = read(options).policies().getFirst();
        return new GrpcPolicy(name, setup.random().nextLong(), ownClasses(), timers -> channels.open(options, timers));
    }
}
