package dev.drydock.cli;

import dev.drydock.cli.bench.BenchCommand;
import dev.drydock.cli.check.CheckCommand;
import dev.drydock.cli.live.CompareLiveCommand;
import dev.drydock.cli.manifest.ImportCommand;
import dev.drydock.cli.rollout.RolloutCommand;
import dev.drydock.manifest.lint.LintText;
import dev.drydock.manifest.place.Placements;
import dev.drydock.protocol.InputException;
import dev.drydock.report.JsonReport;
import dev.drydock.scenario.text.Nearest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * JSON Schemas of what commands print with {@code --json}. Beside the class that writes the JSON, a file such as {@code
 * results.schema.json} has the definitions.
 */
final class OutputSchemas {
    private static final File RESULTS = new File(JsonReport.class, "results");
    private static final File ROLLOUT = new File(RolloutCommand.class, "rollout");
    private static final Output RUN = new Output(List.of(RESULTS), List.of("results"));

    private static final Map<String, Output> OUTPUTS = outputs();

    private OutputSchemas() {}

    /** A file of definitions. */
    private record File(Class<?> beside, String name) {
        Map<String, Object> definitions() {
            try (InputStream in = beside.getResourceAsStream(name + ".schema.json")) {
                return JsonMapper.shared().readValue(in, new TypeReference<LinkedHashMap<String, Object>>() {});
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** What a command prints: a document, or lines, of one of these definitions. */
    private record Output(List<File> files, List<String> kinds) {}

    private static Map<String, Output> outputs() {
        Map<String, Output> all = new LinkedHashMap<>();
        all.put("run", RUN);
        all.put("compare", RUN);
        all.put("live", new Output(List.of(RESULTS, ROLLOUT), List.of("results", "placed")));
        all.put(
                "compare-live",
                new Output(List.of(new File(CompareLiveCommand.class, "compare-live")), List.of("accuracy")));
        all.put("rollout", new Output(List.of(RESULTS, ROLLOUT), List.of("results", "changes", "placed")));
        all.put("report", RUN);
        all.put("check", new Output(List.of(new File(CheckCommand.class, "check")), List.of("history")));
        all.put("bench", new Output(List.of(new File(BenchCommand.class, "bench")), List.of("benchmark", "step")));
        all.put("place", new Output(List.of(new File(Placements.class, "place")), List.of("placements")));
        all.put("import", new Output(List.of(new File(ImportCommand.class, "import")), List.of("imported")));
        all.put("lint", new Output(List.of(new File(LintText.class, "lint")), List.of("problems", "rules")));
        return all;
    }

    /** The commands, for completion. */
    static final class Commands implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return OUTPUTS.keySet().iterator();
        }
    }

    /**
     * Returns the schema of a command's output.
     *
     * @throws InputException if it has none
     */
    static Map<String, Object> of(String command) {
        Output output = OUTPUTS.get(command);
        if (output == null) {
            throw new InputException(
                    "no command '" + command + "' prints JSON" + Nearest.hint(command, List.copyOf(OUTPUTS.keySet())));
        }
        Map<String, Object> definitions = new LinkedHashMap<>();
        output.files().forEach(file -> definitions.putAll(file.definitions()));
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("$schema", "http://json-schema.org/draft-07/schema#");
        schema.put("$id", "urn:drydock:output:" + command);
        schema.put("title", "Output of drydock " + command + " --json");
        schema.put(
                "anyOf",
                output.kinds().stream()
                        .map(kind -> Map.of("$ref", "#/definitions/" + kind))
                        .toList());
        schema.put("definitions", definitions);
        return schema;
    }
}
