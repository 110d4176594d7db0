package dev.drydock.scenario.load;

import dev.drydock.orchestrator.deployment.DeploymentRun;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.scenario.NodeGroup;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.SeriesInterval;
import dev.drydock.scenario.text.Document;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.cluster.GroupMistake;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.service.spec.ServiceMistake;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.service.traffic.RequestDraws;
import dev.drydock.trial.TrialSpec;
import java.util.Optional;

/** Finds the mistakes of a scenario whose keys are each valid, but do not fit together. */
record ScenarioChecks(Protocols protocols) {
    /** Notes them in the document. */
    void check(Scenario scenario, Document document) {
        checkAgainstProtocol(scenario, document);
        scenario.nodes().ifPresent(nodes -> checkPreset(nodes, document));
        LeaderCheck.check(scenario, document);
        checkInterval(scenario, document);
        if (!document.isWrong()) {
            try {
                TrialSpec trial = scenario.trial(protocols);
                trial.deployment().ifPresent(ScenarioChecks::checkRunnable);
                trial.cluster().ifPresent(cluster -> checkInitialLog(cluster.group(), document));
                trial.services().ifPresent(services -> checkLoads(services, document));
            } catch (GroupMistake e) {
                document.at(e.key()).mistake(String.valueOf(e.getMessage()));
            } catch (ServiceMistake e) {
                note(e, document);
            } catch (IllegalArgumentException e) {
                document.root().mistake(String.valueOf(e.getMessage()));
            }
        }
    }

    private static void note(ServiceMistake mistake, Document document) {
        String sentence = String.valueOf(mistake.getMessage());
        if (mistake.key().isEmpty()) {
            document.at(mistake.section()).mistakeAtKey(mistake.name(), sentence);
        } else {
            document.at(mistake.section() + "." + mistake.name() + "." + mistake.key())
                    .mistake(sentence);
        }
    }

    /**
     * Sets up the deployment as a trial does, because only its orchestrator knows what it cannot run.
     *
     * @throws IllegalArgumentException with a sentence for the user
     */
    private static void checkRunnable(DeploymentSpec deployment) {
        new DeploymentRun(deployment, new Simulation(0), null);
    }

    private static void checkInitialLog(GroupSpec group, Document document) {
        try {
            group.initialLog().stream().distinct().forEach(group.protocol().provider()::journalHolding);
        } catch (IllegalArgumentException e) {
            document.at("nodes.group.initialLog").mistake(String.valueOf(e.getMessage()));
        }
    }

    private static void checkLoads(ServicesSpec services, Document document) {
        for (ServiceSpec service : services.services()) {
            try {
                service.traffic().ifPresent(traffic -> RequestDraws.arrivals(service, traffic));
            } catch (IllegalArgumentException e) {
                document.at("services." + service.name() + ".traffic.load").mistake(String.valueOf(e.getMessage()));
            }
        }
    }

    private void checkAgainstProtocol(Scenario scenario, Document document) {
        Optional<NodeGroup> present = scenario.nodes().flatMap(Nodes::group);
        if (present.isEmpty()) {
            return;
        }
        NodeGroup group = present.get();
        scenario.workload()
                .flatMap(load -> load.whyNotFor(protocols.inScenarios().get(group.protocol())))
                .ifPresent(why -> document.at("workload.kind").mistake(why));
        try {
            ProtocolSpec.of(protocols.inScenarios().get(group.protocol())).withLearners(group.learners());
        } catch (IllegalArgumentException e) {
            document.at("nodes.group.learners").mistake(String.valueOf(e.getMessage()));
        }
        ProtocolSpec.whyUnadministrable(protocols.inScenarios().get(group.protocol()))
                .ifPresent(why -> {
                    if (!scenario.operator().isEmpty()) {
                        document.at("operator").mistake(why + ": remove operator");
                    }
                    if (!group.spares().isEmpty()) {
                        document.at("nodes.group.spares").mistake(why + ": remove spares");
                    }
                });
    }

    private static void checkPreset(Nodes nodes, Document document) {
        if (nodes.like().isEmpty()) {
            return;
        }
        String needs = nodes.like().get().word() + " is modelled by a group of the protocol raft, but ";
        if (nodes.group().isEmpty()) {
            document.at("nodes.like").mistake(needs + "there is no group: add nodes.group, or remove the key");
        } else if (!nodes.group().get().protocols().contains("raft")
                || nodes.group().get().protocols().size() > 1) {
            document.at("nodes.like")
                    .mistake(needs + "the group uses "
                            + String.join(", ", nodes.group().get().protocols())
                            + ": set nodes.group.protocol to raft, or remove the key");
        }
    }

    private static void checkInterval(Scenario scenario, Document document) {
        try {
            SeriesInterval.check(scenario.measure().intervalNanos(), scenario.durationNanos());
        } catch (IllegalArgumentException e) {
            document.at("measure.interval").mistake(String.valueOf(e.getMessage()));
        }
    }
}
