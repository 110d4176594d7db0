package dev.drydock.manifest.place;

import dev.drydock.manifest.place.PlaceInput.Case;
import dev.drydock.orchestrator.deployment.DeploymentRun;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.kube.KubernetesFactory;
import dev.drydock.scenario.Deployed.Chosen;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the deployment of a scenario's manifests once for all orchestrators. A list of orchestrators in a scenario creates
 * variants, each of which would build and check it again, which takes seconds for the manifests of a whole cluster.
 */
final class PlaceManifests {
    /** Deployment used for validating the chosen orchestrators, which does not depend on the manifests. */
    private static final String ANYTHING = """
        scenario: placement
        about: Who decides?
        duration: 10m
        machines: { count: 1, cpu: 1, memory: 1GiB }
        nodes:
          containers: { any: { replicas: 1 } }
          orchestrator: swarm
        """;

    private PlaceManifests() {}

    /**
     * Equivalent to {@link PlaceInput#ofScenario}.
     *
     * @throws Mistakes with all errors of the scenario
     */
    static PlaceInput read(ScenarioText text, Optional<String> machines, String orchestrators, Protocols protocols) {
        try {
            PlaceInput read = PlaceInput.ofScenario(text, machines, Optional.empty(), protocols);
            PlaceInput chosen = PlaceInput.ofScenario(
                    new ScenarioText(text.name(), ANYTHING), Optional.empty(), Optional.of(orchestrators), protocols);
            Case first = read.cases().getFirst();
            List<Case> cases = new ArrayList<>();
            for (Case each : chosen.cases()) {
                cases.add(new Case(
                        each.chosen(),
                        under(each.chosen(), first.deployment()),
                        first.limitsAsRequests(),
                        first.files()));
            }
            return read.with(cases);
        } catch (IllegalArgumentException e) {
            // Reading the whole scenario reports the position of each error.
            return PlaceInput.ofScenario(text, machines, Optional.of(orchestrators), protocols);
        }
    }

    /** @throws IllegalArgumentException if the orchestrator cannot run the deployment */
    private static DeploymentSpec under(Chosen orchestrator, DeploymentSpec deployment) {
        DeploymentSpec under = new DeploymentSpec(
                deployment.machines(),
                deployment.orchestrator() instanceof KubernetesFactory read
                        ? KubernetesFactory.given(orchestrator.factory(), read.budgets())
                        : orchestrator.factory(),
                deployment.workloads(),
                deployment.changes(),
                deployment.upgrades(),
                deployment.measure());
        new DeploymentRun(under, new Simulation(0), null);
        return under;
    }
}
