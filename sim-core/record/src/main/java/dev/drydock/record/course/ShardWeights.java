package dev.drydock.record.course;

import dev.drydock.record.ShardMeasures;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import java.util.Arrays;
import java.util.List;

/** How much of each cause's operations, retries or time falls to each shard. With one group it keeps nothing. */
final class ShardWeights {
    /** A shard is named if it has this share of a cause. */
    private static final double MOST = 0.8;

    private final int shards;

    /** By cause and shard; null for a cause that has not occurred. */
    private final double[][] weights;

    ShardWeights(int shards) {
        this.shards = shards;
        this.weights = new double[shards > 1 ? OperationCause.ALL.length : 0][];
    }

    void add(int cause, int shard, double weight) {
        if (shards > 1 && weight > 0) {
            weights[cause] = weights[cause] == null ? new double[shards] : weights[cause];
            weights[cause][shard] += weight;
        }
    }

    /** Returns the shard that has most of a cause; -1 if none has any. */
    int heaviest(int cause) {
        if (shards == 1 || weights[cause] == null) {
            return -1;
        }
        int most = 0;
        for (int shard = 1; shard < shards; shard++) {
            most = weights[cause][shard] > weights[cause][most] ? shard : most;
        }
        return most;
    }

    /** Adds to a cause the shard that has nearly all of it, if there is one. */
    Term located(int cause, Term term) {
        int shard = heaviest(cause);
        return shard >= 0
                        && weights[cause][shard]
                                >= MOST * Arrays.stream(weights[cause]).sum()
                ? term.with(GroupKind.IN_SHARD.of(Term.some(List.of(ShardMeasures.shardName(shard)))))
                : term;
    }

    /** Like {@link #located}, or else says in how many shards a cause occurred, if those are a minority. Its weights must not be samples. */
    Term counted(int cause, Term term) {
        Term located = located(cause, term);
        long some = heaviest(cause) < 0
                ? shards
                : Arrays.stream(weights[cause]).filter(weight -> weight > 0).count();
        return located.equals(term) && 2 * some < shards ? term.with(GroupKind.IN_SHARDS.of(some, shards)) : located;
    }
}
