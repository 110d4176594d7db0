package dev.drydock.live.proxy;

import dev.drydock.live.system.SystemLookup;
import java.util.List;
import java.util.Map;

/** Finds the proxies that {@code --system} can run. */
public final class Proxies {
    private Proxies() {}

    /** Returns the built-in ones, and then those that a class loader finds, by their names. */
    public static Map<String, ProxySystem> all(ClassLoader loader) {
        return SystemLookup.byName(ProxySystem.class, ProxySystem::name, List.of(new Nginx(), new Haproxy()), loader);
    }
}
