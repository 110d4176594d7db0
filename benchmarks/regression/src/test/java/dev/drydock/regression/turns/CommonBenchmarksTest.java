package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CommonBenchmarksTest {
    @Test
    void namesTheModeIfThatIsWhatDiffers() {
        CommonBenchmarks common = CommonBenchmarks.of(List.of(side("old", "avgt"), side("new", "thrpt")));

        assertThat(common.notes()).containsExactly("only in old: A.b in mode avgt", "only in new: A.b in mode thrpt");
    }

    @Test
    void blamesNoPatternForWhatWasExcluded() {
        FoundBenchmarks none =
                new FoundBenchmarks(Side.of(new Build("new", List.of())), Map.of(), "", "", false, false, "A.a", true);

        assertThatThrownBy(() -> CommonBenchmarks.of(List.of(none))).hasMessageContaining("change -e");
    }

    private static FoundBenchmarks side(String name, String mode) {
        Map<Benchmark, FoundBenchmarks.Entry> entries = new LinkedHashMap<>();
        entries.put(new Benchmark("A.a", "avgt", new TreeMap<>()), new FoundBenchmarks.Entry(0, "", 0));
        entries.put(new Benchmark("A.b", mode, new TreeMap<>()), new FoundBenchmarks.Entry(1, "", 0));
        return new FoundBenchmarks(Side.of(new Build(name, List.of())), entries, "", "", false, false, "", false);
    }
}
