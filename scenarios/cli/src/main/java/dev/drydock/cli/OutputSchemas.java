package dev.drydock.cli;

import dev.drydock.cli.bench.BenchHistoryJson;
import dev.drydock.cli.check.CheckJson;
import dev.drydock.cli.check.TransactionJson;
import dev.drydock.cli.explore.ExploreJson;
import dev.drydock.cli.manifest.ImportJson;
import dev.drydock.cli.manifest.SetupJson;
import dev.drydock.cli.play.homework.HomeworkJson;
import dev.drydock.cli.play.homework.LessonJson;
import dev.drydock.cli.play.homework.RegressionsJson;
import dev.drydock.cli.rollout.PlacedJson;
import dev.drydock.cli.stored.Repetition;
import dev.drydock.cli.stored.SinceLast;
import dev.drydock.course.grade.results.GradeJson;
import dev.drydock.manifest.lint.LintJson;
import dev.drydock.manifest.place.PlaceJson;
import dev.drydock.manifest.rollout.ChangeJson;
import dev.drydock.protocol.InputException;
import dev.drydock.record.LiveComparison;
import dev.drydock.regression.history.ResultJson;
import dev.drydock.report.JsonReport;
import dev.drydock.report.json.JsonSchema;
import dev.drydock.report.pair.PairJson;
import dev.drydock.scenario.placed.rollout.ChangeResult;
import dev.drydock.scenario.text.Nearest;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** JSON Schemas of what commands print with {@code --json}, derived from the records that they print. */
final class OutputSchemas {
    private OutputSchemas() {}

    /** What each command prints: a document, or lines, of one of these types. */
    private static Map<String, List<Class<?>>> outputs() {
        Map<String, List<Class<?>>> all = new LinkedHashMap<>();
        all.put("run", List.of(JsonReport.class, Repetition.Output.class, SinceLast.Output.class));
        all.put("compare", List.of(JsonReport.class, PairJson.class, SinceLast.Output.class));
        all.put("live", List.of(JsonReport.class, PlacedJson.class));
        all.put("compare-live", List.of(LiveComparison.class));
        all.put("rollout", List.of(JsonReport.class, ChangeJson.class, PlacedJson.class, ChangeResult.class));
        all.put("report", List.of(JsonReport.class));
        all.put("check", List.of(CheckJson.class, TransactionJson.class));
        all.put("explore", List.of(ExploreJson.class));
        all.put("bench", List.of(ResultJson.Line.class, BenchHistoryJson.class));
        all.put("place", List.of(PlaceJson.class));
        all.put("import", List.of(ImportJson.class, SetupJson.class));
        all.put("lint", List.of(LintJson.Problems.class, LintJson.Rules.class));
        all.put("play", List.of(HomeworkJson.class, LessonJson.class, RegressionsJson.class));
        all.put("grade", List.of(GradeJson.class));
        return all;
    }

    /** The commands, for completion. */
    static final class Commands implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return outputs().keySet().iterator();
        }
    }

    /**
     * Returns the schema of a command's output.
     *
     * @throws InputException if it has none
     */
    static Map<String, Object> of(String command) {
        Map<String, List<Class<?>>> outputs = outputs();
        if (!outputs.containsKey(command)) {
            throw new InputException(
                    "no command '" + command + "' prints JSON" + Nearest.hint(command, List.copyOf(outputs.keySet())));
        }
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("$schema", "http://json-schema.org/draft-07/schema#");
        schema.put("$id", "urn:drydock:output:" + command);
        schema.put("title", "Output of drydock " + command + " --json");
        schema.putAll(JsonSchema.of(outputs.get(command)));
        return schema;
    }
}
