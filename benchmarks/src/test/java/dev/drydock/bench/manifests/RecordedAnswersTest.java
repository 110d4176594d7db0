package dev.drydock.bench.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.bench.manifests.Comparison.Agreement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the commands with the real answers that {@code benchmarks/figures kubernetes} recorded. */
class RecordedAnswersTest {
    @TempDir
    Path folder;

    @Test
    @Tag("simulation")
    void theCommandsAnswerAsKubernetesDid() throws IOException {
        Recording recording = new Recording(Path.of("src/test/resources/kubernetes-answers.txt"));
        List<Comparison> all = new ArrayList<>();
        for (Case each : Case.series(0)) {
            List<Result> real = recording
                    .of(each)
                    .orElseThrow(() -> new AssertionError(
                            each.name() + " has changed; record its real answer with: benchmarks/figures kubernetes"));
            all.add(Comparison.of(each, real, folder));
        }

        int fivePercent = all.size() / 20;
        assertThat(all).hasSize(130);
        assertThat(those(all, each -> each.agreement() == Agreement.DIFFERS)).isEmpty();
        assertThat(those(all, each -> each.agreement() != Agreement.AGREES)).hasSizeLessThanOrEqualTo(fivePercent);
        assertThat(all)
                .filteredOn(each -> !each.hasSamePods())
                .as("counts of pods may differ only where pods race for too little room")
                .allMatch(each -> each.asked().question() == Question.CLUSTER && !each.reallyPasses())
                .hasSizeLessThanOrEqualTo(fivePercent);
    }

    @ParameterizedTest
    @CsvSource({
        "fails web=1, fails web=1, AGREES, true",
        "fails web=1, fails web=2, AGREES, false",
        "passes;fails, fails;passes, AGREES, true",
        "passes, passes;fails, LUCK, true",
        "passes;fails, passes, DIFFERS, true",
        "fails, passes, DIFFERS, false",
        "undecided, undecided, UNDECIDED, true",
        "fails, fails;undecided, UNDECIDED, true"
    })
    void onlyTheSameVerdictsAgree(String real, String model, Agreement agreement, boolean hasSamePods) {
        Comparison comparison = new Comparison(Clusters.draw("any"), results(real), results(model));

        assertThat(comparison.agreement()).isEqualTo(agreement);
        assertThat(comparison.hasSamePods()).isEqualTo(hasSamePods);
    }

    @Test
    void anAnswerIsKeptOnlyForTheSameInput() throws IOException {
        Path file = folder.resolve("answers.txt");
        Case asked = Clusters.draw("any");
        List<Result> real = results("fails web=1;passes db=1 web=2");
        new Recording(file).add(asked, real);

        Recording resumed = new Recording(file);

        assertThat(resumed.of(asked)).contains(real);
        assertThat(resumed.of(new Case("any", asked.question(), List.of("other"), asked.options())))
                .isEmpty();
        assertThat(resumed.of(new Case("any", asked.question(), asked.files(), List.of())))
                .isEmpty();
    }

    private static List<Result> results(String text) {
        return Stream.of(text.split(";", -1)).map(Result::parse).toList();
    }

    private static List<Comparison> those(List<Comparison> all, Predicate<Comparison> condition) {
        return all.stream().filter(condition).toList();
    }
}
