package dev.drydock.scenario.remark;

import dev.drydock.scenario.Scenario;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds sections that need a consensus group in a scenario without one, and names the key that was meant. */
final class WithoutGroup implements RemarkRule {
    private static final String NO_GROUP = "a consensus group, and the scenario has none";

    @Override
    public void check(VariantView view) {
        if (view.trial().cluster().isPresent()) {
            return;
        }
        Scenario scenario = view.scenario();
        if (!scenario.faults().isEmpty()) {
            view.refuse("faults", "needs " + NO_GROUP + "; " + instead(faultKeys(view)));
        }
        if (!scenario.operator().isEmpty()) {
            List<String> meant = view.trial().deployment().isPresent() ? List.of("nodes.changes") : faultKeys(view);
            view.refuse("operator", "needs " + NO_GROUP + "; " + instead(meant));
        }
        Optional<ServiceSpec> first = scenario.services().stream().findFirst();
        boolean queue = first.flatMap(ServiceSpec::queue).isPresent();
        String service = first.map(ServiceSpec::key).orElse("services.NAME");
        view.refuse(
                "workload", "needs " + NO_GROUP + "; " + instead(List.of(service + (queue ? ".publish" : ".traffic"))));
        view.remark(
                "network",
                "it only connects the nodes and clients of " + NO_GROUP,
                scenario.services().isEmpty()
                        ? "use machines.bandwidth, or cut machines off under machines.faults"
                        : "use " + service + (queue ? "" : ".balancer") + ".latency for delays, and "
                                + faultKeys(view).getFirst() + " for losses");
        for (String key : List.of("nodes.disk", "nodes.cpu", "nodes.clock")) {
            view.remark(
                    key,
                    "it describes the nodes of " + NO_GROUP,
                    "describe machines under machines, or add nodes.group");
        }
        view.remark("measure.until", "it waits for the leader of " + NO_GROUP, "remove the key");
        if (view.trial().deployment().isEmpty()) {
            view.remark("measure.start", "only groups and containers take time to start", "remove the key");
        }
    }

    /** The keys that take the faults of what the scenario has. */
    private static List<String> faultKeys(VariantView view) {
        List<String> keys = new ArrayList<>();
        view.scenario().services().stream()
                .filter(service -> service.servers().containers().isEmpty())
                .findFirst()
                .ifPresent(service -> keys.add(service.serversKey() + ".faults"));
        view.trial().deployment().ifPresent(deployment -> keys.add("machines.faults"));
        return keys;
    }

    private static String instead(List<String> keys) {
        return "use " + String.join(" or ", keys) + " instead, or add nodes.group";
    }
}
