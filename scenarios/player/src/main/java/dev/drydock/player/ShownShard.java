package dev.drydock.player;

import dev.drydock.record.FaultBand;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.shard.ShardView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The one shard of a trial whose nodes the player or a trace shows.
 *
 * @param number from 1
 */
public record ShownShard(ShardView all, int number) {

    /** Returns a shard of a trial; empty if it has none. */
    public static Optional<ShownShard> of(TrialRun run, int number) {
        return run.parts().stream()
                .filter(ClusterRun.class::isInstance)
                .findFirst()
                .flatMap(part -> ((ClusterRun<?, ?>) part).shards())
                .map(all -> new ShownShard(all, number));
    }

    /** Returns the number of the shard with the earliest violation; those without a moment come last. */
    public static Optional<Integer> broken(List<Verdict> verdicts) {
        return verdicts.stream()
                .map(Verdict::violation)
                .filter(violation -> violation != null && violation.shard() > 0)
                .min(Comparator.comparingLong(
                        violation -> violation.nanos() == Violation.NO_TIME ? Long.MAX_VALUE : violation.nanos()))
                .map(Violation::shard);
    }

    /** Returns the machine of each node. */
    List<String> machines() {
        return IntStream.range(0, all.replicas())
                .mapToObj(replica -> all.name(all.machineOf(number - 1, replica)))
                .toList();
    }

    /** Returns false for a fault that names only other machines. */
    boolean feels(FaultBand fault) {
        List<String> named = fault.disruption().nodes();
        return named.isEmpty() || machines().stream().anyMatch(named::contains);
    }

    /** Says which shard this is, and where its nodes are. */
    public String note() {
        List<String> machines = machines();
        return "Shard " + number + " of " + all.shards() + ": "
                + String.join(
                        ", ",
                        IntStream.range(0, machines.size())
                                .mapToObj(i -> "n" + (i + 1) + " on " + machines.get(i))
                                .toList())
                + ".";
    }
}
