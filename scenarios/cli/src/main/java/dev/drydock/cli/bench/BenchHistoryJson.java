package dev.drydock.cli.bench;

import dev.drydock.record.Json;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.history.Curve;
import dev.drydock.regression.history.ResultHistory;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.JsonText;
import dev.drydock.stats.Steps.Step;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import org.apache.commons.math3.util.FastMath;

/** A step of a history as a line of JSON. */
@Json(name = "step", value = "A build that changed a benchmark, one line of output each, with --history.")
public record BenchHistoryJson(
        String benchmark,
        @Json("JMH's mode.") String mode,
        Map<String, String> params,
        @Json("time, the time of a part, or a count.") String quantity,
        @Json("As a share; missing after 0.") OptionalDouble change,
        @Json("First build with the new level.") String since,
        @Json("When it was measured, in UTC.") String at,
        String buildBefore,
        double levelBefore,
        @Json("A time relative to reference, or a count.") double level,
        @Json("The build that all are compared with.") String reference) {

    /** Returns a line for each step. */
    static String of(ResultHistory history) {
        return history.curves().stream()
                .flatMap(curve -> curve.steps().stream().map(step -> line(curve, step)))
                .map(line -> JsonText.line(JsonTree.of(line)) + "\n")
                .collect(Collectors.joining());
    }

    private static BenchHistoryJson line(Curve curve, Step step) {
        Benchmark benchmark = curve.benchmark();
        return new BenchHistoryJson(
                benchmark.name(),
                benchmark.mode(),
                benchmark.params(),
                curve.quantity(),
                step.before() == 0
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(rounded(step.change(), BenchWords.decimals(0, step.change()))),
                curve.since(step).build(),
                curve.since(step).at(),
                curve.before(step).build(),
                rounded(step.before(), BenchWords.decimals(step.before(), step.after())),
                rounded(step.after(), BenchWords.decimals(step.after(), step.before())),
                curve.reference());
    }

    private static double rounded(double value, int decimals) {
        double scale = FastMath.pow(10, decimals);
        return Math.rint(value * scale) / scale;
    }
}
