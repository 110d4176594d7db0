package dev.drydock.scenario.combined;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No formula gives the result of a generated scenario, but two runs must often agree. {@code relations.grammar} has
 * those relations; {@code -Ddrydock.relations=REGEX} selects some by name.
 */
class RelationTest {
    private static final String ALL = "(silence|union|slow|spelling|shift|forgetting|bystander)-.*";
    private static final int PAIRS_OF_EACH = 25;

    static List<String> relations() throws IOException {
        return matching(System.getProperty("drydock.relations", ALL));
    }

    private static List<String> matching(String pattern) throws IOException {
        return grammar().rules().stream().filter(rule -> rule.matches(pattern)).toList();
    }

    private static Grammar grammar() throws IOException {
        return Grammar.of("scenarios.grammar", "relations.grammar");
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("relations")
    void twoRunsAgree(String relation) throws IOException {
        check(relation, 1, PAIRS_OF_EACH);
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("relations")
    void twoRunsAgreeInManyMoreScenarios(String relation) throws IOException {
        long first = 1_000L * (1 + Math.floorMod(FixedSeeds.root(), Integer.MAX_VALUE));
        check(
                relation,
                first,
                Math.ceilDiv(FixedSeeds.ofLongSearch(5_000), matching(ALL).size()));
    }

    /** Checks this many scenarios, not counting those that are refused. */
    private static void check(String relation, long firstSeed, int count) throws IOException {
        Grammar grammar = grammar();
        List<String> refusals = new ArrayList<>();
        for (long seed = firstSeed; seed < firstSeed + count + refusals.size(); seed++) {
            try {
                if (failure(grammar.draw(relation, seed), seed).isPresent()) {
                    Grammar.Drawn shortest = shortened(grammar, relation, seed);
                    throw new AssertionError(relation + ": "
                            + failure(shortest, seed).orElseThrow() + "\nseed: " + seed + "\n" + shortest.text());
                }
            } catch (Combination.Refused refused) {
                refusals.add(refused.getMessage());
                assertThat(refusals.size())
                        .as("refusals of %s, such as %s", relation, refusals.getLast())
                        .isLessThan(count + 20);
            }
        }
    }

    private static Optional<String> failure(Grammar.Drawn drawn, long seed) throws Combination.Refused {
        try {
            return new Relation(drawn.text()).violation(seed);
        } catch (AssertionError | RuntimeException broken) {
            return Optional.of(broken.toString());
        }
    }

    /** Leaves out each optional part without which a scenario still fails. */
    private static Grammar.Drawn shortened(Grammar grammar, String relation, long seed) {
        Set<Integer> without = new TreeSet<>();
        for (int part = grammar.draw(relation, seed).optionalParts() - 1; part >= 0; part--) {
            without.add(part);
            try {
                if (failure(grammar.draw(relation, seed, without), seed).isEmpty()) {
                    without.remove(part);
                }
            } catch (Combination.Refused refused) {
                without.remove(part);
            }
        }
        return grammar.draw(relation, seed, without);
    }
}
