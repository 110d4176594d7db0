package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class EarlyEndTest {
    private final EarlyEnd end = new EarlyEnd();

    /** Waits forever, unless interrupted. */
    private static void wait(CountDownLatch begun) throws InterruptedException {
        begun.countDown();
        new CountDownLatch(1).await();
    }

    private void whenBegun(CountDownLatch begun, Runnable then) {
        Thread.ofVirtual().start(() -> {
            try {
                begun.await();
                then.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Test
    void whatWaitsIsBrokenOffAndWhatFollowsIsLeftOutButForTheResults() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        boolean[] done = new boolean[2];
        whenBegun(begun, end::stop);

        assertThat(end.goThrough(() -> wait(begun))).isFalse();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        assertThat(end.goThrough(() -> done[0] = true)).isFalse();
        end.collect(() -> done[1] = true);
        assertThat(done).containsExactly(false, true);
    }

    @Test
    void resultsAreGivenUpOnlyWhenThatIsAsked() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        whenBegun(begun, () -> {
            end.stop();
            end.giveUp();
        });

        assertThatExceptionOfType(CancellationException.class).isThrownBy(() -> end.collect(() -> wait(begun)));
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void aRunThatIsStoppedBeforeItsLoadIsCancelled() {
        end.stop();

        assertThatExceptionOfType(CancellationException.class)
                .isThrownBy(() -> end.require(() -> {}))
                .withMessageContaining("before its load began");
    }

    @Test
    void withoutBeingAskedProblemsComeThrough() {
        assertThatIllegalStateException()
                .isThrownBy(() -> end.goThrough(() -> {
                    throw new IllegalStateException("no engine");
                }));
        assertThatThrownBy(() -> end.require(() -> {
                    throw new InterruptedException("by somebody else");
                }))
                .isInstanceOf(InterruptedException.class);
    }

    @Test
    void aLoadWithoutGeneratorsEndsWhenItIsStopped() {
        long before = System.nanoTime();

        assertThat(new Generators(null, null, new RunLog(), List.of()).end()).isBetween(before, System.nanoTime());
    }
}
