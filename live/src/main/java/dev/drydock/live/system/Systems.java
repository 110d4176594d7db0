package dev.drydock.live.system;

import dev.drydock.live.plan.ConsulPlan;
import dev.drydock.live.plan.EtcdPlan;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.live.plan.SystemPlan;
import dev.drydock.live.plan.ZooKeeperPlan;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the real systems: registries, and the stores that {@code --system} can run. */
public final class Systems {
    private Systems() {}

    /** Returns the system with these settings. */
    public static RealSystem of(SystemPlan plan) {
        return switch (plan) {
            case ZooKeeperPlan zooKeeper -> new ZooKeeperSystem(zooKeeper);
            case EtcdPlan etcd -> new EtcdSystem(etcd);
            case ConsulPlan consul -> new ConsulSystem(consul);
            case StorePlan store -> store(store.name()).nodes(store);
        };
    }

    /** Returns the built-in stores and those that a class loader finds, by their names. */
    public static SortedMap<String, StoreSystem> stores(ClassLoader loader) {
        return new TreeMap<>(SystemLookup.byName(
                StoreSystem.class, StoreSystem::id, List.of(new EtcdStore(), new ZooKeeperStore()), loader));
    }

    /** Returns the store of this name, in a process of a run, which has the plug-ins on its class path. */
    public static StoreSystem store(String name) {
        StoreSystem system = stores(Systems.class.getClassLoader()).get(name);
        if (system == null) {
            throw new IllegalArgumentException("no system is named " + name);
        }
        return system;
    }
}
