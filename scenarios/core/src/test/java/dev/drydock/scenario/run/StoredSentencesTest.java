package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.DiskLoss;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Places;
import dev.drydock.report.wording.Setup;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Moment;
import dev.drydock.verdict.Recovery;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Selection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** What a run comes to follows from its values: no code reads the sentences that it stores. */
class StoredSentencesTest {
    private static final Protocols PROTOCOLS = Protocols.with(List.of(Path.of("src/test/resources/workload-guests")));

    /** The keys whose texts are names or values although they have spaces. Every other such text counts as a sentence. */
    private static final Set<String> NAMES =
            Set.of("name", "kind", "symptom", "term", "key", "command", "settings", "numbers");

    /** In a page: the time of an event before a failure, the states of a lane, and whether a band is the operator's. */
    private static final Pattern MARKED = Pattern.compile(">\\d+\\.\\d{3}.s<|\"states\":\"\\d+|,\\d+,(true|false)]");

    @TempDir
    Path folder;

    /** Each sentence by its replacement. Equal ones stay equal, because an expectation is known by its text. */
    private final Map<String, String> originals = new TreeMap<>();

    private static ScenarioText scenario(String name) {
        return ScenarioText.read(Path.of("src/test/resources/facts", name + ".yaml"));
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "wiped, DISK_LOSS",
        "lied, DISK_LOSS",
        "outage, CAUSE",
        "servers, CAUSE",
        "overload, BOTTLENECK",
        "queue, CAUSE",
        "listed, CAUSE",
        "update, FAILURE",
        "workloads, FAILURE"
    })
    void nonsenseInTheirPlaceChangesNoVerdictCauseOrMoment(String name, Finding.Kind shown) throws IOException {
        RunRecord run = ScenarioRun.of(scenario(name), List.of(), PROTOCOLS).run();
        RunFolder stored = RunFolder.create(folder);
        stored.write(run);
        Path file = stored.file(RunFolder.RUN);

        Files.writeString(
                file, garbled(new JsonMapper().readTree(Files.readString(file))).toString());

        RunRecord nonsense = stored.read();
        assertThat(nonsense.variants().getFirst().verdicts()).allMatch(each -> originals.containsKey(each.detail()));
        assertThat(chosen(Answer.selection(run))).extracting(Finding::kind).contains(shown);
        assertThat(conclusions(nonsense)).containsExactlyElementsOf(conclusions(run));
    }

    @Test
    void twoSpellingsOfABoundGetTheSameAnswer() {
        RunRecord plain =
                ScenarioRun.of(scenario("outage"), "expect=[outage < 1500ms]").run();
        RunRecord mixed =
                ScenarioRun.of(scenario("outage"), "expect=[outage<1s500ms]").run();

        assertThat(Failure.of(mixed)).hasSize(1);
        assertThat(Answer.selection(mixed).cause()).isPresent();
        assertThat(Answer.of(mixed)).isEqualTo(Answer.of(plain));
    }

    private JsonNode garbled(JsonNode tree) {
        if (tree instanceof ObjectNode object) {
            List.copyOf(object.propertyNames()).stream()
                    .filter(key -> !NAMES.contains(key))
                    .forEach(key -> object.set(key, garbled(object.get(key))));
        } else if (tree instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, garbled(array.get(i)));
            }
        } else if (tree.isString() && tree.asString().contains(" ")) {
            String word = "blah" + Integer.toHexString(tree.asString().hashCode());
            originals.put(word, tree.asString());
            return StringNode.valueOf(word);
        }
        return tree;
    }

    private static List<Finding> chosen(Selection selection) {
        return Stream.of(selection.results(), selection.cause().stream().toList(), selection.caveats())
                .flatMap(List::stream)
                .toList();
    }

    private List<List<?>> conclusions(RunRecord run) {
        List<List<?>> all = new ArrayList<>();
        Selection selection = Answer.selection(run);
        all.add(List.of(RunVerdict.status(run), Recovery.appliesTo(run)));
        chosen(selection).forEach(finding -> all.add(values("chosen", finding)));
        selection.rest().forEach(finding -> all.add(values("rest", finding)));
        Failure.of(run)
                .forEach(failure -> all.add(List.of(original(failure.what()), failure.failed(), failure.moment())));
        all.add(MeasureOrder.headlines(run).stream().map(Measure::name).toList());
        all.add(List.of(Setup.of(run).subject(), Setup.of(run).network(), Places.of(run), PlayerCommand.of(run)));
        all.add(MARKED.matcher(HtmlReport.render(run))
                .results()
                .map(MatchResult::group)
                .toList());
        for (VariantRecord variant : run.variants()) {
            variant.verdicts()
                    .forEach(each -> all.add(List.of(
                            each.name(), each.failedAsExpected(), each.caveat().isPresent())));
            for (TrialRecord trial : variant.trials()) {
                all.add(List.of(DiskLoss.first(trial), Recovery.faults(trial).size()));
                trial.verdicts().forEach(each -> all.add(List.of(each.name(), Moment.of(trial, each))));
            }
        }
        return all;
    }

    private List<?> values(String place, Finding finding) {
        return List.of(
                place,
                finding.kind(),
                original(finding.subject()),
                finding.key(),
                finding.weight(),
                finding.variants().stream().map(VariantRecord::settings).toList());
    }

    private String original(String text) {
        return originals.getOrDefault(text, text);
    }
}
