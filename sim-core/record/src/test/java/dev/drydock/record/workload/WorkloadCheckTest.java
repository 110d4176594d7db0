package dev.drydock.record.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.Result;
import dev.drydock.protocol.workload.NumberSet;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WorkloadCheckTest {
    private static final long MILLI = 1_000_000;
    private static final long END = 20_000;

    private WorkloadCheck check = WorkloadCheck.of(WorkloadKind.BROADCAST, 0, IsolationLevel.SERIALIZABLE);

    /** Times are milliseconds; client 7 asks. */
    private void end(int node, WorkloadCommand command, Result result, long from, long until, Outcome outcome) {
        check.ended(new WorkloadOperation(
                7, "n" + node, command, result, from * MILLI, until * MILLI, outcome, from >= END));
    }

    private void add(WorkloadCommand command, long at, Outcome outcome) {
        check.begun(0, 0, command);
        end(1, command, outcome == Outcome.OK ? new WorkloadResult.Acknowledged() : null, at, at, outcome);
    }

    private void broadcast(long value, long at, Outcome outcome) {
        add(new WorkloadCommand.Broadcast(value), at, outcome);
    }

    private void read(int node, long at, long... values) {
        Result result = new WorkloadResult.Values(NumberSet.of(values), List.of());
        end(node, new WorkloadCommand.ReadMessages(), result, at, at, Outcome.OK);
    }

    private String verdict() {
        Verdict verdict = check.verdict(Optional.empty(), Optional.empty());
        return verdict.status() + ": " + verdict.detail();
    }

    private Map<String, Double> measures() {
        Map<String, Double> measures = new TreeMap<>();
        check.measure(measures);
        return measures;
    }

    @Test
    void anAcknowledgedValueMustBeInEveryFinalRead() {
        broadcast(0, 100, Outcome.OK);
        broadcast(1, 200, Outcome.OK);
        broadcast(2, 300, Outcome.OK);
        read(3, END, 0);
        read(2, END, 0, 2);
        read(1, END, 0, 1, 2);

        assertThat(verdict())
                .isEqualTo("BROKEN: value 1 is missing in the final reads of n2 and n3 at 20.000 s, although n1"
                        + " acknowledged it to client 7 (0.200 s); 2 of 3 values are missing at some node");
        assertThat(measures()).containsEntry("lostValues", 2.0);
        assertThat(check.verdict(Optional.empty(), Optional.of("a partition lasts"))
                        .status())
                .isEqualTo(Verdict.Status.UNDECIDED);
    }

    @Test
    void aValueWithAnUnknownOutcomeMayBeMissingUntilItIsRead() {
        broadcast(0, 100, Outcome.OK);
        broadcast(1, 200, Outcome.INFO);
        read(1, END, 0, 0);
        assertThat(verdict()).startsWith("HELD: 1 value reached every node");

        read(2, 300, 1);
        assertThat(verdict()).contains("value 1 is missing", "although n2 returned it to client 7 (0.300 s)");
    }

    @Test
    void aValueIsInventedUntilAClientSendsIt() {
        broadcast(0, 100, Outcome.OK);
        read(2, 150, 0, 1, Long.MAX_VALUE);
        broadcast(1, 200, Outcome.OK);

        assertThat(check.verdict(Optional.empty(), Optional.of("a partition lasts"))
                        .detail())
                .isEqualTo("n2 returned a value to client 7 (0.150 s) that no client had sent: 1");
    }

    @Test
    void aTextIsNotTheNumberThatWasSent() {
        broadcast(0, 100, Outcome.OK);
        Result text = new WorkloadResult.Values(NumberSet.of(), List.of("\"0\""));
        end(2, new WorkloadCommand.ReadMessages(), text, 150, 150, Outcome.OK);

        assertThat(verdict()).startsWith("BROKEN").endsWith("\"0\", which is not a whole number");
    }

    @Test
    void aRefusedValueMustNotAppear() {
        broadcast(0, 100, Outcome.FAIL);
        read(2, 150, 0);

        assertThat(verdict()).startsWith("BROKEN: n2 returned value 0").endsWith("certainly not added");
    }

    @Test
    void nothingHoldsWithoutAnAcknowledgement() {
        broadcast(0, 100, Outcome.INFO);
        read(1, END, 0);

        assertThat(verdict()).startsWith("UNDECIDED").endsWith("1 request to add something, and none succeeded");
    }

    @Test
    void theStableLatencyEndsWithTheLastReadThatLacksAValue() {
        broadcast(0, 100, Outcome.OK);
        broadcast(1, 100, Outcome.OK);
        broadcast(2, 100, Outcome.OK);
        broadcast(3, 100, Outcome.OK);
        read(1, 100);
        read(2, 130, 0);
        read(1, 140, 0, 1, 2, 3);
        read(3, 170, 0, 1, 3);
        read(2, 400, 0, 1, 2);
        read(1, END, 0, 1, 2, 3);

        assertThat(measures())
                .containsEntry("staleValues", 3.0)
                .containsEntry("stableLatency.p50", 70.0 * MILLI)
                .containsEntry("stableLatency.p95", 300.0 * MILLI)
                .containsEntry("stableLatency.max", 300.0 * MILLI);
    }

    /** A check that visited each missing value of each read would need more than a billion steps. */
    @Test
    void readsThatLackManyValuesCostLittle() {
        int count = 50_000;
        for (int i = 0; i < count; i++) {
            broadcast(i, i / 10, Outcome.OK);
            read(2, i / 10);
        }
        read(2, END, LongStream.range(0, count).toArray());

        assertThat(measures()).containsEntry("stableLatency.max", 4999.0 * MILLI);
    }

    @Test
    void maximaAgreeWithAnArray() {
        Random random = new Random(1);
        for (int round = 0; round < 50; round++) {
            Maxima maxima = new Maxima();
            long[] plain = new long[30];
            Arrays.fill(plain, Maxima.NONE);
            for (int step = 0; step < 20; step++) {
                int from = random.nextInt(25);
                int until = from + random.nextInt(6);
                long value = random.nextInt(4);
                maxima.raise(from, until, value);
                for (int i = from; i < until; i++) {
                    plain[i] = Math.max(plain[i], value);
                }
            }
            assertThat(LongStream.range(0, 30).map(maxima::at).toArray()).isEqualTo(plain);
            for (int i = 0; i < 29; i++) {
                assertThat(maxima.nextChange(i) == i + 1).isEqualTo(plain[i] != plain[i + 1]);
            }
        }
    }

    private String counted(List<Long> unknown, long value) {
        check = WorkloadCheck.of(WorkloadKind.PN_COUNTER, 0, IsolationLevel.SERIALIZABLE);
        add(new WorkloadCommand.AddDelta(10), 1, Outcome.OK);
        add(new WorkloadCommand.AddDelta(100), 2, Outcome.FAIL);
        unknown.forEach(delta -> add(new WorkloadCommand.AddDelta(delta), 3, Outcome.INFO));
        end(2, new WorkloadCommand.ReadCounter(), new WorkloadResult.Count(value), END, END, Outcome.OK);
        return verdict();
    }

    @Test
    void aCounterMustBeASumOfSomeUnknownAdditions() {
        Random random = new Random(1);
        for (int round = 0; round < 30; round++) {
            List<Long> unknown = random.longs(round % 5, -5, 5).boxed().toList();
            TreeSet<Long> sums = new TreeSet<>(List.of(10L));
            unknown.forEach(delta -> new ArrayList<>(sums).forEach(sum -> sums.add(sum + delta)));
            for (long value = -12; value < 30; value++) {
                assertThat(counted(unknown, value)).startsWith(sums.contains(value) ? "HELD" : "BROKEN");
            }
        }
        assertThat(counted(List.of(4L, 1L), 12))
                .isEqualTo("BROKEN: the final reads (20.000 s) returned 12 at n2, but the only acknowledged addition"
                        + " is 10; with 2 more whose outcome is unknown, only 10 to 11 and 14 to 15 would be right");
    }
}
