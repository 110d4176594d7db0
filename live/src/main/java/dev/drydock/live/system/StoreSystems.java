package dev.drydock.live.system;

import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the stores that {@code --system} can run. */
public final class StoreSystems {
    private StoreSystems() {}

    /** Returns the built-in ones and those that a class loader finds, by their names. */
    public static SortedMap<String, StoreSystem> all(ClassLoader loader) {
        SortedMap<String, StoreSystem> all = new TreeMap<>();
        for (StoreSystem system : new StoreSystem[] {new EtcdStore(), new ZooKeeperStore()}) {
            all.put(system.id(), system);
        }
        ServiceLoader.load(StoreSystem.class, loader).forEach(system -> all.putIfAbsent(system.id(), system));
        return all;
    }

    /** Returns the store of this name, in a process of a run, which has the plug-ins on its class path. */
    public static StoreSystem named(String name) {
        StoreSystem system = all(StoreSystems.class.getClassLoader()).get(name);
        if (system == null) {
            throw new IllegalArgumentException("no system is named " + name);
        }
        return system;
    }
}
