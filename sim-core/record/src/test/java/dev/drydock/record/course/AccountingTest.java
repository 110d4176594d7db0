package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccountingTest {
    private static final Window WINDOW = new Window(10, 100, 50);

    /** One request in the warm-up, one success, one error, and one that does not end. */
    private static Verdict ofService(long offered, boolean lastIsFound) {
        ServiceStats stats = new ServiceStats(WINDOW);
        for (long at : new long[] {5, 20, 30}) {
            stats.began(at);
            stats.ended(at + 1, at, 0, at == 30 ? Ended.FAILED : Ended.OK);
        }
        stats.began(40);
        if (lastIsFound) {
            stats.unanswered(40, 160);
        }
        Recording recording = new Recording();
        stats.record("api", "", offered, recording);
        return recording.accounted().orElseThrow();
    }

    @Test
    void aRequestThatVanishesOrIsNeverSentBreaksTheLaw() {
        assertThat(ofService(4, true).detail()).isEqualTo("each of 3 requests ended in exactly one way");
        assertThat(ofService(4, false).status()).isEqualTo(Verdict.Status.BROKEN);
        assertThat(ofService(5, true).detail())
                .isEqualTo("4 requests were offered to api, but 1 succeeded, 0 were refused, 1 failed and 1 were never"
                        + " answered");
    }

    @Test
    void operationsEndInFourWays() {
        OperationStats stats = new OperationStats(WINDOW, List.of());
        Action write = new Action.Write("k", "v");
        stats.ended(21, new Operation(0, write, 20, 20, 21, Outcome.OK), 1);
        stats.ended(31, new Operation(0, new Action.Cas("k", "a", "b"), 30, 30, 31, Outcome.FAIL), 1);
        stats.ended(50, new Operation(0, write, 40, 40, 50, Outcome.FAIL), 1);
        stats.ended(70, new Operation(1, write, 60, 60, Long.MAX_VALUE, Outcome.INFO), 1);
        Recording recording = new Recording();

        stats.record(5, 0, recording);

        assertThat(recording.accounted().orElseThrow().detail())
                .endsWith("1 succeeded, 1 were refused, 1 failed and 1 were never answered");
        assertThat(recording.withUnanswered()).containsEntry("write.max", 10.0);
    }
}
