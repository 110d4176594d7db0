package dev.drydock.scenario.remark;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds settings that assume containers, or a group or service in them, where there is none. */
final class WithoutContainers implements RemarkRule {

    @Override
    public void check(VariantView view) {
        Optional<DeploymentSpec> deployment = view.trial().deployment();
        Scenario scenario = view.scenario();
        checkComposeOptions(view);
        if (ShardNeeds.sharded(view).isPresent()) {
            return;
        }
        List<String> outside = new ArrayList<>();
        List<String> keys = new ArrayList<>();
        if (view.trial().cluster().isPresent()) {
            outside.add("the group");
            keys.add("nodes.group.containers");
        }
        scenario.services().stream().limit(1).forEach(service -> {
            outside.add((service.queue().isPresent() ? "the queue " : "the service ") + service.name());
            keys.add(service.serversKey() + ".containers");
        });
        String change = "name a workload of nodes.containers in " + String.join(" or ", keys);
        if (outside.isEmpty()) {
            return;
        }
        if (deployment.isEmpty()) {
            view.remark("machines", "only containers and shards run on machines, and the scenario has none", change);
        } else if (!carriesAny(view, deployment.get())) {
            String what = "cannot affect " + String.join(" or ", outside) + ": no group or service runs in containers";
            view.remark(new Remark("machines.faults", what, change));
            view.remark(new Remark("nodes.changes", what, change));
        }
    }

    private static void checkComposeOptions(VariantView view) {
        if (!view.isSet("nodes.compose")) {
            for (String key : List.of("nodes.profiles", "nodes.env")) {
                view.remarkOnDropped(key, "there are no Compose files", "add nodes.compose, or remove the key");
            }
        }
    }

    private static boolean carriesAny(VariantView view, DeploymentSpec deployment) {
        return deployment.orchestrator().needsGroup()
                || view.trial()
                        .cluster()
                        .flatMap(cluster -> cluster.group().containers())
                        .isPresent()
                || view.scenario().services().stream()
                        .anyMatch(service -> service.servers().containers().isPresent());
    }
}
