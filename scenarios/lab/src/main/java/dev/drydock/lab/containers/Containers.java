package dev.drydock.lab.containers;

import dev.drydock.lab.json.JsonObject;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.manifest.lint.LintJson;
import dev.drydock.manifest.lint.LintText;
import dev.drydock.manifest.lint.LintedFiles;
import dev.drydock.manifest.place.OptionPhrase;
import dev.drydock.manifest.place.PlaceChoices;
import dev.drydock.manifest.place.PlaceInput;
import dev.drydock.manifest.place.Placements;
import dev.drydock.manifest.rollout.RolloutScenario;
import dev.drydock.manifest.rollout.UpdateForecast;
import dev.drydock.manifest.rollout.UpdatedFiles;
import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * What {@code drydock lint}, {@code place} and {@code rollout --update} say about files that people drop onto the page.
 *
 * <p>Each function takes two JSON objects. The first has the files, {@code {"compose.yaml": "services: ...", ".env": "..."}};
 * those that a Compose file names are read only where it names them. The second has the choices, all optional:
 *
 * <ul>
 *   <li>{@code machines}, such as {@code "3"}, {@code "3,4,8GiB"} (number, cores, memory), {@code "6,4,16GiB,3"} (over three
 *       zones) or {@code "3,cpu=4,labels={disktype=ssd}"}
 *   <li>{@code needs} of each container for which the files state none, such as {@code "0.25,256MiB"}; for {@code place}
 *   <li>{@code update}, the workload to update; for {@code rollout}. Without it, the first one with replicas
 * </ul>
 *
 * <p>Each answer is a JSON object with {@code errors}. If there are any, the files or the choices cannot be used, and the
 * answer has nothing else:
 *
 * <pre>{@code {"errors": [{"file": "compose.yaml", "line": 3, "column": 5, "key": "services.web.imag", "message": "unknown key"}]}}</pre>
 *
 * <p>{@code line} is 0 if an error concerns a whole file, and {@code file} is empty if it concerns a choice. Texts may
 * contain markup from the files: show them as text. Only {@code html} is escaped.
 */
public final class Containers {
    private static final int TRIALS = 20;

    /** In characters. A browser takes some ten seconds for it. */
    private static final int LARGEST = 1_000_000;

    private static final String DURATION = "30m";

    private final Path folder;
    private final Protocols protocols;
    private GivenFiles files;

    /**
     * @param folder where the page keeps files beside the scenario
     */
    public Containers(Path folder, Protocols protocols) {
        this.folder = folder;
        this.protocols = protocols;
    }

    /**
     * Finds deployment problems.
     *
     * <pre>{@code
     * {"errors": [],
     *  "workloads": ["web", "db"],
     *  "found": [{"rule": "latest-tag", "level": "advice", "file": "compose.yaml", "line": 3, "column": 5,
     *             "workload": "web", "sentence": "the image 'nginx' has no tag ...", "instead": "image: nginx:VERSION"}],
     *  "warnings": ["This ignores the Prometheus 'main', which may run pods."],
     *  "text": "what the command prints", "html": "the same for the page"}
     * }</pre>
     *
     * The level is {@code error}, {@code warning} or {@code advice}.
     */
    public String lint(String given, String options) {
        return answer(given, options, (imported, choices) -> {
            LintedFiles linted = LintedFiles.of(
                    imported,
                    files.read(),
                    ImportOptions.DEFAULT,
                    choices.machines().orElse(List.of()));
            Map<String, Object> answer = JsonTree.of(LintJson.of(linted));
            answer.put("text", LintText.of(linted, TextStyle.PLAIN.width()));
            answer.put("html", new BlockHtml().of(LintText.blocks(linted)).render());
            return answer;
        });
    }

    /**
     * Places containers on empty machines, under each orchestrator and policy.
     *
     * <pre>{@code
     * {"errors": [],
     *  "workloads": ["web", "db"],
     *  "notes": ["The files do not state what db needs, so it counts as 0."],
     *  "warnings": [],
     *  "placements": [{"policy": "swarm", "placed": 2, "pending": 1, "machines": 3, "used": 2, "cpu": 0.5, "memory": 0.25,
     *                  "containers": [{"workload": "web", "replica": 1, "machine": "m1"},
     *                                 {"workload": "web", "replica": 2, "machine": null}], ...}],
     *  "html": "what the command prints, for the page and without the notes"}
     * }</pre>
     *
     * {@code drydock schema place} describes all keys of a placement; those of {@code --explain} and {@code --blast} are
     * missing. Shares are between 0 and 1. A container without a machine is pending.
     */
    public String place(String given, String options) {
        return answer(given, options, (imported, choices) -> {
            PlaceChoices asked = choices.forPlacing();
            PlaceInput input = PlaceInput.read(files.read(), asked, protocols).getFirst();
            Placements placements = Placements.of(input, asked, protocols);
            Map<String, Object> answer = JsonTree.of(placements.json());
            answer.put(
                    "notes",
                    placements.notes().stream().map(OptionPhrase::onPage).toList());
            answer.put("html", new BlockHtml().of(placements.blocks(List.of())).render());
            return answer;
        });
    }

