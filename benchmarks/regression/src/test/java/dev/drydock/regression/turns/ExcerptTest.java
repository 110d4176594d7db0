package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ExcerptTest {
    @Test
    void keepsWhatTheBenchmarkSaid() {
        List<String> lines = List.of(
                "# JMH version: 1.37",
                "# Warmup Iteration   1: 12.345 ±(99.9%) 1.2 ops/ms",
                "# Warmup Iteration   2: connecting to the database",
                "Iteration   1: 0.014 ms/op",
                "Iteration   2: ≈ 10⁻⁶ s/op",
                "<failure>",
                "",
                "java.lang.IllegalStateException: boom",
                "\tat demo.Bad.throwsIt(Bad.java:11)",
                "\tat demo.jmh_generated.Bad_throwsIt_jmhTest.throwsIt_avgt_jmhStub(Bad_throwsIt_jmhTest.java:194)",
                "\tat org.openjdk.jmh.runner.BenchmarkHandler$BenchmarkTask.call(BenchmarkHandler.java:527)",
                "\tat java.base/java.lang.Thread.run(Thread.java:1474)");
        assertThat(Excerpt.of(lines))
                .containsExactly(
                        "connecting to the database",
                        "java.lang.IllegalStateException: boom",
                        "\tat demo.Bad.throwsIt(Bad.java:11)");
    }
}
