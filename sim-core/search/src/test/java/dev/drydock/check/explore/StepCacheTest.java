package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StepCacheTest {
    @Test
    void remembersTheLatestValueEvenIfItIsNegative() {
        StepCache cache = new StepCache(4);
        assertThat(cache.get(0, 0)).isEqualTo(StepCache.UNKNOWN);
        for (int value : List.of(0, -3, (1 << 25) - 1)) {
            cache.put(0, 0, value);
            assertThat(cache.get(0, 0)).isEqualTo(value);
        }
    }

    @Test
    void neverAnswersWithTheValueOfAnotherPairOrWithAPartOfALargeOne() {
        StepCache cache = new StepCache(4);
        SplittableRandom random = new SplittableRandom(1);
        Map<List<Integer>, Integer> truth = new HashMap<>();
        int hits = 0;
        for (int round = 0; round < 200_000; round++) {
            int memory = random.nextInt(3) << random.nextInt(30);
            int step = random.nextInt(3) << random.nextInt(30);
            int value = truth.computeIfAbsent(List.of(memory, step), any -> random.nextInt() >> random.nextInt(1, 32));
            int known = cache.get(memory, step);
            assertThat(known).isIn(value, StepCache.UNKNOWN);
            hits += known == value ? 1 : 0;
            cache.put(memory, step, value);
        }
        assertThat(hits).isGreaterThan(1_000);
    }
}
