package dev.drydock.cli;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.given.Library;
import dev.drydock.cli.given.ScenarioSearch;
import dev.drydock.cli.given.Symptoms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Ready-made scenarios are found by what goes wrong. */
class SymptomsTest {
    private static String everything;
    private static ScenarioSearch search;

    @BeforeAll
    static void readTheLibrary() {
        everything = drydock("list").out();
        search = new ScenarioSearch(Symptoms.ofLibrary(), Library.entries());
    }

    static List<JsonNode> searches() throws IOException {
        return JsonMapper.shared()
                .readTree(Files.readString(Path.of("src/test/resources/searches.json")))
                .valueStream()
                .toList();
    }

    private static String names(Stream<Library.Entry> entries) {
        return entries.map(Library.Entry::shortName).collect(Collectors.joining(" "));
    }

    /** The lab page's search.test.mjs has the same cases. */
    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("searches")
    void wordsFindTheirScenarios(JsonNode given) {
        ScenarioSearch.Found found = search.find(given.path("query").asString());

        assertThat(names(found.groups().stream().flatMap(group -> group.entries().stream())))
                .isEqualTo(given.path("finds").asString());
        assertThat(found.weak()).isEqualTo(given.has("weak"));
        if (given.has("mentions")) {
            assertThat(names(found.mentions().stream()))
                    .isEqualTo(given.path("mentions").asString());
        }
    }

    @Test
    @Tag("simulation")
    void aSymptomFindsAllItsScenariosAndTheyExist() {
        assertThat(Symptoms.ofLibrary().symptoms()).isNotEmpty().allSatisfy(symptom -> {
            ScenarioSearch.Group first = search.find(symptom.title()).groups().getFirst();

            assertThat(first.symptom()).isEqualTo(symptom.title());
            assertThat(first.entries()).extracting(Library.Entry::shortName).isEqualTo(symptom.scenarios());
        });
        assertThat(Library.entries()).extracting(Library.Entry::shortName).doesNotHaveDuplicates();
    }

    @Test
    void theListBeginsWithTheSymptomsAndStillHasEveryPath() {
        assertThat(everything)
                .startsWith("Symptoms")
                .contains("New pods get no traffic\n    new-pods-idle, scaling-out-does-nothing\n")
                .contains(Library.entries().stream().map(Library.Entry::name).toList());
        assertThat(drydock("list", "Scenarios").out().lines().skip(1))
                .hasSameSizeAs(Library.entries())
                .allMatch(line -> line.matches(" {2}[a-z]+/\\S+ +\\S.*"));
    }

    @Test
    void wordsAreSearchedForWithOrWithoutQuotes() {
        String found = drydock("list", "503s", "after", "a", "deploy").out();

        assertThat(found)
                .startsWith("502s or 503s after a deploy\n  prestop-too-short ")
                .contains("drydock run prestop-too-short")
                .doesNotContain("https:")
                .isEqualTo(drydock("list", "503s after a deploy").out())
                .isEqualTo(drydock("list", "scenarios", "503s after a deploy").out());
        assertThat(drydock("list", "preStop", "--sources").out()).contains("https://github.com/kubernetes-sigs/");
    }

    @Test
    void aWeakMatchIsCalledWeak() {
        assertThat(drydock("list", "printer", "queue").out()).startsWith("No scenario matches closely.");
    }

    @Test
    void aSearchWithoutAResultAndAMisspeltKindAreErrors() {
        Done nothing = drydock("list", "printer", "jams");
        Done misspelt = drydock("list", "polices");

        assertThat(List.of(nothing.status(), misspelt.status())).containsOnly(2);
        assertThat(nothing.err()).contains("'printer jams'", "drydock list symptoms");
        assertThat(misspelt.err()).contains("drydock list policies");
    }
}
