package dev.drydock.manifest.place;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.PodResources;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Assumed requests of containers whose files state none, such as {@code --each 0.25,256MiB}. */
public record AssumedNeeds(Resources amounts) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,4}(?:\\.\\d{1,3})?)\\s*,\\s*([^,]+)");

    /**
     * Reads amounts.
     *
     * @param option that they were given with, for error messages, such as {@code --each}
     */
    public static AssumedNeeds parse(String option, String words) {
        String source = option + " " + words;
        Matcher matcher = FORM.matcher(words.strip());
        if (!matcher.matches()) {
            throw new InputException(
                    source + " must be the CPU,MEMORY needs of one container, such as " + option + " 0.25,256MiB");
        }
        long cpuMillis = Math.round(1000 * Double.parseDouble(matcher.group(1)));
        long memory;
        try {
            memory = Quantity.SIZE.parse(matcher.group(2).strip());
        } catch (InputException e) {
            throw new InputException(source + ": " + e.getMessage());
        }
        if (cpuMillis == 0 && memory == 0) {
            throw new InputException(source + " must be more than 0");
        }
        return new AssumedNeeds(Resources.of(cpuMillis, memory));
    }

    /** Returns the deployment with these amounts requested by each container, or its limits if they are lower. */
    public DeploymentSpec in(DeploymentSpec deployment) {
        return new DeploymentSpec(
                deployment.machines(),
                deployment.orchestrator(),
                deployment.workloads().stream().map(this::in).toList(),
                deployment.changes(),
                deployment.upgrades(),
                deployment.measure());
    }

    private WorkloadSpec in(WorkloadSpec workload) {
        return workload.revised(workload.containers().stream().map(this::in).toList());
    }

    private ContainerSpec in(ContainerSpec container) {
        Resources own = container.requests();
        Resources limits = container.limits();
        return container.requesting(new Resources(
                amount(own.cpuMillis(), limits.cpuMillis(), amounts.cpuMillis()),
                amount(own.memoryBytes(), limits.memoryBytes(), amounts.memoryBytes()),
                own.diskBytes(),
                own.others()));
    }

    private static long amount(long own, long limit, long assumed) {
        return own > 0 ? own : limit > 0 ? Math.min(limit, assumed) : assumed;
    }

    /** Workloads with a container that requests no CPU or no memory. */
    public static List<String> lacking(DeploymentSpec deployment) {
        return names(deployment, each -> each.cpuMillis() == 0 || each.memoryBytes() == 0);
    }

    /** Workloads with a container that requests neither. */
    public static List<String> silent(DeploymentSpec deployment) {
        return names(deployment, each -> each.cpuMillis() == 0 && each.memoryBytes() == 0);
    }

    private static List<String> names(DeploymentSpec deployment, Predicate<Resources> is) {
        return deployment.workloads().stream()
                .filter(workload -> workload.containers().stream()
                        .map(each ->
                                PodResources.orElse(PodResources.of(workload).requests(), each.requests()))
                        .anyMatch(is))
                .map(WorkloadSpec::name)
                .toList();
    }
}
