package dev.drydock.sim.shard;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Evidence;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes one verdict of each check from those of all shards. */
public final class ShardVerdicts {
    private ShardVerdicts() {}

    /** Returns a broken verdict as that of a shard, given by its index. */
    public static Verdict in(int shard, Verdict broken) {
        Verdict named = broken.reworded(words -> "in " + ShardMeasures.shardName(shard) + ", " + words);
        return Verdict.broken(named.name(), named.detail(), named.violation().inShard(shard + 1));
    }

    /**
     * Returns for each check its earliest violation; or else that it held, with the evidence of the shards that decided it.
     *
     * @param byShard the verdicts of each shard
     */
    public static List<Verdict> merged(List<List<Verdict>> byShard) {
        Map<String, List<Verdict>> byCheck = new LinkedHashMap<>();
        for (int shard = 0; shard < byShard.size(); shard++) {
            for (Verdict verdict : byShard.get(shard)) {
                byCheck.computeIfAbsent(verdict.name(), any -> new ArrayList<>())
                        .add(verdict.status() == Verdict.Status.BROKEN ? in(shard, verdict) : verdict);
            }
        }
        return byCheck.values().stream().map(ShardVerdicts::ofCheck).toList();
    }

    private static Verdict ofCheck(List<Verdict> all) {
        List<Verdict> broken = all.stream()
                .filter(each -> each.status() == Verdict.Status.BROKEN)
                .sorted(Comparator.comparingLong(each -> each.violation().nanos()))
                .toList();
        if (!broken.isEmpty()) {
            Verdict first = broken.getFirst();
            return Verdict.broken(first.name(), first.detail() + others(broken.size()), first.violation());
        }
        List<Verdict> held = all.stream()
                .filter(each -> each.status() == Verdict.Status.HELD)
                .toList();
        String where = (held.size() < all.size() ? held.size() + " of " : "") + CountText.grouped(all.size(), "shard");
        return held.stream()
                .map(Verdict::evidence)
                .reduce(Evidence::plus)
                .map(sum -> Verdict.held(all.getFirst().name(), sum, "checked %s in " + where))
                .orElse(all.getFirst());
    }

    /** Returns what follows the words on one of this many shards. */
    public static String others(int shards) {
        return shards == 1 ? "" : "; likewise " + CountText.grouped(shards - 1, "other shard");
    }
}
