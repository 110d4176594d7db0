package dev.drydock.regression.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ResultJsonTest {

    @Test
    void writesOneLineThatPeopleCanRead() {
        assertThat(ResultJson.write(slower()))
                .isEqualTo(
                        "{\"benchmark\":\"org.example.MapStep.steps\",\"mode\":\"avgt\",\"params\":{\"size\":\"1\\n0\"},"
                                + "\"verdict\":\"slower\",\"change\":0.11,\"interval\":[0.082,0.138],\"level\":0.99,\"margin\":0.03,"
                                + "\"clock\":\"cpu\",\"pairs\":2,\"pairValues\":[0.102,0.119],\"morePairs\":0,"
                                + "\"otherClock\":{\"clock\":\"wall\",\"verdict\":\"unclear\",\"change\":0.05,"
                                + "\"interval\":[-0.01,0.11],\"level\":0.99,\"pairValues\":[0.02,0.08],\"morePairs\":7},"
                                + "\"seconds\":57.1,\"bytes\":{\"old\":216.0,\"new\":258.0,\"withoutJmh\":true},"
                                + "\"counts\":{\"events\":{\"old\":10.0,\"new\":10.0}},"
                                + "\"old\":\"3f2a1c9\",\"new\":\"b81d07e\",\"at\":\"2026-05-03T10:00:00Z\",\"machine\":\"two cores\"}");
    }

    @Test
    void readsWhatItWrites() {
        assertThat(ResultJson.read(ResultJson.write(slower()))).isEqualTo(slower());
        ComparedBenchmark counted = new ComparedBenchmark(
                new Benchmark("S.run", "run", new TreeMap<>()),
                BuildVerdict.OTHER_WORK,
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(Map.of("events", new Count(169_607, 177_887), "bytes", new Count(9, 8, true))),
                "a.jar",
                "b.jar",
                2,
                "2026-05-03T10:00:00Z",
                "two cores",
                Optional.empty(),
                new TreeMap<>(),
                "0a1b2c3d",
                0,
                new TreeMap<>(Map.of("hits", 5.0)),
                "");
        assertThat(ResultJson.read(ResultJson.write(counted))).isEqualTo(counted);
    }

    @Test
    void readsLinesOfOlderAndLaterVersions() {
        ComparedBenchmark result = ResultJson.read("""
                {"benchmark":"MapStep.steps","colour":{"red":[1,2]},"verdict":"no difference","change":0.01,
                 "old":"3f2a1c9","new":"b81d07e","later":null}""");

        assertThat(result.benchmark()).isEqualTo(new Benchmark("MapStep.steps", "", new TreeMap<>()));
        assertThat(result.verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        assertThat(result.time())
                .hasValueSatisfying(time -> assertThat(time.value()).isEqualTo(0.01));
    }

    @Test
    void refusesWhatIsNoResult() {
        for (String line : List.of(
                "{\"benchmark\":\"MapSt",
                "null",
                "[]",
                "{}",
                "{\"benchmark\":\"a\",\"verdict\":\"purple\",\"old\":\"1\",\"new\":\"2\"}",
                ResultJson.write(slower()) + ResultJson.write(slower()))) {
            assertThatThrownBy(() -> ResultJson.read(line)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    static ComparedBenchmark slower() {
        return new ComparedBenchmark(
                new Benchmark("org.example.MapStep.steps", "avgt", new TreeMap<>(Map.of("size", "1\n0"))),
                BuildVerdict.SLOWER,
                Optional.of(new Change(
                        BuildVerdict.SLOWER, "cpu", 0.11, 0.082, 0.138, 0.99, 0.03, List.of(0.102, 0.119), 0)),
                Optional.of(new Change(
                        BuildVerdict.UNCLEAR, "wall", 0.05, -0.01, 0.11, 0.99, 0.03, List.of(0.02, 0.08), 7)),
                new TreeMap<>(Map.of("bytes", new Count(216, 258), "events", new Count(10, 10))),
                "3f2a1c9",
                "b81d07e",
                57.1,
                "2026-05-03T10:00:00Z",
                "two cores",
                Optional.empty(),
                new TreeMap<>(),
                "",
                0,
                new TreeMap<>(),
                "");
    }
}
