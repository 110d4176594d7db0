package dev.drydock.jvm.rewrite;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Defines some classes of a library once more, so that their initializers run again and their singletons are new. */
public final class FreshClasses extends ClassLoader {
    /** Tests the internal name of a class. */
    private final Predicate<String> covers;

    private final RewritingLoader library;
    private final Map<String, Object> providers = new HashMap<>();

    /** Creates a loader that takes the classes that it does not cover from the library. */
    public FreshClasses(RewritingLoader library, Predicate<String> covers) {
        super(Protocols.PLUG_INS, library);
        this.library = library;
        this.covers = covers;
    }

    /** Returns the classes of the current process. */
    public static FreshClasses current() {
        return VirtualProcess.current().classes;
    }

    /** Returns the one instance of this loader's copy of a provider. */
    public synchronized Object provider(Class<?> original) {
        Object provider = providers.get(original.getName());
        if (provider == null) {
            try {
                provider = loadClass(original.getName()).getConstructor().newInstance();
            } catch (ReflectiveOperationException e) {
                Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
                throw new InputException("cannot create " + original.getName() + ": " + cause, cause);
            }
            providers.put(original.getName(), provider);
        }
        return provider;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        byte[] bytes = covers.test(name.replace('.', '/')) ? library.rewrittenOnce(name) : null;
        return bytes == null ? library.loadClass(name) : defineClass(name, bytes, 0, bytes.length);
    }
}
