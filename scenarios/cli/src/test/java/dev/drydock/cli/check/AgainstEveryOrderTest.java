package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.FailedCas;
import dev.drydock.check.Model;
import dev.drydock.check.model.Spec;
import dev.drydock.check.model.Specs;
import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Compares {@code drydock check} with brute force, for every model, file format and option. */
class AgainstEveryOrderTest {
    /** Further histories of a model skip the command line, the file and the explanation, which take most of the time. */
    private static final int WHOLE_COMMANDS = 70;

    @TempDir
    Path folder;

    private final CommandLine check = new CommandLine(new CheckCommand());

    static Stream<String> models() {
        return Stream.concat(
                Stream.of(Model.values()).map(Model::toString),
                Specs.builtIn().stream().map(Spec::name));
    }

    @ParameterizedTest
    @MethodSource("models")
    @Tag("simulation")
    void agreesWithBruteForce(String model) throws Exception {
        compare(model, FixedSeeds.ofCostlySearch(1_600));
    }

    @ParameterizedTest
    @MethodSource("models")
    @Tag("long")
    void agreesOnManyHistories(String model) throws Exception {
        compare(model, FixedSeeds.ofLongSearch(23_000, 400));
    }

    /** {@code AgainstEveryExecutionTest} covers {@code --consistency}, and a folder only selects a file. */
    @Test
    void aNewOptionOrFormatMustJoinTheComparison() throws IOException {
        assertThat(check.getCommandSpec().options().stream().map(OptionSpec::longestName))
                .filteredOn(name -> !name.matches("--(consistency|plugin|timeout|junit)"))
                .containsOnly("--model", "--initial", "--failed-cas", "--ignore-missing-keys", "--json", "--html");
        assertThat(Files.readAllLines(Path.of("../../docs/histories.md")).stream()
                        .dropWhile(line -> !line.equals("| input | form |"))
                        .skip(2)
                        .takeWhile(line -> !line.isEmpty()))
                .as("the formats of the manual, which DrawnFormat must write")
                .hasSize(5);
    }

    @Test
    void theOptionsApplyToAMissingKeyWithoutAStatus() {
        Checking checking = new Checking(folder);
        String put = "{:process 0 :f :put :value 1 :start 2 :end 3}\n";
        String early = "{:process 0 :f :get :start 0 :end 1 :error :key-does-not-exist}\n";
        String late = "{:process 0 :f :get :start 3 :end 4 :error :key-does-not-exist}\n";
        String queue = (put + late).replace("put", "enqueue").replace("get", "dequeue");

        assertThat(checking.of(early + put, "--initial", 0).status()).isZero();
        assertThat(checking.of(put + late, "--initial", 0).status()).isOne();
        assertThat(checking.of(put + late, "--ignore-missing-keys").status()).isZero();
        assertThat(checking.of(queue, "--model", "queue").status()).isOne();
        assertThat(checking.of(queue, "--model", "queue", "--ignore-missing-keys")
                        .status())
                .isZero();
    }

    private void compare(String model, int histories) throws Exception {
        assertThat(DrawnHistory.FUNCTIONS).containsKey(model);
        Object[] syntaxes = Class.forName("dev.drydock.record.edn.Syntax").getEnumConstants();
        DrawnFormat[] formats = DrawnFormat.values();
        long seed = FixedSeeds.root();
        SplittableRandom random = new SplittableRandom(seed + model.hashCode());
        List<String> disagreements = new ArrayList<>();
        int violations = 0;
        for (int i = 0; i < histories; i++) {
            DrawnHistory history = new DrawnHistory(model, random);
            String text =
                    formats[i % formats.length].write(history, syntaxes[random.nextInt(syntaxes.length)].toString());
            int expected = history.status();
            List<String> arguments = arguments(folder.resolve("history"), history);
            int status = i < WHOLE_COMMANDS ? run(text, arguments) : decide(text, history);
            if (status != expected) {
                disagreements.add(
                        "status must be " + expected + ", not " + status + ", for " + arguments + "\n" + text);
            }
            violations += expected == 1 ? 1 : 0;
        }
        assertThat(disagreements.stream().limit(1))
                .as("%d disagreements with seed %d", disagreements.size(), seed)
                .isEmpty();
        assertThat(violations).as("both verdicts occur").isBetween(histories / 20, histories * 19 / 20);
    }

    private int run(String text, List<String> arguments) throws IOException {
        Files.writeString(Path.of(arguments.getFirst()), text);
        StringWriter err = new StringWriter();
        int status = check.setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err))
                .execute(arguments.toArray(String[]::new));
        assertThat(err.toString()).as("%s on %s", arguments, text).isEmpty();
        return status;
    }

    private static int decide(String text, DrawnHistory history) throws Exception {
        FailedCas failedCas =
                history.failedCas == null ? null : FailedCas.valueOf(history.failedCas.toUpperCase(Locale.ROOT));
        ModelChoice asked = ModelChoice.of(history.model, List.of(), failedCas, history.initial);
        HistoryContent content = (history.ignoresMissingKeys ? asked.ignoringMissingKeys() : asked)
                .read("history", new StringReader(text));
        return CheckCommand.exitStatus(
                Decision.of(new HistoryFile("history", content, List.of()), Deadline.in(Duration.ofHours(1)))
                        .verdict());
    }

    private List<String> arguments(Path file, DrawnHistory history) {
        List<String> arguments = new ArrayList<>(List.of(file.toString()));
        if (!history.model.equals("cas-register") || history.oneIn(2)) {
            arguments.add("--model=" + history.model);
        }
        if (history.initial != null) {
            arguments.add("--initial=" + history.initial);
        }
        if (history.failedCas != null) {
            arguments.add("--failed-cas=" + history.failedCas);
        }
        if (history.ignoresMissingKeys) {
            arguments.add("--ignore-missing-keys");
        }
        if (history.oneIn(50)) {
            arguments.addAll(List.of("--json", "--html=" + folder.resolve("why.html")));
        }
        return arguments;
    }
}
