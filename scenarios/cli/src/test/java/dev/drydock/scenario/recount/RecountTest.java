package dev.drydock.scenario.recount;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.combined.Grammar;
import dev.drydock.scenario.combined.Refused;
import dev.drydock.scenario.combined.Search;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.testing.FixedSeeds;
import dev.drydock.trial.TrialSpec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares every built-in measure with a second count, in generated scenarios. {@code -Ddrydock.recounts=REGEX} selects classes. */
class RecountTest {

    private static final Protocols PROTOCOLS = Protocols.builtIn();

    /** The measures that were above 0 in some trial. */
    private final Set<String> exercised = new TreeSet<>();

    static Stream<Recount> all() {
        return Stream.of(
                new BacklogRecount(),
                new BalancerRecount(),
                new ConnectionRecount(),
                new CostRecount(),
                new DeploymentRecount(),
                new DiscoveryRecount(),
                new LeadersRecount(),
                new OperationRecount(),
                new OvertakingRecount(),
                new QueueRecount(),
                new ReplicationRecount(),
                new RequestRecount(),
                new ShardsRecount(),
                new StaleReadsRecount(),
                new UtilisationRecount(),
                new WorkloadsRecount());
    }

    static Stream<Named<Recount>> selected() {
        return all().map(each -> Named.of(each.getClass().getSimpleName(), each))
                .filter(each -> each.getName().matches(System.getProperty("drydock.recounts", ".*")));
    }

    @Test
    void everyMeasureHasASecondCount() {
        assertThat(Measures.all())
                .extracting(Measure::name)
                .filteredOn(name -> all().noneMatch(recount -> counts(recount).test(name)))
                .isEmpty();
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("selected")
    void bothCountsAgree(Recount recount) throws IOException {
        search(recount).run(1, recount.scenarios());

        Stream<String> declared = Measures.all().stream().map(Measure::name).filter(counts(recount));
        assertThat(Stream.concat(declared, recount.measures().stream()))
                .as("measures that were never above 0")
                .filteredOn(pattern -> exercised.stream().noneMatch(name -> name.matches(pattern)))
                .isEmpty();
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("selected")
    void bothCountsAgreeInManyMoreScenarios(Recount recount) throws IOException {
        search(recount).runFresh(FixedSeeds.ofLongSearch(20 * recount.scenarios()));
    }

    private static Predicate<String> counts(Recount recount) {
        return Pattern.compile(String.join("|", recount.measures())).asMatchPredicate();
    }

    private Search search(Recount recount) throws IOException {
        String own = "/" + recount.getClass().getName().replace('.', '/') + ".grammar";
        return new Search(
                Grammar.of("scenarios.grammar", own), "recount", (text, seed) -> difference(recount, text, seed));
    }

    private Optional<String> difference(Recount recount, String text, long seed) throws Refused {
        try {
            TrialSpec spec = new ScenarioLoader(PROTOCOLS)
                    .load(
                            new ScenarioText("recount.yaml", "scenario: Counted twice\n" + text.stripLeading()),
                            List.of())
                    .variants()
                    .getFirst()
                    .scenario()
                    .trial(PROTOCOLS);
            Counted counted =
                    new Counted(spec.measure().warmupNanos(), spec.measure().durationNanos());
            TrialRecord trial = recount.run(spec, seed, counted);
            counted.positive().forEach(name -> exercised.add(plain(name)));
            Predicate<String> counts = counts(recount);
            return counted.differences(trial, name -> counts.test(plain(name))).stream()
                    .reduce((a, b) -> a + "; " + b);
        } catch (InputException wrong) {
            throw new Refused(wrong instanceof Mistakes mistakes ? mistakes.text() : wrong.getMessage(), wrong);
        }
    }

    private static String plain(String name) {
        return Measures.named(name).orElseThrow().plainName();
    }
}
