package dev.drydock.orchestrator.kube.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.PodAssigned;
import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.PodDeleted;
import dev.drydock.orchestrator.kube.scheduling.SchedulingQueue.Waiting;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Kubernetes' own test cases for the queue (pkg/scheduler/backend/queue, scheduling_queue_test.go,
 * backoff_queue_test.go).
 */
class SchedulingQueueTest {
    private static final long SECOND = 1_000_000_000L;
    private static final ClusterEvent ROOM = new PodDeleted(pod(0));
    private static final List<Filter> FULL = List.of(new NodeResourcesFit(FitStrategy.LEAST_ALLOCATED));

    private final SchedulingQueue queue = new SchedulingQueue();

    private static PodClass pod(int priority) {
        KubeTerms terms = KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .priority(priority)
                .preempts(true)
                .build();
        return SchedulerHarness.pod("app=" + priority, terms);
    }

    private List<Long> popAll(long now) {
        List<Long> ids = new ArrayList<>();
        for (Optional<Waiting> next = queue.pop(now); next.isPresent(); next = queue.pop(now)) {
            ids.add(next.get().id());
        }
        return ids;
    }

    /** Takes the next pod and fails to place it. */
    private void fail(long id, long now) {
        Waiting next = queue.pop(now).orElseThrow();
        assertThat(next.id()).isEqualTo(id);
        queue.addUnschedulable(next, FULL, now);
    }

    @Test
    void popsByPriorityThenByTime() {
        queue.add(1, pod(0), 5);
        queue.add(2, pod(9), 7);
        queue.add(3, pod(9), 6);
        queue.add(4, pod(0), 4);

        assertThat(popAll(10)).containsExactly(3L, 2L, 4L, 1L);
    }

    @ParameterizedTest
    @CsvSource({"1,1", "2,2", "3,4", "4,8", "5,10", "16,10", "64,10", "1000,10"})
    void backsOffTwiceAsLongEachTime(int attempts, long seconds) {
        assertThat(SchedulingQueue.backOff(attempts)).isEqualTo(seconds * SECOND);
    }

    @Test
    void triesAPodAgainOnlyAfterAnEventThatItsRejectorsRegisteredFor() {
        queue.add(1, pod(0), 0);
        fail(1, 0);

        queue.retryAfter(new PodAssigned(pod(0)), 1);
        assertThat(queue.hasNext()).isFalse();

        queue.retryAfter(ROOM, 2);
        assertThat(popAll(2)).containsExactly(1L);
    }

    /** A pod that backs off only waits for those that do not, however low their priority. */
    @Test
    void popsPodsThatBackOffOnlyWhenNoneIsActive() {
        queue.add(1, pod(9), 0);
        fail(1, 0);
        queue.retryAfter(ROOM, 1);
        queue.add(2, pod(0), 1);

        assertThat(popAll(2)).containsExactly(2L, 1L);
    }

    /** Back-offs end at whole seconds: one of 1 s that begins at 0.5 s is over at 2 s. */
    @Test
    void activatesPodsWhenTheirBackOffEnds() {
        queue.add(1, pod(9), 0);
        fail(1, SECOND / 2);
        queue.retryAfter(ROOM, SECOND);
        queue.add(2, pod(0), SECOND);
        queue.add(3, pod(0), SECOND);

        assertThat(queue.pop(2 * SECOND - 1).orElseThrow().id()).isEqualTo(2);
        assertThat(queue.pop(2 * SECOND).orElseThrow().id()).isEqualTo(1);
        assertThat(queue.pop(2 * SECOND).orElseThrow().id()).isEqualTo(3);
    }

    @Test
    void triesEverythingAgainAfterFiveMinutes() {
        queue.add(1, pod(0), 0);
        fail(1, 0);

        queue.flushUnschedulable(300 * SECOND);
        assertThat(queue.hasNext()).isFalse();
        queue.flushUnschedulable(300 * SECOND + 1);
        assertThat(queue.hasUnschedulable()).isFalse();
        assertThat(popAll(301 * SECOND)).containsExactly(1L);
    }

    @Test
    void forgetsDeletedPodsWhereverTheyWait() {
        queue.add(1, pod(0), 0);
        queue.add(2, pod(0), 1);
        queue.add(3, pod(0), 2);
        fail(1, 3);
        queue.retryAfter(ROOM, 4);
        fail(2, 5);

        queue.delete(1);
        queue.delete(2);
        queue.delete(3);
        queue.delete(4);
        assertThat(queue.hasNext()).isFalse();
        assertThat(queue.hasUnschedulable()).isFalse();
    }
}
