package dev.drydock.scenario.combined;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.testing.FixedSeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks the scenarios that a rule of a grammar gives, and fails with the first wrong one, shortened. */
public record Search(Grammar grammar, String rule, Check check) {

    public interface Check {
        /** Returns what is wrong with the result of a scenario. */
        Optional<String> violation(String text, long seed) throws Refused;
    }

    /** Checks this many scenarios that are accepted. */
    public void run(long firstSeed, int count) {
        List<String> refusals = new ArrayList<>();
        for (long seed = firstSeed; seed < firstSeed + count + refusals.size(); seed++) {
            try {
                if (failure(grammar.draw(rule, seed), seed).isPresent()) {
                    Grammar.Drawn shortest = shortened(seed);
                    throw new AssertionError(rule + ": "
                            + failure(shortest, seed).orElseThrow() + "\nseed: " + seed + "\n" + shortest.text());
                }
            } catch (Refused refused) {
                refusals.add(refused.getMessage());
                assertThat(refusals.size())
                        .as("refusals of %s, such as %s", rule, refusals.getLast())
                        .isLessThan(count + 20);
            }
        }
    }

    /** Like {@link #run}, with other scenarios for each root seed. */
    public void runFresh(int count) {
        run(1_000L * (1 + Math.floorMod(FixedSeeds.root(), Integer.MAX_VALUE)), count);
    }

    private Optional<String> failure(Grammar.Drawn drawn, long seed) throws Refused {
        try {
            return check.violation(drawn.text(), seed);
        } catch (AssertionError | RuntimeException broken) {
            return Optional.of(broken.toString());
        }
    }

    /** Leaves out each optional part without which the scenario still fails. */
    private Grammar.Drawn shortened(long seed) {
        Set<Integer> without = new TreeSet<>();
        for (int part = grammar.draw(rule, seed).optionalParts() - 1; part >= 0; part--) {
            without.add(part);
            try {
                if (failure(grammar.draw(rule, seed, without), seed).isEmpty()) {
                    without.remove(part);
                }
            } catch (Refused refused) {
                without.remove(part);
            }
        }
        return grammar.draw(rule, seed, without);
    }
}
