package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Fate;
import dev.drydock.record.Population;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import java.util.List;
import org.junit.jupiter.api.Test;

class CauseMergerTest {
    /** Merges causes as a trial does; each counts once. */
    private static Cause merged(Term... terms) {
        Recording recording = new Recording();
        for (Term term : terms) {
            recording.add(new CauseCount(new Population("api", "request"), Fate.FAILED, "", Cause.of(term), 1, 9, 0));
        }
        assertThat(recording.causes()).hasSize(1);
        return recording.causes().getFirst().cause();
    }

    private static Term crashed(String... servers) {
        return RequestKind.CRASHED.of(Term.some(List.of(servers)));
    }

    private static Term queue(Term why) {
        return RequestKind.TIMEOUT.of(RequestKind.QUEUE.of("Main_db").with(why));
    }

    @Test
    void differentServersLoseTheirNames() {
        assertThat(merged(crashed("s1"), crashed("s1")).reason()).endsWith("the crashed server s1");
        assertThat(merged(crashed("s1"), crashed("s2"), crashed("s1")).reason()).endsWith("a crashed server");
        assertThat(merged(crashed("s1", "s2"), crashed("s1")).reason()).endsWith("1–2 crashed servers");
    }

    @Test
    void numbersBecomeARangeAndTheUsualDetailIsKept() {
        Cause cause = merged(
                queue(RequestKind.UNTOLD.of()),
                queue(RequestKind.BUSY.of(Term.share(0.97), "replicas")),
                queue(RequestKind.BUSY.of(Term.share(0.85), "replicas")));

        assertThat(cause.name()).isEqualTo("timeout-main-db-queue");
        assertThat(cause.title()).isEqualTo("timeouts in the queue of Main_db");
        assertThat(cause.reason()).endsWith("85–97 % busy (replicas)");
    }

    @Test
    void aServerCountsEvenIfItsDetailIsNotKept() {
        Term usual = crashed("s1").with(RequestKind.UNWATCHED.of());

        assertThat(merged(usual, usual, crashed("s2").with(RequestKind.PANIC.of()))
                        .reason())
                .endsWith("a crashed server (balancer.health: not set)");
    }

    @Test
    void aValueStaysWithItsKey() {
        Term usual = crashed("s1").keyed("ttl", Term.time(1_500_000_000));

        assertThat(merged(crashed("s1").keyed("every", Term.time(9)), usual, usual)
                        .reason())
                .endsWith("(ttl: 1.5s)");
    }

    @Test
    void aStoredCauseOfAnUnknownKindKeepsItsWords() {
        Term unknown = new Term("common.UNKNOWN", List.of(), "", 0, 0);

        assertThat(new Cause("n", "t", "it broke (key)", "key", false, "", List.of(), unknown).clause())
                .isEqualTo("it broke (key)");
    }

    @Test
    void aCauseHasTheKeyAndTheTraitsOfItsDetails() {
        Cause cause = merged(
                queue(RequestKind.BEHIND.of(CommonKind.AUTOSCALED.of(CommonKind.OVERLOADED.of("pay", "autoscale")))));

        assertThat(cause.keyInWords()).isEqualTo("autoscale of pay");
        assertThat(cause.traits()).containsExactly(CauseTrait.NEEDS_REPLICAS);
    }

    @Test
    void utilisationCoversTheTrialsThatWereNotQuiteBusy() {
        Cause cause = merged(
                queue(RequestKind.UNEXPLAINED.of(Term.share(0.78))),
                queue(RequestKind.BUSY.of(Term.share(0.81), "replicas")),
                queue(RequestKind.BUSY.of(Term.share(0.82), "replicas")));

        assertThat(cause.reason()).endsWith("78–82 % busy (replicas)");
    }
}
