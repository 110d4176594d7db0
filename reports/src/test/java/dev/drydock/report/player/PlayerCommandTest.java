package dev.drydock.report.player;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Comparing;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.RunSetup;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.SampleRuns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PlayerCommandTest {
    private static RunRecord run(String command, String... policies) {
        RunRecord sample = SampleRuns.oneTrial();
        List<VariantRecord> variants = new ArrayList<>();
        for (String policy : policies) {
            variants.add(new VariantRecord(
                    new TreeMap<>(Map.of("services.api.balancer.policy", policy)),
                    "",
                    0,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    new TreeMap<>()));
        }
        return (variants.isEmpty() ? sample : sample.withVariants(variants)).named("my.yaml", command);
    }

    private static String of(RunRecord run, int variant) {
        return PlayerCommand.of(run).orElseThrow().of(run, variant, 3, OptionalLong.of(21_300_000_000L));
    }

    @Test
    void settingsStayAndOptionsOfTheRunGo() {
        assertThat(of(run("drydock run my.yaml --trials 100 --set faults=[] --seed 7"), 0))
                .isEqualTo("drydock play my.yaml --set faults=[] --seed 7 --trial 3 --at 21.3s");
    }

    @Test
    void quotedWordsStayQuoted() {
        RunRecord run = run("./drydock run 'a b.yaml' --set 'scenario=it'\\''s new' --plugin 'my own.jar'");

        assertThat(of(run, 0))
                .isEqualTo("./drydock play 'a b.yaml' --set 'scenario=it'\\''s new' --plugin 'my own.jar'"
                        + " --trial 3 --at 21.3s");
        PlayerCommand command = PlayerCommand.of(run).orElseThrow();
        assertThat(command.settings()).containsExactly("scenario=it's new");
        assertThat(command.needsPlugin()).isTrue();
    }

    @Test
    void aVariantOfASweepHasItsNumber() {
        assertThat(of(run("drydock run my.yaml", "random", "jsq"), 1))
                .isEqualTo("drydock play my.yaml --variant 2 --trial 3 --at 21.3s");
    }

    @Test
    void aPolicyOfAComparisonIsNamed() {
        RunRecord run = run("drydock compare my.yaml --policies random,jsq --seed 2", "random", "{power-of-d: {d: 2}}")
                .comparing(new Comparing("services.api.balancer.policy", "sojourn.p99", "", "", "", List.of()));

        assertThat(of(run, 1))
                .isEqualTo("drydock play my.yaml --seed 2 --set 'services.api.balancer.policy={power-of-d: {d: 2}}'"
                        + " --trial 3 --at 21.3s");
    }

    @Test
    void aPolicyOfAComparisonKeepsTheOtherSweptValues() {
        String policy = "services.api.balancer.policy";
        List<VariantRecord> variants = new ArrayList<>();
        for (String name : List.of("random", "jsq")) {
            for (String point : List.of("small", "large")) {
                variants.add(new VariantRecord(
                        new TreeMap<>(Map.of(policy, name, "point", point)),
                        "",
                        0,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new TreeMap<>()));
            }
        }
        RunRecord run = run("drydock compare my.yaml")
                .withVariants(variants)
                .comparing(new Comparing(policy, "sojourn.p99", "", "", "", List.of()));

        assertThat(of(run, 3)).contains(" --set 'sweep." + policy + "=[jsq]' --variant 2 ");
    }

    private static RunRecord of(Map<String, List<String>> services, Map<String, List<String>> queues) {
        return RunRecordBuilder.builder(run("drydock run my.yaml"))
                .setup(new RunSetup(null, services, queues, List.of(), Map.of()))
                .build();
    }

    @Test
    void servicesAreOnlyShownInABrowser() {
        RunRecord run = of(Map.of("api", List.of()), Map.of());

        assertThat(PlayerCommand.of(run).orElseThrow().of(run, 0)).isEqualTo("drydock view my.yaml");
        assertThat(PlayerCommand.of(of(Map.of(), Map.of("orders", List.of())))
                        .orElseThrow()
                        .start())
                .isEqualTo("drydock view my.yaml");
    }

    @Test
    void containersAloneHaveNothingToStepThrough() {
        assertThat(PlayerCommand.of(of(Map.of(), Map.of()))).isEmpty();
    }

    @Test
    void aLiveRunCannotBePlayed() {
        assertThat(PlayerCommand.of(run("drydock live my.yaml"))).isEmpty();
    }
}
