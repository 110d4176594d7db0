package dev.drydock.cli.view;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.program.Programs;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.RunPrograms;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ViewedProgramsTest {
    private final ViewedPrograms consent = new ViewedPrograms(new Programs(
            launch -> {
                throw new InputException("started");
            },
            Optional::empty));

    private ScenarioRun sent(String setting) {
        String text =
                "scenario: Sent\nduration: 1s\nnodes: { group: { protocol: program }, program: { run: [sh, a] } }";
        return ScenarioRun.of(
                new ScenarioText("page.yaml", text),
                List.of(Setting.parse(setting)),
                Protocols.builtIn().allowing(consent));
    }

    @Test
    void aPageCanChangeTheScenarioButNotItsProgram() {
        RunPrograms.of(sent("seed=1").loaded().variants()).forEach(consent::admit);
        consent.beginServing();

        assertThatThrownBy(sent("nodes.group.count=5")::run).hasMessageEndingWith("started");
        for (String setting : List.of("nodes.program.run=[sh, b]", "nodes.program.folder=..")) {
            assertThatThrownBy(sent(setting)::run).hasMessageContaining("a page cannot start a program of its choice");
        }
    }
}
