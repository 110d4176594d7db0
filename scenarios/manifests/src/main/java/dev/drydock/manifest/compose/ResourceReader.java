package dev.drydock.manifest.compose;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Target;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.processor.CpuQuota;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the reservations and limits of a service: {@code deploy.resources}, or else the older keys of the service
 * itself.
 */
final class ResourceReader {
    private static final double LEAST_MICROS = 1000;
    private static final double LONGEST_PERIOD_MICROS = 1_000_000;
    private static final long LEAST_LIMIT_MILLIS = 10;

    private final Part service;
    private final Part resources;

    ResourceReader(Part service) {
        this.service = service;
        this.resources = service.at("deploy").at("resources");
    }

    Resources limits() {
        Part limits = resources.at("limits");
        OptionalLong cpu = same(
                limits.at("cpus"),
                service.at("cpus"),
                limits.at("cpus").cpuMillis(),
                service.at("cpus").cpuMillis());
        if (cpu.orElse(0) > 0) {
            checkCpus(limits.at("cpus").isThere() ? limits.at("cpus") : service.at("cpus"), cpu.getAsLong());
        }
        OptionalLong memory = same(
                limits.at("memory"),
                service.at("mem_limit"),
                limits.at("memory").size(),
                service.at("mem_limit").size());
        return Resources.of(cpu.orElse(0) > 0 ? cpu.getAsLong() : quota(), memory.orElse(0));
    }

    Resources reservations() {
        Part reserved = resources.at("reservations");
        Part old = service.at("mem_reservation");
        OptionalLong memory =
                same(reserved.at("memory"), old, reserved.at("memory").size(), old.size());
        SortedMap<String, Long> others = new TreeMap<>();
        devices(reserved.at("devices").elements(), others);
        devices(service.at("gpus").elements(), others);
        for (Part each : reserved.at("generic_resources").elements()) {
            Part spec = each.at("discrete_resource_spec");
            spec.at("kind").word().ifPresent(kind -> others.merge(kind, amount(spec.at("value")), Long::sum));
        }
        return new Resources(reserved.at("cpus").cpuMillis().orElse(0), memory.orElse(0), 0, others);
    }

    private static OptionalLong same(Part deploy, Part old, OptionalLong one, OptionalLong other) {
        if (one.isPresent() && other.isPresent() && one.getAsLong() != other.getAsLong()) {
            old.warn("must be equal to " + deploy.path() + ", which takes precedence");
        }
        return one.isPresent() ? one : other;
    }

    /** Returns the shares; 0 means the default. */
    int shares() {
        Part shares = service.at("cpu_shares");
        double stated = shares.number().orElse(0.0);
        if (stated == 0) {
            return ContainerSpec.USUAL_SHARES;
        }
        int accepted = (int) Math.min(Math.max(stated, ContainerSpec.LEAST_SHARES), ContainerSpec.MOST_SHARES);
        if (accepted != stated) {
            shares.refused(
                    Target.COMPOSE,
                    "must be a whole number from 2 to 262144, or 0 for the default, not "
                            + shares.word().orElse(""));
        }
        return accepted;
    }

    /** Returns the period of the limit. */
    long periodNanos() {
        double micros = micros(service.at("cpu_period"));
        boolean valid = micros >= LEAST_MICROS && micros <= LONGEST_PERIOD_MICROS;
        return valid ? Math.round(1000 * micros) : CpuQuota.USUAL_PERIOD;
    }

    /** Reports what the engine refuses (moby, daemon/daemon_unix.go, verifyPlatformContainerResources). */
    private void checkCpus(Part cpus, long millis) {
        if (millis < LEAST_LIMIT_MILLIS) {
            cpus.refused("Docker needs a CPU limit of at least 0.01, not "
                    + cpus.word().orElse(""));
        }
        for (String key : List.of("cpu_quota", "cpu_period")) {
            if (micros(service.at(key)) > 0) {
                service.at(key)
                        .refused(
                                Target.COMPOSE,
                                "Docker does not accept it together with " + cpus.path() + ": remove one");
            }
        }
    }

    /** Returns the limit in thousandths of a core, from quota and period; 0 for no limit. */
    private long quota() {
        Part period = service.at("cpu_period");
        if (micros(period) != 0 && Math.round(1000 * micros(period)) != periodNanos()) {
            period.refused(
                    Target.COMPOSE,
                    "must be from 1000 to 1000000 microseconds, not "
                            + period.word().orElse(""));
        }
        Part quota = service.at("cpu_quota");
        if (micros(quota) > 0 && micros(quota) < LEAST_MICROS) {
            quota.refused(
                    Target.COMPOSE,
                    "must be at least 1000 microseconds, not " + quota.word().orElse(""));
        }
        return micros(quota) > 0 ? Math.max(1, Math.round(1e6 * micros(quota) / periodNanos())) : 0;
    }

    /** Microseconds, from a plain number or a duration. */
    private static double micros(Part part) {
        return part.number().orElseGet(() -> part.duration().orElse(0) / 1000.0);
    }

    private static long amount(Part value) {
        return Math.max(0, Math.round(value.number().orElse(0.0)));
    }

    private static void devices(List<Part> devices, SortedMap<String, Long> others) {
        for (Part device : devices) {
            boolean all = device.text().isPresent()
                    || device.at("count").word().orElse("").equals("all");
            int ids = device.at("device_ids").elements().size();
            String name = device.text().isPresent() ? name("", List.of("gpu")) : name(device);
            OptionalLong count = device.at("count").whole();
            if (all || (count.isEmpty() && ids == 0)) {
                device.warn("the number of devices for 'all' depends on the machine; 1 is reserved", Concern.PODS);
            }
            others.merge(name, all ? 1 : Math.max(0, count.orElse(Math.max(1, ids))), Long::sum);
        }
    }

    private static String name(Part device) {
        List<String> capabilities =
                List.copyOf(device.at("capabilities").names().keySet());
        return name(device.at("driver").word().orElse(""), capabilities);
    }

    /** The name that the device plugins of Kubernetes use for it, if there is one. */
    private static String name(String driver, List<String> capabilities) {
        return switch (driver) {
            case "", "nvidia", "cdi" ->
                capabilities.isEmpty() || capabilities.contains("gpu") ? "nvidia.com/gpu" : capabilities.get(0);
            case "amd", "rocm" -> "amd.com/gpu";
            default -> driver;
        };
    }
}
