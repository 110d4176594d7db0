package dev.drydock.manifest.change;

import dev.drydock.manifest.ReplicaReset;
import dev.drydock.protocol.text.CountText;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds to a consequence how the number of replicas changes, which under an autoscaler the two definitions do not show. */
public final class ReplicaChanges {
    private ReplicaChanges() {}

    /**
     * Returns the consequence with the numbers in its note.
     *
     * @param before the workload as it runs
     * @param after the workload in the new files
     */
    public static Consequence in(Consequence consequence, WorkloadSpec before, WorkloadSpec after) {
        DeployEffect effect = consequence.effect();
        if (effect.compareTo(DeployEffect.REPLACED) > 0) {
            return consequence;
        }
        Optional<Integer> reset = ReplicaReset.of(before, after);
        boolean autoscaled = ReplicaReset.isScaled(after);
        int running = before.replicas();
        int applied = reset.orElse(ReplicaReset.isScaled(before) || autoscaled ? running : after.replicas());
        List<String> notes = new ArrayList<>();
        if (reset.isPresent() && applied != running) {
            notes.add("kubectl apply resets the replicas from " + running + " to " + applied
                    + (ReplicaReset.stated(after).isEmpty() ? ", once, because the key is removed" : "")
                    + (applied < running ? ", which ends " + (running - applied) + " at once" : ""));
        } else if (reset.isPresent() && ReplicaReset.isScaled(before)) {
            notes.add(
                    "kubectl apply resets the replicas to " + applied + " if the autoscaler has chosen another number");
        } else if (applied != running) {
            notes.add("from " + running + " to " + CountText.of(applied, "replica"));
        }
        int settled = after.kube()
                .flatMap(KubeTerms::autoscaler)
                .filter(each -> applied > 0)
                .map(each -> Math.max(each.min(), Math.min(each.max(), applied)))
                .orElse(applied);
        if (settled != applied) {
            notes.add("the autoscaler then changes them from " + applied + " to " + settled);
        }
        boolean scales = (applied != running || settled != running) && effect.compareTo(DeployEffect.SCALED) < 0;
        if (!consequence.note().isEmpty()) {
            notes.add(consequence.note());
        }
        return new Consequence(
                consequence.workload(),
                scales ? DeployEffect.SCALED : effect,
                scales ? List.of(reset.isPresent() ? "spec.replicas" : "autoscaler") : consequence.keys(),
                String.join("; ", notes));
    }
}
