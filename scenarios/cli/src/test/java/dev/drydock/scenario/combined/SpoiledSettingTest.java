package dev.drydock.scenario.combined;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.KeyRole;
import dev.drydock.record.Cures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.cure.CureBudget;
import dev.drydock.scenario.cure.CureSearch;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.keys.KeyRoles;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.KeyPath;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.verdict.RunVerdict;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Advice has been tried. A generated scenario gets bounds that it meets easily, and then one of its settings is spoiled at random. A
 * cure exists, so the search must find one, and it must pass with a seed that the search has not seen.
 */
@Tag("simulation")
class SpoiledSettingTest {
    private static final int CASES = Integer.getInteger("drydock.spoiled", 3);
    private static final int FACTOR = 20;
    private static final Pattern DIGITS = Pattern.compile("\\d+");
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final Form<?> FORM = ScenarioKeys.form(PROTOCOLS);

    @ParameterizedTest
    @CsvSource({
        "service, sojourn.mean, errors",
        "queue, sojourn.mean, errors",
        "containers, sojourn.mean, errors",
        "group, write.mean, "
    })
    void aCureIsFoundAndItsSettingsPass(String kind, String latency, String losses) throws IOException {
        Grammar grammar;
        try (InputStream in = getClass().getResourceAsStream("healthy.grammar")) {
            grammar = new Grammar(new String(in.readAllBytes(), UTF_8));
        }
        List<String> misses = new ArrayList<>();
        int cases = 0;
        for (int seed = 1; cases < CASES && seed <= 4 * CASES; seed++) {
            String drawn = grammar.draw(kind, seed).text();
            String healthy = drawn + bounds(scenario(drawn, List.of()).run(), latency, losses);
            if (passes(scenario(healthy, List.of("seed=77")).run()) && spoilAndCure(healthy, seed, misses)) {
                cases++;
            }
        }

        assertThat(misses).isEmpty();
        assertThat(cases).isEqualTo(CASES);
    }

    /** Returns false if no setting makes the scenario fail. */
    private static boolean spoilAndCure(String healthy, int seed, List<String> misses) {
        List<String> spoilers = new ArrayList<>();
        addSpoilers(
                new ScenarioText("healthy.yaml", healthy).document(List.of()).root(), spoilers);
        Collections.shuffle(spoilers, new SplittableRandom(seed));
        for (String spoiler : spoilers) {
            ScenarioRun spoiled;
            try {
                spoiled = scenario(healthy, List.of(spoiler));
            } catch (Mistakes invalid) {
                continue;
            }
            RunRecord record = spoiled.run();
            if (CureSearch.applies(spoiled, record)) {
                Cures found = new CureSearch(spoiled, record, CureBudget.SMALL).run();
                List<String> printed = new ArrayList<>(List.of(spoiler, "seed=77"));
                found.cures().stream().limit(1).forEach(cure -> printed.addAll(cure.set()));
                if (found.cures().isEmpty()
                        || !passes(scenario(healthy, printed).run())) {
                    misses.add(healthy + "fails with " + printed + "; tried " + found.tried() + ", " + found.end());
                }
                return true;
            }
        }
        return false;
    }

    /** Adds settings that remove a setting or a capacity, or make it much larger or smaller. */
    private static void addSpoilers(YamlValue block, List<String> spoilers) {
        block.entries().forEach((name, value) -> {
            addSpoilers(value, spoilers);
            KeyRole role = KeyRoles.of(FORM, KeyPath.steps(value.path())).orElse(KeyRole.WORLD);
            if (role == KeyRole.SETTING || role == KeyRole.CAPACITY) {
                Map<?, ?> rest = new LinkedHashMap<>((Map<?, ?>) block.plain());
                rest.remove(name);
                spoilers.add(block.path() + "=" + YamlPrinter.flow(rest));
                value.text().filter(text -> Character.isDigit(text.charAt(0))).ifPresent(text -> {
                    spoilers.add(value.path() + "=" + scaled(text, number -> Math.max(1, number / FACTOR)));
                    if (role == KeyRole.SETTING) {
                        spoilers.add(value.path() + "=" + scaled(text, number -> number * FACTOR));
                    }
                });
            }
        });
    }

    private static String scaled(String text, LongUnaryOperator change) {
        return DIGITS.matcher(text.replaceAll("(\\d)s", "$1000ms"))
                .replaceAll(number -> String.valueOf(change.applyAsLong(Long.parseLong(number.group()))));
    }

    private static String bounds(RunRecord healthy, String latency, String losses) {
        return String.format(Locale.ROOT, "expect:\n  - %s < %.1fms\n", latency, 2 * mean(healthy, latency) / 1e6)
                + (losses == null
                        ? ""
                        : String.format(Locale.ROOT, "  - %s < %.1f%%\n", losses, 1 + 200 * mean(healthy, losses)));
    }

    private static double mean(RunRecord record, String measure) {
        return record.variants().getFirst().summary().stream()
                .filter(each -> each.measure().name().equals(measure))
                .findFirst()
                .orElseThrow()
                .mean()
                .value();
    }

    private static ScenarioRun scenario(String text, List<String> settings) {
        return ScenarioRun.of(
                new ScenarioText("healthy.yaml", text),
                settings.stream().map(Setting::parse).toList(),
                PROTOCOLS);
    }

    private static boolean passes(RunRecord record) {
        return RunVerdict.status(record) == Verdict.Status.HELD;
    }
}
