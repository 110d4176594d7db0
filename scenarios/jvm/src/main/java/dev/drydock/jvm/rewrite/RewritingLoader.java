package dev.drydock.jvm.rewrite;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * Loads a library and all that it depends on, so that its code asks the current {@link VirtualProcess} for the time,
 * random numbers and its static fields. One loader serves all trials, because classes that are loaded anew for each must be
 * compiled anew; only those that need it become {@link FreshClasses}.
 */
public final class RewritingLoader extends ClassLoader {
    /** Besides the JDK. What is logged cannot change a trial, and loggers do start threads. */
    private static final List<String> UNCHANGED =
            List.of("dev/drydock/", "org/slf4j/", "org/apache/logging/", "ch/qos/logback/");

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader source;
    private final List<String> adapters;
    private final BiFunction<byte[], ClassShape.Finder, byte[]> rewriter;
    private final Map<String, Optional<ClassShape>> shapes = new ConcurrentHashMap<>();
    private final Map<String, Optional<byte[]>> forCopies = new ConcurrentHashMap<>();

    /**
     * Creates a loader.
     *
     * @param source has the class files and resources of the library
     * @param parent has Drydock's classes
     * @param adapters packages of the parent that refer to the library; they are loaded again, but not rewritten
     */
    public RewritingLoader(ClassLoader source, ClassLoader parent, List<String> adapters) {
        this(source, parent, adapters, (bytes, classes) -> ClassRewriter.rewrite(bytes, classes, false));
    }

    RewritingLoader(
            ClassLoader source,
            ClassLoader parent,
            List<String> adapters,
            BiFunction<byte[], ClassShape.Finder, byte[]> rewriter) {
        super(Protocols.PLUG_INS, parent);
        this.source = source;
        this.rewriter = rewriter;
        this.adapters = List.copyOf(adapters);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            String internal = name.replace('.', '/');
            if (adapters.stream().anyMatch(each -> name.startsWith(each + "."))) {
                return define(name, read(getParent().getResource(internal + ".class")));
            }
            URL file = ownFile(internal);
            if (file != null) {
                return define(name, rewritten(name, read(file)));
            }
            // What the library lacks must not come from Drydock's own libraries, which are not rewritten.
            if (isUnchanged(internal)) {
                try {
                    return getParent().loadClass(name);
                } catch (ClassNotFoundException onlyInLibrary) {
                    return source.loadClass(name);
                }
            }
            return source.loadClass(name);
        }
    }

    /** Returns the file of a class as it was given; null if the class is not rewritten. */
    byte[] original(String internal) {
        URL file = internal.startsWith("[") ? null : ownFile(internal);
        return file == null ? null : read(file);
    }

    /** Returns the rewritten file of a class, and keeps it for the next copy; null if the class is not rewritten. */
    byte[] rewrittenOnce(String name) {
        return forCopies
                .computeIfAbsent(
                        name,
                        any -> Optional.ofNullable(original(name.replace('.', '/')))
                                .map(bytes -> rewritten(name, bytes)))
                .orElse(null);
    }

    private byte[] rewritten(String name, byte[] bytes) {
        try {
            return rewriter.apply(bytes, this::shape);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new LinkageError("cannot rewrite " + name + ": " + e.getMessage(), e);
        }
    }

    private Class<?> define(String name, byte[] bytes) {
        return defineClass(name, bytes, 0, bytes.length);
    }

    /** Returns the file of a class that is rewritten; null for any other. */
    private URL ownFile(String internal) {
        if (internal.startsWith("java/") || isUnchanged(internal)) {
            return null;
        }
        URL file = source.getResource(internal + ".class");
        return file == null || file.getProtocol().equals("jrt") ? null : file;
    }

    private static boolean isUnchanged(String internal) {
        return UNCHANGED.stream().anyMatch(internal::startsWith);
    }

    private Optional<ClassShape> shape(String internal) {
        return shapes.computeIfAbsent(
                internal, any -> Optional.ofNullable(ownFile(internal)).map(file -> ClassShape.of(read(file))));
    }

    private static byte[] read(URL file) {
        try (InputStream in = file.openStream()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    @Override
    public URL getResource(String name) {
        return source.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return source.getResources(name);
    }
}
