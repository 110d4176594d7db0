package dev.drydock.orchestrator.kube.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.ImageSpec;
import dev.drydock.sim.orchestration.KubeTerms;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The numbers of Kubernetes' own tests: pkg/scheduler/framework/plugins/noderesources, pkg/scheduler/schedule_one_test.go. */
class ScoreVectorsTest {

    @ParameterizedTest
    @CsvSource({
        // pod cpu, pod memory, used cpu, used memory, node cpu, node memory, score
        "0,0, 0,0, 4000,10000, 100",
        "0,0, 6000,0, 10000,20000, 70",
        "0,0, 6000,5000, 10000,20000, 57",
        "3000,5000, 0,0, 4000,10000, 37",
        "3000,5000, 0,0, 6000,10000, 50",
        "3000,5000, 3000,0, 10000,20000, 57",
        "3000,5000, 3000,5000, 10000,50000, 60",
        "0,0, 3000,0, 0,0, 0",
        "6000,0, 0,0, 4000,10000, 50",
    })
    void leastAllocated(
            long podCpu, long podMemory, long usedCpu, long usedMemory, long cpu, long memory, long expected) {
        assertThat(FitStrategy.LEAST_ALLOCATED.of(podCpu + usedCpu, cpu, podMemory + usedMemory, memory))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "0,0, 4000,10000, 0",
        "3000,5000, 4000,10000, 62",
        "3000,5000, 6000,10000, 50",
        "6000,0, 10000,20000, 30",
        "6000,5000, 10000,20000, 42",
        "5000,9000, 4000,10000, 95",
    })
    void mostAllocated(long requestedCpu, long requestedMemory, long cpu, long memory, long expected) {
        assertThat(FitStrategy.MOST_ALLOCATED.of(requestedCpu, cpu, requestedMemory, memory))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "3000,5000, 4000,10000, 87",
        "3000,5000, 6000,10000, 100",
        "6000,5000, 10000,20000, 82",
        "6000,10000, 10000,20000, 95",
        "6000,0, 6000,10000, 50",
        "6000,5000, 6000,10000, 75",
    })
    void balancedAllocation(long requestedCpu, long requestedMemory, long cpu, long memory, long expected) {
        assertThat(BalancedAllocation.of(
                        BalancedAllocation.share(requestedCpu, cpu), BalancedAllocation.share(requestedMemory, memory)))
                .isEqualTo(expected);
    }

    /** The balance of a node with and without the pod, and its score since 1.36. */
    @ParameterizedTest
    @CsvSource({"82,85,73", "95,97,74", "80,90,70", "100,50,100", "50,100,50", "50,75,62", "75,100,62", "63,100,56"})
    void balanceThatAPodImproves(long with, long without, long expected) {
        assertThat(BalanceScore.IMPROVEMENT.of(with, without)).isEqualTo(expected);
        assertThat(BalanceScore.RESULT.of(with, without)).isEqualTo(with);
    }

    @ParameterizedTest
    @CsvSource({"10,10", "99,99", "100,100", "1000,420", "6000,300", "10000,500"})
    void feasibleNodesToFind(int nodes, int expected) {
        assertThat(KubeScheduler.toFind(nodes)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0,1,0", "40,1,1", "250,2,11", "3000,1,100"})
    void imageLocality(long mebibytes, int containers, long expected) {
        assertThat(ImageLocality.of(mebibytes << 20, containers)).isEqualTo(expected);
    }

    /** Sizes count by the share of nodes that have the image, and only once it has been pulled. */
    @Test
    void imagesCountWhereTheyHaveBeenPulled() {
        ContainerSpec container = ContainerSpec.of("web").from(ImageSpec.of("web", 1000L << 20));
        PodClass web =
                PodClass.of("web", new TreeMap<>(), Resources.NONE, List.of(container), List.of(), KubeTerms.DEFAULT);
        SchedulerHarness harness = new SchedulerHarness("a; b");
        harness.nodes.add(0, new PlacedPod(1, web, 1));
        assertThat(harness.scores(new ImageLocality(), web, "a b")).containsExactly(0L, 0L);
        harness.nodes.pulled(0, web);
        assertThat(harness.scores(new ImageLocality(), web, "a b")).containsExactly(48L, 0L);
    }

    @Test
    void spreadIsNormalisedTheOtherWayRound() {
        PodTopologySpread spread = new PodTopologySpread();
        long[] scores = {2, 1, 0, 3};
        spread.normalise(scores, 4);
        assertThat(scores).containsExactly(33, 66, 100, 0);
        long[] ignored = {0, Long.MIN_VALUE};
        spread.normalise(ignored, 2);
        assertThat(ignored).containsExactly(100, 0);
    }

    @Test
    void softTaintsAreReversed() {
        long[] scores = {0, 1, 2};
        Score.proportional(scores, 3, true);
        assertThat(scores).containsExactly(100, 50, 0);
    }
}
