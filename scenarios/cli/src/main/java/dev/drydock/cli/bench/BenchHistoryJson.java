package dev.drydock.cli.bench;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.history.Curve;
import dev.drydock.regression.history.ResultHistory;
import dev.drydock.stats.Steps.Step;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Steps of a history as JSON, one line each. */
final class BenchHistoryJson {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private BenchHistoryJson() {}

    static String of(ResultHistory history) {
        return history.curves().stream()
                .flatMap(curve -> curve.steps().stream().map(step -> line(curve, step)))
                .map(line -> MAPPER.writeValueAsString(line) + "\n")
                .collect(Collectors.joining());
    }

    private static ObjectNode line(Curve curve, Step step) {
        Benchmark benchmark = curve.benchmark();
        ObjectNode line = MAPPER.createObjectNode();
        line.put("benchmark", benchmark.name());
        line.put("mode", benchmark.mode());
        ObjectNode params = line.putObject("params");
        benchmark.params().forEach(params::put);
        line.put("quantity", curve.quantity());
        if (step.before() != 0) {
            line.put("change", rounded(step.change()));
        }
        line.put("since", curve.since(step).build());
        line.put("at", curve.since(step).at());
        line.put("buildBefore", curve.before(step).build());
        line.put("levelBefore", rounded(step.before()));
        line.put("level", rounded(step.after()));
        line.put("reference", curve.reference());
        return line;
    }

    private static double rounded(double value) {
        return Math.rint(value * 1e6) / 1e6;
    }
}
