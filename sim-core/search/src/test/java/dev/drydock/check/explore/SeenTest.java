package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeenTest {
    @Test
    void remembersEveryFingerprintInAtMostTwentyBytes() {
        Seen seen = new Seen();
        int count = 300_000;
        assertThat(IntStream.range(0, count).filter(each -> seen.add(Seen.mix(each))))
                .hasSize(count);
        assertThat(IntStream.range(0, 2 * count)
                        .filter(each -> seen.contains(Seen.mix(each)))
                        .max())
                .hasValue(count - 1);
        assertThat(IntStream.range(0, count).filter(each -> seen.add(Seen.mix(each))))
                .isEmpty();
        assertThat(seen.bytes()).isLessThanOrEqualTo(20L * count);
        assertThat(List.of(seen.add(0), seen.add(0))).containsExactly(true, false);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7})
    void eachNewFingerprintIsNewToExactlyOnePartAtItsFirstPlace(int parts) {
        long[] prints = new SplittableRandom(parts)
                .longs(5_001, 0, 2_000)
                .map(Seen::mix)
                .toArray();
        Set<Long> known = new HashSet<>();
        List<Integer> firsts = IntStream.range(0, prints.length - 1)
                .filter(place -> known.add(prints[place]))
                .boxed()
                .toList();
        Seen seen = new Seen();
        assertThat(IntStream.range(0, parts).flatMap(part -> addAllButLast(seen, prints, part, parts)))
                .containsExactlyInAnyOrderElementsOf(firsts);
        assertThat(addAllButLast(seen, prints, 0, 1)).isEmpty();
    }

    private static IntStream addAllButLast(Seen seen, long[] prints, int part, int parts) {
        BitSet news = new BitSet();
        seen.addAll(prints, prints.length - 1, part, parts, news);
        return news.stream();
    }
}
