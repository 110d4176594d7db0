package dev.drydock.scenario.combined;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates scenarios that combine features and take extreme values, and checks what {@link Combination} says of each. */
class CombinationTest {
    private static final int MOST_SHOWN = 5;

    private static final int MOST_FURTHER_DRAWS = 2_000;

    /** Writing and printing the results takes longer than the trials. */
    private static final int PRINTED_ONE_IN = 5;

    private static final int REPORTED_ONE_IN = 50;

    @TempDir
    private Path folder;

    @Test
    @Tag("simulation")
    void featuresWorkTogether() throws IOException {
        check(1, 100);
    }

    @Test
    @Tag("long")
    void featuresWorkTogetherInManyMoreScenarios() throws IOException {
        check(FixedSeeds.root() << Integer.SIZE, FixedSeeds.ofLongSearch(5_000));
    }

    /** Checks this many scenarios, and then those with a rule that no accepted scenario has used yet. */
    private void check(long firstSeed, int count) throws IOException {
        Grammar grammar = Grammar.of("scenarios.grammar");
        List<String> failures = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        Set<String> occurred = new TreeSet<>();
        for (long seed = firstSeed;
                seed < firstSeed + count + MOST_FURTHER_DRAWS && failures.size() < MOST_SHOWN;
                seed++) {
            Grammar.Drawn drawn = grammar.draw("scenario", seed);
            if (seed >= firstSeed + count && occurred.containsAll(drawn.rules())) {
                continue;
            }
            Combination combination = new Combination(drawn.text());
            try {
                combination.check();
                if (seed % REPORTED_ONE_IN == 0) {
                    combination.checkPrinted(folder, "--json");
                } else if (seed % PRINTED_ONE_IN == 0) {
                    combination.checkPrinted(folder, "--no-report");
                }
                occurred.addAll(drawn.rules());
            } catch (Refused refused) {
                refusals.add(refused.getMessage());
            } catch (AssertionError | RuntimeException failure) {
                failures.add("\nScenario " + seed + ": " + failure + "\n" + combination.text());
            }
        }

        assertThat(failures).withFailMessage(() -> String.join("", failures)).isEmpty();
        assertThat(refusals).as("refused scenarios").hasSizeLessThan(count / 3);
        assertThat(occurred)
                .as("rules of accepted scenarios")
                .containsAll(grammar.rules())
                .containsAll(Combination.PROTOCOLS.names());
    }
}
