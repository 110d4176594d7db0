package dev.drydock.scenario.keys;

import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.registry.consul.ConsulSpec;
import dev.drydock.sim.registry.etcd.EtcdSpec;
import dev.drydock.sim.registry.lease.LeaseSpec;
import dev.drydock.sim.registry.zookeeper.ZooKeeperSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys under {@code balancer.discovery}: one of the systems, or else those of the generic registry. */
final class DiscoveryKeys {
    private static final RecordForm<LeaseSpec> GENERIC = OptionKeys.of(LeaseSpec.class);

    private static final List<Kind<?>> KINDS = List.of(
            new Kind<>(
                    "zookeeper",
                    ZooKeeperSpec.class,
                    "Each server has an ephemeral node in ZooKeeper, and balancers watch them.",
                    "{ sessionTimeout: 4s }"),
            new Kind<>(
                    "etcd",
                    EtcdSpec.class,
                    "Each server has a key with a lease in etcd, and balancers watch them.",
                    "{ ttl: 10s }"),
            new Kind<>(
                    "consul",
                    ConsulSpec.class,
                    "A Consul agent checks each server, and balancers read those that pass.",
                    "{ check: { interval: 10s } }"));

    static final RecordForm<DiscoverySpec> FORM = form();

    private record Kind<S extends Record & DiscoverySpec>(String key, Class<S> type, String about, String example) {
        void addTo(RecordForm.Builder<DiscoverySpec> form) {
            form.optional(
                    key,
                    OptionKeys.of(type),
                    about + " Default: the generic registry.",
                    example,
                    spec -> as(type, spec));
        }
    }

    private DiscoveryKeys() {}

    private static RecordForm<DiscoverySpec> form() {
        RecordForm.Builder<DiscoverySpec> form =
                RecordForm.of("a registry such as { zookeeper: {} }, { etcd: { ttl: 10s } } or { consul: {} }");
        KINDS.forEach(kind -> kind.addTo(form));
        return form.sometimes(GENERIC, spec -> as(LeaseSpec.class, spec)).build(DiscoveryKeys::chosen);
    }

    private static <S> Optional<S> as(Class<S> type, DiscoverySpec spec) {
        return type.isInstance(spec) ? Optional.of(type.cast(spec)) : Optional.empty();
    }

    private static DiscoverySpec chosen(MapOf map) {
        List<String> systems =
                KINDS.stream().<String>map(Kind::key).filter(map::isWritten).toList();
        if (systems.isEmpty()) {
            return GENERIC.build().apply(map);
        }
        String system = systems.getFirst();
        Optional<String> other = Stream.concat(
                        systems.stream().skip(1), GENERIC.names().stream().filter(map::isWritten))
                .findFirst();
        if (other.isPresent()) {
            throw new IllegalArgumentException("must have either " + system + " or " + other.get() + ", not both"
                    + (systems.size() > 1
                            ? "; a sweep compares them"
                            : "; " + other.get() + " is a key of the generic registry, and the settings of " + system
                                    + " go under '" + system + "'"));
        }
        return map.the(system);
    }
}
