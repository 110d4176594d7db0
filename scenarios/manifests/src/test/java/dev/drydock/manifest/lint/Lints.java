package dev.drydock.manifest.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs single lint rules on files written by tests. */
final class Lints {
    private final Path folder;

    Lints(Path folder) {
        this.folder = folder;
    }

    /** Machines with two cores and 4 GiB, in this number of zones; 0 for none. */
    static List<MachineSpec> machines(int count, int zones) {
        List<MachineSpec> machines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            MachineSpec machine = MachineSpec.of("m" + (i + 1), Resources.of(2_000, 4L << 30));
            machines.add(zones == 0 ? machine : machine.in("", "z" + (i % zones + 1), ""));
        }
        return machines;
    }

    List<LintProblem> lint(String text, List<MachineSpec> machines) {
        try {
            Path file = Files.writeString(folder.resolve("test.yaml"), text);
            Imported imported = Manifests.read(List.of(file), ImportOptions.DEFAULT);
            assertThat(imported.isAccepted()).as(imported.findings().toString()).isTrue();
            return Linter.lint(new Project(
                    imported, List.of(new ScenarioText(file.toString(), text)), machines, Optional.empty()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The problems found by one rule. */
    List<LintProblem> lint(LintRule rule, String text, List<MachineSpec> machines) {
        return lint(text, machines).stream()
                .filter(problem -> problem.rule().equals(rule.name()))
                .toList();
    }

    /** Asserts that a rule finds a problem with these words on a line. */
    void finds(LintRule rule, String text, List<MachineSpec> machines, int line, String words) {
        assertThat(lint(rule, text, machines)).singleElement().satisfies(problem -> {
            assertThat(problem.sentence()).contains(words);
            assertThat(problem.line()).as(problem.toString()).isEqualTo(line);
            assertThat(problem.instead()).isNotBlank();
            assertThat(problem.level()).isEqualTo(rule.level());
        });
    }

    void finds(LintRule rule, String text, int line, String words) {
        finds(rule, text, List.of(), line, words);
    }

    void passes(LintRule rule, String text, List<MachineSpec> machines) {
        assertThat(lint(rule, text, machines)).isEmpty();
    }

    void passes(LintRule rule, String text) {
        passes(rule, text, List.of());
    }
}
