package dev.drydock.scenario.cure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.testing.FixedSeeds;
import dev.drydock.verdict.Blame;
import dev.drydock.verdict.Delay;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Variants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** If the answer of a ready-made scenario names a cause with a setting, changing that setting must improve the measure that it explains. {@code -Ddrydock.library=REGEX} selects files. */
@Tag("long")
class NamedSettingsTest {

    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);

    /** The changes for causes that have these keys, which the first steps of the search for cures do not reach. */
    private static final Map<String, String> BY_HAND = Map.of(
            "servers.pauses",
            "services.api.servers.pauses.lasting=50ms",
            "servers.warmup",
            "services.api.servers.groups[1].warmup.over=5s",
            "nodes.group.place",
            "nodes.group.place=[dallas, washington, dallas, washington, dallas]",
            "workload.clients",
            "workload.clients.place=london",
            "network.latency",
            "network.latency=100us",
            "caller.retries",
            "services.api.caller.retries.most=0",
            "connections.idleTimeout",
            "services.api.balancer.connections.idleTimeout=4s",
            "grace",
            "nodes.containers.worker.grace=15m",
            "exits",
            "nodes.changes[0].with.exits.after=1h",
            "delivery-limit",
            "queues.mail.rabbitmq={ type: quorum, prefetch: 1, delivery-limit: 3 }");

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../library"))) {
            return FixedSeeds.ofLongSearch(files.filter(file ->
                            file.toString().matches(".*(" + System.getProperty("drydock.library", "") + ")[.]yaml"))
                    .sorted()
                    .toList());
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void theNamedSettingMovesTheMeasure(Path file) {
        String trials =
                "measure.trials=" + (file.toString().matches(".*(prequal-against|metastability-map).*") ? 1 : 3);
        RunRecord run = ScenarioRun.of(ScenarioText.read(file), trials).run();
        Optional<Finding> named = Answer.selection(run)
                .cause()
                .filter(cause -> !cause.key().isEmpty() && !cause.key().endsWith("faults"));

        if (named.isEmpty()) {
            return;
        }
        Finding finding = named.get();
        Finding.Explanation why = finding.explanation().orElseThrow();
        List<Measure> asked = MeasureOrder.stated(run);
        Measure measure = why instanceof Delay delay
                ? delay.measure()
                : asked.stream().filter(why::explains).findFirst().orElse(asked.getFirst());
        Scenario scenario = LOADER.load(ScenarioText.read(file), List.of())
                .variants()
                .get(run.variants().indexOf(finding.variant()))
                .scenario();
        ScenarioText alone = new ScenarioText(
                file.toString(),
                LOADER.print(scenario.expecting(List.of())).replaceFirst("(?m)^sweep:.*\n( .*\n)*", ""));
        String byHand = BY_HAND.get(finding.key());
        List<List<String>> changes = byHand == null ? changes(finding, scenario, alone) : List.of(List.of(byHand));

        double before = cost(finding.variant(), measure);
        Map<List<String>, Double> after = new LinkedHashMap<>();
        boolean improves = changes.stream()
                .anyMatch(change -> after.computeIfAbsent(change, any -> cost(alone, trials, change, measure))
                        < before - 0.005 * Math.abs(before));

        assertThat(improves)
                .as("%s moves %s from %s to %s", finding.key(), measure.name(), before, after)
                .isTrue();
    }

    /** Returns the first few steps of the named key, in the direction that its cause gives. */
    private static List<List<String>> changes(Finding finding, Scenario scenario, ScenarioText text) {
        Candidates all =
                new Candidates(PROTOCOLS, scenario, text.document(List.of()).root(), finding.variant());
        List<Candidate> ofCause = switch (finding.explanation().orElseThrow()) {
            case Delay delay ->
                all.against(delay.part().cause(), delay.time().of().owner());
            case Blame blame ->
                all.against(blame.cause().cause(), blame.cause().of().owner());
            default -> throw new AssertionError("only a recorded cause has a key");
        };
        return Move.plan(ofCause.stream()
                        .filter(each -> finding.key().endsWith(each.key().replaceFirst(".*[.]", ""))
                                || each.key().contains(finding.key()))
                        .toList())
                .stream()
                .map(planned -> Move.set(List.of(planned.move())))
                .distinct()
                .limit(5)
                .toList();
    }

    private static double cost(ScenarioText text, String trials, List<String> change, Measure measure) {
        try {
            return cost(
                    ScenarioRun.of(
                                    text,
                                    Stream.concat(Stream.of(trials), change.stream())
                                            .toList(),
                                    List.of())
                            .run()
                            .variants()
                            .getFirst(),
                    measure);
        } catch (InputException tooFar) {
            return Double.NaN;
        }
    }

    private static double cost(VariantRecord variant, Measure measure) {
        return (measure.better() == Measure.Better.HIGHER ? -1 : 1)
                * Variants.summary(variant, measure.name())
                        .map(found -> found.mean().value())
                        .orElse(Double.NaN);
    }
}
