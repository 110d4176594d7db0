package dev.drydock.scenario.combined;

import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.util.List;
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
        search(relation).run(1, PAIRS_OF_EACH);
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("relations")
    void twoRunsAgreeInManyMoreScenarios(String relation) throws IOException {
        search(relation)
                .runFresh(Math.ceilDiv(
                        FixedSeeds.ofLongSearch(5_000), matching(ALL).size()));
    }

    private static Search search(String relation) throws IOException {
        return new Search(grammar(), relation, (text, seed) -> new Relation(text).violation(seed));
    }
}
