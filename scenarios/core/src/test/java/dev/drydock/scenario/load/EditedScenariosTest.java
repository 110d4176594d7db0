package dev.drydock.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** Random typing errors in a valid scenario always lead to a scenario or to errors with a position. */
class EditedScenariosTest {
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());
    private static final String SCENARIO = """
        scenario: Two zones and a slow disk
        about: "Edited: in every way"
        duration: 1m30s
        x-crash: &crash { at: 20s, crash: leader, for: 5s }
        network: { latency: 1ms..2ms, loss: 0.5%, bandwidth: 1Gb/s }
        nodes:
          group: { protocol: raft, count: 5, place: [] }
          raft:
            preVote: true
            heartbeat: 50ms
          disk: { sync: { lognormal: { median: 1ms, p99: 8ms } } }
        faults:
          - *crash
          - { <<: *crash, at: 40s }
          - at: 50s
            partition: [[n1, n2], [n3, n4, n5]]
            for: 5s
        workload: { arrivals: { poisson: 100/s } }
        expect: [linearizable, p99(write) < 400ms]
        sweep: { nodes.raft.preVote: [true, false] }
        """;
    private static final String TYPED = " \t\n:,-{}[]&*<\"'#%|>!?@`\\0159.emsk~é–“\u00A0";

    @Property(tries = 400, seed = "20")
    @Tag("simulation")
    void aSlipGivesAScenarioOrAMistakeWithItsPlace(@ForAll Random random) {
        String text = SCENARIO;
        for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
            text = random.nextInt(4) == 0 ? editedLines(text, random) : editedCharacter(text, random);
        }
        try {
            assertThat(LOADER.load(new ScenarioText("x.yaml", text), List.of()).variants())
                    .isNotEmpty();
        } catch (Mistakes e) {
            for (Mistake each : e.all()) {
                assertThat(each.message()).isNotBlank();
                assertThat(each.line())
                        .as(e.text())
                        .isBetween(1, (int) text.lines().count() + 1);
                assertThat(each.column()).as(e.text()).isPositive();
            }
        }
    }

    private static String editedCharacter(String text, Random random) {
        int at = random.nextInt(text.length());
        char typed = TYPED.charAt(random.nextInt(TYPED.length()));
        return switch (random.nextInt(3)) {
            case 0 -> text.substring(0, at) + text.substring(at + 1);
            case 1 -> text.substring(0, at) + typed + text.substring(at);
            default -> text.substring(0, at) + typed + text.substring(at + 1);
        };
    }

    private static String editedLines(String text, Random random) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        int at = random.nextInt(lines.size());
        String line = lines.remove(at);
        switch (random.nextInt(4)) {
            case 0 -> lines.add(random.nextInt(lines.size() + 1), line);
            case 1 -> lines.addAll(at, List.of(line, line));
            case 2 -> lines.add(at, "  " + line);
            default -> {}
        }
        return String.join("\n", lines) + "\n";
    }
}
