package dev.drydock.scenario.combined;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.protocol.InputException;
import dev.drydock.record.Checks;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * One generated scenario. It must be refused as invalid input, or else end without an internal error and without a broken law; and
 * settings that only concern presentation must change no measure.
 *
 * @param template its text, with FIRST and SECOND for the names of services and INTERVAL for {@code measure.interval}
 */
record Combination(String template) {
    static final Protocols PROTOCOLS = Protocols.builtIn();

    /** These are no laws: with enough faults, clients and operators get nothing done. */
    private static final Set<String> MAY_BREAK = Set.of("progress", "complete");

    /** A trial asks every 4,096 events whether to go on. It stops by itself before this if its clock stands still. */
    private static final int MOST_ROUNDS = 5_000;

    private static final int TRIALS = 2;
    private static final Presentation USUAL = new Presentation("shop", "stock", "500ms", 1);

    /** The names are in the other alphabetical order, and as long, because they are part of messages. */
    private static final Presentation OTHER = new Presentation("yard", "depot", "1300ms", 2);

    private record Presentation(String first, String second, String interval, int jobs) {
        String in(String template) {
            return template.replace("FIRST", first).replace("SECOND", second).replace("INTERVAL", interval);
        }
    }

    String text() {
        return USUAL.in(template);
    }

    /** Runs trials, and checks their laws. */
    List<TrialRecord> lawfulTrials(int trials) throws Refused {
        return run(USUAL, trials);
    }

    void check() throws Refused {
        Map<String, Double> before = measures(lawfulTrials(TRIALS), USUAL);
        Map<String, Double> after = measures(run(OTHER, TRIALS), OTHER);
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        assertThat(names.stream()
                        .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                        .map(name -> name + ": " + before.get(name) + ", then " + after.get(name)))
                .as("measures that change with " + OTHER)
                .isEmpty();
        assertThat(before)
                .as("measures")
                .allSatisfy((name, value) -> assertThat(value).as(name).isFinite());
    }

    /** Checks that the command line can store and print the results. */
    void checkPrinted(Path folder, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("combined.yaml"), text());
        Done done =
                Done.drydock(Stream.concat(Stream.of("run", file, "--out", folder.resolve("run")), Stream.of(options))
                        .toArray());
        assertThat(done.status()).as(done.err()).isIn(0, 1);
        assertThat(done.out()).doesNotContain("NaN", "Infinity");
    }

    private List<TrialRecord> run(Presentation presentation, int trials) throws Refused {
        try {
            List<Variant> variants = new ScenarioLoader(PROTOCOLS)
                    .load(new ScenarioText("combined.yaml", presentation.in(template)), List.of())
                    .variants();
            // A variant's record keeps only its first trials.
            Map<Integer, TrialRecord> all = new ConcurrentSkipListMap<>();
            Runner runner = new Runner(
                    variants,
                    PROTOCOLS,
                    trials,
                    (spec, seed, number) -> {
                        TrialOutcome outcome = limited(spec, seed, number);
                        // The search for a warm-up runs more.
                        if (number <= trials) {
                            all.put(number, outcome.record());
                        }
                        return outcome;
                    },
                    RunProgress.SILENT);
            runner.run(presentation.jobs());
            VariantRecord first = runner.records().getFirst();
            assertThat(all.size()).isEqualTo(trials);
            assertThat(first.verdicts())
                    .as("broken invariants")
                    .filteredOn(verdict -> verdict.status() == Verdict.Status.BROKEN && !mayBreak(verdict.name()))
                    .isEmpty();
            first.trials().forEach(RequestSums::check);
            return first.trials().size() == trials ? first.trials() : List.copyOf(all.values());
        } catch (InputException wrong) {
            String message = wrong instanceof Mistakes mistakes ? mistakes.text() : wrong.getMessage();
            assertThat(presentation).as("refused only then: " + message).isEqualTo(USUAL);
            throw new Refused(message, wrong);
        }
    }

    private static TrialOutcome limited(TrialSpec spec, long seed, int number) {
        int[] rounds = {0};
        return Trials.run(spec, seed, number, null, () -> {
            if (++rounds[0] > MOST_ROUNDS) {
                throw new IllegalStateException("the trial does not end");
            }
            return false;
        });
    }

    /** Returns the measures of all trials, under names that do not depend on those of the services. */
    private static Map<String, Double> measures(List<TrialRecord> trials, Presentation presentation) {
        Map<String, Double> measures = new TreeMap<>();
        for (TrialRecord trial : trials) {
            trial.measures()
                    .forEach((name, value) -> measures.put(
                            name.replace(presentation.first(), "FIRST").replace(presentation.second(), "SECOND")
                                    + " in trial " + trial.number(),
                            value));
        }
        return measures;
    }

    /** No protocol is safe with disks or brokers that forget, but every request must still be accounted for. */
    private boolean mayBreak(String check) {
        boolean forgets =
                Stream.of("wipe", "lyingDisk", "durable: false", "autoAck").anyMatch(text()::contains);
        return MAY_BREAK.contains(check)
                || (forgets && !check.equals(Checks.ACCOUNTED) && !check.equals(Checks.CAPACITY));
    }
}