    /**
     * Writes the scenario of an update. The page runs it like any other; the files are beside it already. Then {@link
     * #course} describes the result.
     *
     * <pre>{@code
     * {"errors": [], "workloads": ["web", "db"], "update": "web", "scenario": "scenario: \"Update of web\"\n..."}
     * }</pre>
     */
    public String rollout(String given, String options) {
        return answer(given, options, (imported, choices) -> {
            String workload = choices.text("update").orElseGet(() -> updatable(imported));
            RolloutScenario deployed = new RolloutScenario(
                    folder.resolve("rollout.yaml"),
                    new UpdatedFiles(files.read(), workload, false, ImportOptions.DEFAULT).read(),
                    files.read(),
                    ImportOptions.DEFAULT,
                    RolloutScenario.accepting(imported.origin()),
                    choices.machineText().orElse(""),
                    List.of(),
                    TRIALS,
                    1,
                    DURATION);
            ScenarioText scenario = deployed.update(workload, List.of());
            new ScenarioLoader(protocols).load(scenario, List.of());
            return JsonMap.of("update", workload, "scenario", scenario.text());
        });
    }

    private static String updatable(Imported imported) {
        return imported.workloads().stream()
                .filter(each -> each.replicas() > 0 || each.kind() == WorkloadSpec.Kind.GLOBAL)
                .findFirst()
                .map(WorkloadSpec::name)
                .orElseThrow(() -> new InputException(
                        imported.explaining("the files must contain a workload with replicas to update")));
    }

    /** Returns what the command prints about the finished run of an update. */
    public static String course(ScenarioRun run, RunRecord record, String workload) {
        return new UpdateForecast(run, record, List.of(workload)).text(TextStyle.PLAIN, false);
    }

    /** Reads the files and the choices, and turns all errors into an answer. */
    private String answer(String given, String options, BiFunction<Imported, Choices, Map<String, Object>> work) {
        List<Map<String, Object>> errors;
        try {
            if (given.length() > LARGEST) {
                throw new InputException(String.format(
                        Locale.ROOT,
                        "all files together must be smaller than 1 MB here, not %.1f MB; the command line has no such"
                                + " limit: drydock lint FILE ...",
                        given.length() / 1e6));
            }
            files = new GivenFiles(folder, JsonObject.of(given).all(), files);
            Choices choices = new Choices(JsonObject.of(options));
            Imported imported = Manifests.read(files.read(), ImportOptions.DEFAULT);
            errors = imported.errors().stream()
                    .map(each -> error(each.file(), each.line(), each.column(), each.path(), each.text()))
                    .toList();
            if (errors.isEmpty()) {
                Map<String, Object> answer = JsonMap.of("errors", errors);
                answer.put(
                        "workloads",
                        imported.workloads().stream().map(WorkloadSpec::name).toList());
                answer.putAll(work.apply(imported, choices));
                return named(answer);
            }
        } catch (Mistakes e) {
            errors = e.all().stream()
                    .map(each -> error(each.source(), each.line(), each.column(), each.path(), each.message()))
                    .toList();
        } catch (InputException e) {
            errors = List.of(error("", 0, 0, "", e.getMessage()));
        }
        return named(JsonMap.of("errors", errors));
    }

    /** Returns JSON in which files have the names that people know, without the folder. */
    private String named(Map<String, Object> answer) {
        String json = JsonText.inScript(answer);
        String prefix = folder + "/";
        StringBuilder named = new StringBuilder(json.length());
        int done = 0;
        // Not a regular expression: in a browser, looking behind starts at the beginning of the text each time.
        for (int at = json.indexOf(prefix); at >= 0; at = json.indexOf(prefix, at + 1)) {
            if (isStart(json, at)) {
                named.append(json, done, at);
                done = at + prefix.length();
            }
        }
        return named.append(json, done, json.length()).toString();
    }

    /** Returns true if no longer name, such as that of an image, has this part. The n of a line break is no part of one. */
    private static boolean isStart(String json, int at) {
        char before = json.charAt(at - 1);
        return (!Character.isLetterOrDigit(before) && "_.:-".indexOf(before) < 0) || json.startsWith("\\n", at - 2);
    }

    private static Map<String, Object> error(String file, int line, int column, String key, String message) {
        return JsonMap.of(
                "file", file, "line", line, "column", column, "key", key, "message", OptionPhrase.onPage(message));
    }
}
