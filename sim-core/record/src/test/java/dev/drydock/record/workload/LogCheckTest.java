package dev.drydock.record.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.protocol.workload.WorkloadResult.Entry;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LogCheckTest {
    private WorkloadCheck check = new LogCheck();
    private long now;

    private void end(int client, WorkloadCommand command, WorkloadResult result, Outcome outcome, boolean last) {
        now += 1_000_000;
        check.ended(new WorkloadOperation(client, "n" + (1 + client % 2), command, result, now, now, outcome, last));
    }

    private WorkloadCommand sending(long message) {
        WorkloadCommand send = new WorkloadCommand.Send("k", message);
        check.begun(0, now, send);
        return send;
    }

    private void send(int client, long message, long offset) {
        end(client, sending(message), new WorkloadResult.Offset(offset), Outcome.OK, false);
    }

    private void poll(long from, boolean last, List<Entry> entries) {
        end(
                9,
                new WorkloadCommand.Poll(Map.of("k", from)),
                new WorkloadResult.Polled(Map.of("k", entries)),
                Outcome.OK,
                last);
    }

    private void list(long offset) {
        end(
                8,
                new WorkloadCommand.ListCommittedOffsets(List.of("k")),
                new WorkloadResult.CommittedOffsets(Map.of("k", offset)),
                Outcome.OK,
                false);
    }

    private Verdict verdict() {
        return check.verdict(Optional.empty(), Optional.empty());
    }

    @Test
    void aGapIsWrongOnceAMessageIsKnownToBeInIt() {
        WorkloadCommand slow = sending(1);
        send(1, 2, 7);
        poll(0, true, List.of(new Entry(7, 2)));
        assertThat(verdict().status()).isEqualTo(Verdict.Status.HELD);

        end(0, slow, new WorkloadResult.Offset(3), Outcome.OK, false);

        assertThat(verdict().detail())
                .isEqualTo("skipped message: n2 left out offset 3 of key k and returned offset 7 in a final poll of"
                        + " client 9 (0.002 s), but n1 acknowledged message 1 at offset 3 to client 0 (0.003 s)");
        assertThat(check.culprits()).extracting(WorkloadOperation::process).containsExactly(1, 9, 0);
    }

    @Test
    void aMessageWithAnUnknownOutcomeMayBeMissingUntilItIsPolled() {
        send(0, 1, 0);
        end(1, sending(2), null, Outcome.INFO, false);
        poll(0, true, List.of(new Entry(0, 1)));
        assertThat(verdict().status()).isEqualTo(Verdict.Status.HELD);

        poll(1, false, List.of(new Entry(1, 2)));

        assertThat(verdict().detail()).startsWith("lost message: no node's final polls returned message 2 at offset 1");
    }

    @Test
    void aMessageMustBeSentAndKeepItsOffset() {
        send(0, 1, 0);
        poll(0, false, List.of(new Entry(0, 1), new Entry(1, 1)));
        assertThat(verdict().detail()).startsWith("message at two offsets: ");

        check = new LogCheck();
        poll(0, false, List.of(new Entry(0, 1)));
        assertThat(verdict().detail()).startsWith("invented message: ");
    }

    @Test
    void theOffsetsOfOneClientRise() {
        send(0, 1, 5);
        send(1, 2, 4);
        assertThat(verdict().detail()).startsWith("lost message: ");
        send(0, 3, 3);
        assertThat(verdict().detail()).startsWith("sends out of order: ");

        check = new LogCheck();
        send(0, 1, -1);
        assertThat(verdict().detail()).startsWith("negative offset: ");
    }

    @Test
    void withoutAnAcknowledgedMessageNothingIsChecked() {
        end(0, sending(1), null, Outcome.FAIL, false);
        poll(0, false, List.of());

        assertThat(verdict().status()).isEqualTo(Verdict.Status.UNDECIDED);
    }

    /** The check judges each answer as it comes; the definitions here know the whole log. */
    @Test
    void gapsAndListingsAreJudgedAlikeInAnyOrder() {
        Random random = new Random(1);
        int broken = 0;
        for (int round = 0; round < 3_000; round++) {
            check = new LogCheck();
            List<Entry> log = LongStream.range(0, 8)
                    .filter(at -> at == 7 || random.nextBoolean())
                    .mapToObj(at -> new Entry(at, at))
                    .toList();
            boolean[] wrong = {false};
            long[] committed = {-1};
            List<Runnable> answers = new ArrayList<>();
            for (Entry entry : log) {
                WorkloadCommand send = sending(entry.message());
                answers.add(() ->
                        end((int) entry.offset(), send, new WorkloadResult.Offset(entry.offset()), Outcome.OK, false));
            }
            for (int i = 0; i < 2; i++) {
                long from = random.nextInt(8);
                List<Entry> due =
                        log.stream().filter(each -> each.offset() >= from).toList();
                List<Entry> got =
                        due.stream().filter(any -> random.nextInt(8) > 0).toList();
                wrong[0] |= !got.equals(due.subList(0, got.size()));
                answers.add(() -> poll(from, false, got));
                long commit = log.get(random.nextInt(log.size())).offset();
                answers.add(() -> {
                    committed[0] = Math.max(committed[0], commit);
                    check.begun(0, now, new WorkloadCommand.CommitOffsets(Map.of("k", commit)));
                });
                long listed = random.nextInt(5);
                answers.add(() -> {
                    wrong[0] |= log.stream().anyMatch(each -> each.offset() > committed[0] && each.offset() < listed);
                    list(listed);
                });
            }
            Collections.shuffle(answers, random);
            answers.forEach(Runnable::run);
            poll(0, true, log);

            assertThat(verdict().status())
                    .as("round %d", round)
                    .isEqualTo(wrong[0] ? Verdict.Status.BROKEN : Verdict.Status.HELD);
            broken += wrong[0] ? 1 : 0;
        }
        assertThat(broken).isBetween(500, 2_500);
    }

    @Test
    void aLongLogIsChecked() {
        int size = 100_000;
        IntStream.range(0, size).forEach(at -> send(0, at, at));
        poll(
                0,
                true,
                LongStream.range(0, size).mapToObj(at -> new Entry(at, at)).toList());

        assertThat(verdict().evidence().count()).isEqualTo(size);
    }
}
