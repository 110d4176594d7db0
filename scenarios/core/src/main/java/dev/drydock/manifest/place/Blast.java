package dev.drydock.manifest.place;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.kube.KubernetesFactory;
import dev.drydock.orchestrator.placement.BlastRadius;
import dev.drydock.orchestrator.placement.BlastRadius.Loss;
import dev.drydock.orchestrator.placement.CrashTrial;
import dev.drydock.orchestrator.placement.PlacementTerms;
import dev.drydock.orchestrator.placement.RecoveryRule;
import dev.drydock.orchestrator.swarm.SwarmFactory;
import dev.drydock.record.Estimate;
import dev.drydock.scenario.Deployed.Chosen;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.stats.Intervals;
import dev.drydock.stats.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Losses if a failure domain fails, and how long they last.
 *
 * @param predicted range of seconds until replaced replicas serve again; empty if nothing lost is replaced
 * @param stays workloads whose lost replicas are not replaced while the machines are down
 * @param simulated seconds until every workload has fully recovered, over the trials in which that happened
 * @param quorum seconds without a majority, likewise; empty if no group loses its quorum
 * @param trials number of trials
 * @param never number of trials without full recovery
 */
record Blast(
        Loss loss,
        Optional<RecoveryRule.Span> predicted,
        List<String> stays,
        Optional<Estimate> simulated,
        Optional<Estimate> quorum,
        int trials,
        int never) {
    private static final long HORIZON = 600_000_000_000L;
    private static final double CONFIDENCE = 0.95;

    /** Losses for all domains of a placement, the worst first. Only the first {@code simulate} are also simulated. */
    static List<Blast> of(PlaceResult result, Chosen chosen, List<List<String>> groups, int trials, int simulate) {
        List<Blast> all = new ArrayList<>();
        DeploymentSpec deployment = result.deployment();
        RecoveryRule rule = rule(chosen);
        var room = result.scheduler().room(result.layout(), deployment.workloads());
        for (Loss loss : BlastRadius.of(result.layout(), deployment.workloads(), groups, room)) {
            List<String> stays = new ArrayList<>();
            Optional<RecoveryRule.Span> predicted = Optional.empty();
            for (WorkloadSpec workload : deployment.workloads()) {
                if (!loss.lost().containsKey(workload.name())) {
                    continue;
                }
                if (rule.replaces(workload)) {
                    RecoveryRule.Span span = rule.span(workload);
                    predicted = Optional.of(
                            predicted.map(other -> longer(other, span)).orElse(span));
                } else {
                    stays.add(workload.name());
                }
            }
            boolean tried = all.size() < simulate && predicted.isPresent() && trials > 0;
            all.add(
                    tried
                            ? simulated(loss, predicted, stays, groups, deployment, trials)
                            : new Blast(loss, predicted, stays, Optional.empty(), Optional.empty(), 0, 0));
        }
        return all;
    }

    private static RecoveryRule.Span longer(RecoveryRule.Span one, RecoveryRule.Span other) {
        return new RecoveryRule.Span(
                Math.max(one.lowNanos(), other.lowNanos()), Math.max(one.highNanos(), other.highNanos()));
    }

    private static RecoveryRule rule(Chosen chosen) {
        if (chosen.policy().isPresent()) {
            return RecoveryRule.placement(PlacementTerms.DEFAULT);
        }
        if (chosen.factory() instanceof KubernetesFactory kubernetes) {
            var set = kubernetes.options();
            return RecoveryRule.kubernetes(
                    set.nodeMonitorGrace(), set.leaseRenewal(), set.nodeMonitorPeriod(), set.tolerationSeconds());
        }
        return chosen.factory() instanceof SwarmFactory(var spec)
                ? RecoveryRule.swarm(spec.heartbeat(), spec.jitter(), spec.grace())
                : RecoveryRule.none();
    }

    private static Blast simulated(
            Loss loss,
            Optional<RecoveryRule.Span> predicted,
            List<String> stays,
            List<List<String>> groups,
            DeploymentSpec deployment,
            int trials) {
        CrashTrial trial =
                new CrashTrial(deployment.machines(), deployment.orchestrator(), deployment.workloads(), HORIZON);
        List<Double> whole = new ArrayList<>();
        List<Double> majority = new ArrayList<>();
        int never = 0;
        for (int seed = 1; seed <= trials; seed++) {
            Map<String, CrashTrial.Outcome> outcomes = trial.run(loss.domain(), seed);
            List<OptionalLong> all = outcomes.entrySet().stream()
                    .filter(each -> !stays.contains(each.getKey()))
                    .map(each -> each.getValue().whole())
                    .toList();
            if (all.stream().allMatch(OptionalLong::isPresent)) {
                whole.add(all.stream().mapToLong(OptionalLong::getAsLong).max().orElse(0) / 1e9);
            } else {
                never++;
            }
            loss.quorumLost().stream()
                    // A trial times the majorities of single workloads only.
                    .filter(name -> groups.stream().noneMatch(group -> group.size() > 1 && group.contains(name)))
                    .map(name -> outcomes.get(name).majority())
                    .filter(OptionalLong::isPresent)
                    .mapToLong(OptionalLong::getAsLong)
                    .max()
                    .ifPresent(nanos -> majority.add(nanos / 1e9));
        }
        return new Blast(loss, predicted, stays, estimate(whole), estimate(majority), trials, never);
    }

    private static Optional<Estimate> estimate(List<Double> seconds) {
        return seconds.isEmpty()
                ? Optional.empty()
                : Optional.of(Intervals.mean(Samples.of(seconds), Double.POSITIVE_INFINITY, CONFIDENCE));
    }
}
