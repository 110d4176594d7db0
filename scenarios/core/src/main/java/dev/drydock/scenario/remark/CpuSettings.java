package dev.drydock.scenario.remark;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.NodeGroup;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.WorkloadNames;
import dev.drydock.scenario.form.Forms;
import dev.drydock.sim.cluster.ContainerNodes;
import dev.drydock.sim.container.Cgroups;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.service.spec.ContainerServers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds CPU limits and shares of containers that the real system would refuse, replace or ignore, and limits that leave nothing. */
final class CpuSettings {
    /** Thousandths of a core. Above it, a quota is only raised by rounding, in a very short period. */
    private static final long LEAST_LIMIT = 10;

    private final VariantView view;
    private final Cgroups cgroups;
    /** Thousandths of a core on the largest machine; Long.MAX_VALUE if that is not known. */
    private final long largest;

    private final List<Remark> remarks = new ArrayList<>();

    private CpuSettings(VariantView view, DeploymentSpec deployment) {
        this.view = view;
        this.cgroups = deployment.orchestrator().cgroups();
        this.largest = deployment.machines().machines().stream()
                .mapToLong(machine -> machine.capacity().cpuMillis())
                .map(millis -> millis == 0 ? Long.MAX_VALUE : millis)
                .max()
                .orElse(Long.MAX_VALUE);
    }

    static List<Remark> remarks(VariantView view) {
        return view.scenario()
                .nodes()
                .flatMap(Nodes::deployed)
                .map(written -> new CpuSettings(view, view.trial().deployment().orElseThrow()).of(written))
                .orElse(List.of());
    }

    private List<Remark> of(Deployed written) {
        String files = view.has("nodes.compose") ? "nodes.compose" : "nodes.kubernetes";
        List<String> weighted = new ArrayList<>();
        for (WorkloadSpec workload : written.workloads()) {
            String prefix = "nodes.containers." + workload.name() + ".";
            check(workload, prefix, files);
            if (workload.containers().getFirst().cpuShares() != ContainerSpec.USUAL_SHARES
                    && !view.has(prefix + "cpuShares")) {
                weighted.add(workload.name());
            }
            for (int i = 0; i < written.changes().size(); i++) {
                if (written.changes().get(i).what() instanceof Deployed.What.Update update
                        && update.workload().equals(workload.name())) {
                    check(update.with().applyTo(workload), "nodes.changes[" + i + "].with.", "");
                }
            }
        }
        if (cgroups != Cgroups.DOCKER && !weighted.isEmpty() && anyServes()) {
            remarks.add(new Remark(
                    files,
                    "has cpu_shares for " + WorkloadNames.of(weighted) + ", which this orchestrator does not use",
                    cgroups == Cgroups.KUBERNETES ? "reserve CPU instead" : "remove them"));
        }
        return remarks;
    }

    private boolean anyServes() {
        return view.scenario().services().stream()
                .anyMatch(service -> service.servers().containers().isPresent());
    }

    /** Returns false for a mere neighbour, which may well be limited below what it would use. */
    private boolean serves(WorkloadSpec workload) {
        Stream<String> ofServices = view.scenario().services().stream()
                .flatMap(service -> service.servers().containers().stream())
                .map(ContainerServers::workload);
        Stream<String> ofGroup = view.scenario().nodes().flatMap(Nodes::group).flatMap(NodeGroup::containers).stream()
                .map(ContainerNodes::workload);
        return Stream.concat(ofServices, ofGroup).anyMatch(workload.name()::equals);
    }

    /** @param otherwise the key to blame if none below the prefix is set; empty for none */
    private void check(WorkloadSpec workload, String prefix, String otherwise) {
        ContainerSpec container = workload.containers().getFirst();
        long limit = container.limits().cpuMillis();
        String key = Stream.of(prefix + "cpuLimit", prefix + "cpu", prefix + "idleCpu", otherwise)
                .filter(each -> !each.isEmpty() && view.has(each))
                .findFirst()
                .orElse("");
        if (limit == 0 || key.isEmpty()) {
            return;
        }
        String what = "leaves " + workload.name() + " with a CPU limit of " + cores(limit);
        boolean kubernetes = cgroups == Cgroups.KUBERNETES;
        long request = container.requests().cpuMillis();
        long idle = container.behaviour().cpuMillis();
        if (limit < LEAST_LIMIT && Math.round(limit * (container.cpuPeriodNanos() / 1e3)) < container.cpuQuotaNanos()) {
            remarks.add(new Remark(
                    key,
                    what + ", which is simulated as a quota of 1 ms"
                            + (kubernetes ? ", as in Kubernetes" : ": Docker refuses less"),
                    "write at least 0.01",
                    kubernetes ? Remark.Kind.PLAIN : Remark.Kind.REFUSED));
        } else if (kubernetes && request > limit) {
            remarks.add(Remark.ofRefused(
                    key,
                    what + ", but Kubernetes refuses a limit below the request, " + cores(request),
                    "raise cpuLimit, or lower cpu"));
        } else if (!kubernetes && limit > largest) {
            remarks.add(Remark.ofRefused(
                    key,
                    what + ", above its machine's cores, " + cores(largest) + ": Docker refuses such a value of cpus",
                    "lower the limit, or remove it"));
        } else if (idle >= limit && serves(workload)) {
            remarks.add(new Remark(
                    key,
                    what + ", which its idleCpu of " + cores(idle) + " uses up without any request",
                    "raise cpuLimit, or lower idleCpu"));
        }
    }

    private static String cores(long millis) {
        return Forms.plain(millis / 1e3);
    }
}
