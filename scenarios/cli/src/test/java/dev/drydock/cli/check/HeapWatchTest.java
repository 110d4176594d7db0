package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Work is given up only if full collections keep a full heap busy. */
class HeapWatchTest {
    /** After a quiet minute, each second has one full collection. */
    private static boolean givesUp(double usedShare, int collections, long pauseMillis) {
        HeapWatch watch = new HeapWatch();
        return LongStream.rangeClosed(0, 60L + collections).anyMatch(second -> {
            long done = Math.max(0, second - 60);
            return watch.isThrashing(usedShare, () -> new HeapWatch.Totals(1000 * second, pauseMillis * done, done));
        });
    }

    @Test
    void givesUpAfterAFewLongCollectionsOfAFullHeap() {
        assertThat(givesUp(0.9, 5, 500)).isTrue();
        assertThat(givesUp(0.9, 4, 900)).isFalse();
        assertThat(givesUp(0.9, 100, 200)).isFalse();
        assertThat(givesUp(0.5, 100, 900)).isFalse();
    }

    @Test
    void endsTheSearchThatItGivesUp() throws InterruptedException {
        AtomicBoolean begun = new AtomicBoolean();
        CountDownLatch ended = new CountDownLatch(1);
        Deadline deadline = Deadline.in(Duration.ofDays(1));
        Supplier<String> search = () -> {
            begun.set(true);
            while (!deadline.getAsBoolean()) {
                Thread.onSpinWait();
            }
            ended.countDown();
            return "";
        };

        assertThatThrownBy(() -> HeapWatch.call(search, begun::get)).isInstanceOf(OutOfMemoryError.class);
        ended.await();
    }

    @Test
    void passesOnWhatTheWorkThrows() {
        InputException wrong = new InputException("line 3");
        Supplier<String> work = () -> {
            throw wrong;
        };

        assertThatThrownBy(() -> HeapWatch.call(work)).isSameAs(wrong);
    }
}
