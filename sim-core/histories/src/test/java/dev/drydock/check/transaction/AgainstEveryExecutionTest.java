package dev.drydock.check.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Anomaly;
import dev.drydock.record.Dependency;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import dev.drydock.testing.FixedSeeds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AgainstEveryExecutionTest {
    @Test
    @Tag("simulation")
    void agreesOnEveryLevelAndMeetsEveryAnomaly() {
        Map<String, Integer> met =
                compare(2_500, seed -> SmallHistories.draw(seed, 6), List.of(IsolationLevel.values()));
        for (IsolationLevel level : IsolationLevel.values()) {
            assertThat(met.get(level.word() + " HELD")).as(level.word()).isGreaterThan(500);
            assertThat(met.get(level.word() + " BROKEN")).as(level.word()).isGreaterThan(30);
        }
        assertThat(met.keySet())
                .contains("G0", "G1a", "G1b", "G1c", "G-single", "G-nonadjacent", "G2-item", "G-single-realtime")
                .contains("G-single-process", "internal", "incompatible-order", "garbage-read", "by search");
    }

    @Test
    @Tag("long")
    void agreesOnLongerHistories() {
        int histories = FixedSeeds.ofLongSearch(20_000, 1_000);
        assertThat(compare(histories, seed -> SmallHistories.draw(seed, 7), List.of(IsolationLevel.values()))
                        .get("by search"))
                .isGreaterThan(histories / 50);
        assertThat(compare(histories / 10, seed -> SmallHistories.blind(seed, 5), List.of(IsolationLevel.SERIALIZABLE))
                        .get("by search"))
                .isGreaterThan(histories / 100);
    }

    @Test
    @Tag("simulation")
    void agreesWhereOnlyASearchCanDecide() {
        Map<String, Integer> met = compare(
                200,
                seed -> SmallHistories.blind(seed, 4),
                List.of(IsolationLevel.SNAPSHOT_ISOLATION, IsolationLevel.SERIALIZABLE));
        assertThat(met.get("by search")).isBetween(20, 180);
    }

    private static Map<String, Integer> compare(
            int histories, IntFunction<List<Txn>> draw, List<IsolationLevel> levels) {
        Map<String, Integer> met = new TreeMap<>();
        for (int seed = 0; seed < histories; seed++) {
            List<Txn> all = draw.apply(seed);
            TransactionResult result = Txn.check(all);
            for (IsolationLevel level : levels) {
                Verdict verdict = result.verdict(level);
                boolean allowed = EveryExecution.allows(all, level);
                assertThat(verdict.status() != Verdict.Status.BROKEN)
                        .as("seed %d, %s: %s%n%s", seed, level, all, result)
                        .isEqualTo(allowed);
                if (verdict.status() == Verdict.Status.UNDECIDED) {
                    assertThat(verdict.detail()).matches("no (committed )?transaction .*");
                }
                met.merge(level.word() + " " + verdict.status(), 1, Integer::sum);
            }
            for (Anomaly anomaly : result.anomalies()) {
                met.merge(anomaly.code(), 1, Integer::sum);
                if (anomaly.sentences().getFirst().contains("every order")) {
                    met.merge("by search", 1, Integer::sum);
                }
                anomaly.edges().forEach(edge -> assertTrueToHistory(all, anomaly, edge));
            }
        }
        return met;
    }

    /** Checks an edge against the steps that it points to. */
    private static void assertTrueToHistory(List<Txn> all, Anomaly anomaly, Dependency edge) {
        Txn from = all.get(anomaly.transactions().get(edge.from()).number());
        Txn to = all.get(anomaly.transactions().get(edge.to()).number());
        Access first = edge.fromStep() < 0 ? null : from.steps().get(edge.fromStep());
        Access second = edge.toStep() < 0 ? null : to.steps().get(edge.toStep());
        boolean right = switch (edge.kind()) {
            case REAL_TIME -> from.outcome() == Outcome.OK && from.ended() < to.began();
            case SESSION -> from.session() == to.session() && all.indexOf(from) < all.indexOf(to);
            case WRITE_READ -> Txn.writes(first) && Txn.values(second).contains(first.value());
            case READ_WRITE -> Txn.writes(second) && !Txn.values(first).contains(second.value());
            case WRITE_WRITE -> Txn.writes(first) && Txn.writes(second);
        };
        assertThat(right
                        && edge.from() != edge.to()
                        && (first == null || first.key().equals(second.key())))
                .as("%s in %s of %s", edge, anomaly, all)
                .isTrue();
    }
}
