package dev.drydock.live.system;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Function;

/** Finds the systems of one type that {@code --system} can name. */
public final class SystemLookup {
    private SystemLookup() {}

    /** Returns the built-in systems, and then those of plug-ins, by their names. The first with a name keeps it. */
    public static <T> Map<String, T> byName(
            Class<T> type, Function<T, String> name, List<T> builtIn, ClassLoader plugins) {
        Map<String, T> all = new LinkedHashMap<>();
        builtIn.forEach(system -> all.put(name.apply(system), system));
        ServiceLoader.load(type, plugins).forEach(system -> all.putIfAbsent(name.apply(system), system));
        return all;
    }
}
