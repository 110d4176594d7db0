package dev.drydock.live.proxy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/** Finds the proxies that {@code --system} can run. */
public final class Proxies {
    private Proxies() {}

    /** Returns the built-in ones, and then those that a class loader finds, by their names. */
    public static Map<String, ProxySystem> all(ClassLoader loader) {
        Map<String, ProxySystem> all = new LinkedHashMap<>();
        List.of(new Nginx(), new Haproxy()).forEach(proxy -> all.put(proxy.name(), proxy));
        ServiceLoader.load(ProxySystem.class, loader).forEach(proxy -> all.putIfAbsent(proxy.name(), proxy));
        return all;
    }
}
