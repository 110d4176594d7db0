package dev.drydock.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOrder;
import dev.drydock.scenario.run.TrialFailedException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rounds on a cluster in this thread, whose real workers simulate made-up trials on a made-up clock. */
class RoundTest {
    private static final long MILLI = 1_000_000;
    private static final long BUDGET = 64L << 20;

    private final List<Integer> delivered = new ArrayList<>();
    private final List<Long> taskNanos = new ArrayList<>();
    private IntToLongFunction trialNanos = number -> MILLI;
    private Consumer<TrialOrder> trial = order -> {};
    private int resultBytes = Integer.BYTES;
    private int cores = 4;
    private long now;
    private int ordered;
    private int mostUndelivered;
    private int mostTasks;
    private long waitingBytes;
    private long mostWaitingBytes;
    private boolean ended;

    /** Ends its tasks as they are submitted, the last one first. */
    private final class Immediate implements Cluster {
        private final TrialWorker worker = new TrialWorker(RoundTest.this::simulate, () -> now);
        private byte[] scenario;

        @Override
        public int cores() {
            return cores;
        }

        @Override
        public void begin(byte[] bytes) {
            scenario = bytes;
        }

        @Override
        public void submit(List<byte[]> batches, Listener listener) {
            mostTasks = Math.max(mostTasks, batches.size());
            for (int i = batches.size() - 1; i >= 0; i--) {
                assertThat(new String(batches.get(i), StandardCharsets.ISO_8859_1))
                        .doesNotContain("the text");
                long start = now;
                listener.ended(i, worker.apply(scenario, batches.get(i)));
                taskNanos.add(now - start);
            }
        }

        @Override
        public void end() {
            ended = true;
        }
    }

    private byte[] simulate(TrialOrder order) {
        assertThat(order).isEqualTo(order(order.id().number()));
        trial.accept(order);
        now += trialNanos.applyAsLong(order.id().number());
        waitingBytes += resultBytes;
        mostWaitingBytes = Math.max(mostWaitingBytes, waitingBytes);
        return ByteBuffer.allocate(resultBytes).putInt(order.id().number()).array();
    }

    private static TrialOrder order(int number) {
        return new TrialOrder(
                new TrialId("run " + number % 3, 1 + number % 3, number, number % 2 == 0, 7),
                "a.yaml",
                "the text",
                List.of("seed=2"));
    }

    private void run(int count) {
        Iterator<TrialOrder> orders =
                Stream.generate(() -> order(++ordered)).limit(count).iterator();
        new Round(new Immediate(), new BatchSize(BUDGET), orders, count, this::receive).run();
    }

    private void receive(TrialId id, byte[] result) {
        assertThat(id).isEqualTo(order(ByteBuffer.wrap(result).getInt()).id());
        mostUndelivered = Math.max(mostUndelivered, ordered - delivered.size());
        waitingBytes -= result.length;
        delivered.add(id.number());
    }

    private void assertEachOnce(int count) {
        assertThat(delivered.stream().sorted().toList())
                .isEqualTo(IntStream.rangeClosed(1, count).boxed().toList());
    }

    @Test
    void shortTrialsShareTasksAndAreOrderedOnlyAsResultsArrive() {
        run(40_000);

        assertEachOnce(40_000);
        assertThat(taskNanos).hasSizeLessThan(100);
        assertThat(mostUndelivered).isLessThanOrEqualTo(8 * 1_000 + 1);
    }

    @Test
    void longTrialsGetATaskEachAndKeepAThousandCoresBusy() {
        cores = 1_000;
        trialNanos = number -> 60_000 * MILLI;

        run(3_000);

        assertEachOnce(3_000);
        assertThat(taskNanos).hasSize(3_000);
        assertThat(mostTasks).isEqualTo(2_000);
    }

    @Test
    void aTaskThatMeetsLongTrialsHandsTheRestBack() {
        trialNanos = number -> number <= 5_000 ? MILLI : 60_000 * MILLI;

        run(6_000);

        assertEachOnce(6_000);
        assertThat(Collections.max(taskNanos)).isLessThan(62_000 * MILLI);
    }

    @Test
    void largeResultsStayWithinTheBudget() {
        cores = 100;
        resultBytes = 50_000;

        run(4_000);

        assertEachOnce(4_000);
        assertThat(mostWaitingBytes).isLessThan(BUDGET);
    }

    @Test
    void aFailureNamesItsTrialAndKeepsThePlaceInThePlugIn() {
        StackTraceElement[] frames = {new StackTraceElement("plug-ins", null, null, "My", "pick", "My.java", 3)};
        ArithmeticException inner = new ArithmeticException("/ by zero");
        inner.setStackTrace(frames);

        TrialFailedException failed = failureOfTrial500(new IllegalArgumentException("outer", inner));

        assertThat(failed.trial()).isEqualTo(order(500).id());
        assertThat(failed.getCause()).hasToString("java.lang.IllegalArgumentException: outer");
        assertThat(failed.getCause().getCause().getStackTrace()).isEqualTo(frames);
        assertThat(delivered).contains(499).doesNotContain(500);
        assertThat(ended).isTrue();
    }

    @Test
    void invalidInputStaysInvalidInput() {
        assertThat(failureOfTrial500(new InputException("too many")).getCause())
                .isInstanceOf(InputException.class)
                .hasMessage("too many");
    }

    @Test
    void tooLittleMemoryNamesSparksProperty() {
        trial = order -> {
            throw new OutOfMemoryError();
        };

        assertThatThrownBy(() -> run(1))
                .cause()
                .isInstanceOf(EnvironmentException.class)
                .hasMessageContaining("spark.executor.memory");
    }

    private TrialFailedException failureOfTrial500(RuntimeException problem) {
        trial = order -> {
            if (order.id().number() == 500) {
                throw problem;
            }
        };
        return catchThrowableOfType(TrialFailedException.class, () -> run(10_000));
    }

    @Test
    void anExceptionOfTheReceiverEndsTheRound() {
        RuntimeException full = new EnvironmentException("the disk is full");
        Round round = new Round(
                new Immediate(), new BatchSize(BUDGET), List.of(order(1)).iterator(), 1, (id, result) -> {
                    throw full;
                });

        assertThatThrownBy(round::run).isSameAs(full);
        assertThat(ended).isTrue();
    }
}
