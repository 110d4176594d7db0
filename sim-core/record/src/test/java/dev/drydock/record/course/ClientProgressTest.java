package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: answers to one kind of operation do not hide that another hangs, and bad luck raises no alarm. */
class ClientProgressTest {
    private static final long SECOND = 1_000_000_000;

    /**
     * One operation a second, each followed by an answered one of another kind.
     *
     * @param course + for an answer, - for a refusal, ? for an operation that is given up
     * @param fault when the last one ended, in seconds
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            write | ?????              | -1 | false | no write was answered; all 5 were abandoned
            read  | ++??????           | -1 | false | no read was answered after 2.5 s; 6 more were abandoned
            write | +?+?+?+???????????????? | -1 | false | no write was answered after 7.5 s; 16 more were abandoned
            write | +???????           |  3 | false | no write was answered after 1.5 s; 7 more were abandoned
            write | +???????           |  4 | false |
            write | ????               | -1 | false |
            write | ??????+            | -1 | false |
            write | +?+?+?+??????      | -1 | false |
            write | ??????             | -1 | true  |
            read  | ------             | -1 | false |
            cas   | ------             | -1 | false |
            cas   | ??????             | -1 | false |
            """)
    void eachKindMustBeAnswered(String kind, String course, int fault, boolean hindered, String failure) {
        Action read = new Action.Read("k", Optional.empty());
        Action write = new Action.Write("k", "v");
        Action action = kind.equals("read") ? read : kind.equals("write") ? write : new Action.Cas("k", "u", "v");
        long end = (course.length() + 1) * SECOND;
        OperationStats stats = new OperationStats(new Window(0, end, SECOND), List.of());
        for (int i = 0; i < course.length(); i++) {
            char sign = course.charAt(i);
            long start = (i + 1) * SECOND;
            add(stats, action, start, sign == '+' ? Outcome.OK : sign == '-' ? Outcome.FAIL : Outcome.INFO);
            add(stats, kind.equals("read") ? write : read, start + 1, Outcome.OK);
        }

        Verdict verdict = new ClientProgress(fault < 0 ? -1 : fault * SECOND, hindered, "fault").verdict(stats, end);

        assertThat(verdict.status()).isEqualTo(failure == null ? Verdict.Status.HELD : Verdict.Status.BROKEN);
        if (failure != null) {
            assertThat(verdict.detail()).isEqualTo(failure);
        }
    }

    /** The only operation lasts from 1 s to 1.5 s. */
    @ParameterizedTest
    @CsvSource({"1200, true, UNDECIDED", "900, true, HELD", "1200, false, HELD"})
    void answersOnTheirWayProveNothingAboutALastingFault(long faultMillis, boolean hindered, Verdict.Status status) {
        OperationStats stats = new OperationStats(new Window(0, 2 * SECOND, SECOND), List.of());
        add(stats, new Action.Write("k", "v"), SECOND, Outcome.OK);

        Verdict verdict = new ClientProgress(faultMillis * 1_000_000, hindered, "fault").verdict(stats, 2 * SECOND);

        assertThat(verdict.status()).isEqualTo(status);
    }

    private static void add(OperationStats stats, Action action, long start, Outcome outcome) {
        long end = start + SECOND / 2;
        stats.ended(
                end,
                new Operation(0, action, start, start, outcome == Outcome.INFO ? Long.MAX_VALUE : end, outcome),
                1);
    }
}
