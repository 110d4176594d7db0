package dev.drydock.cli.given;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Drydock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

class GivenOptionsTest {
    /** What neither changes the results nor may be said again with {@code --trial}. */
    private static final Set<String> NOT_REPEATED = Set.of(
            "--out",
            "--json",
            "--junit",
            "--quiet",
            "--full",
            "--watch",
            "--no-report",
            "--monitor",
            "--log-stderr",
            "--jobs",
            "--story-time",
            "--cure",
            "--no-cure",
            "--trial",
            "--variant",
            "--restart",
            "--shard",
            "--merge",
            "--engine",
            "--master",
            "--help",
            "--version");

    private static final Map<Class<?>, String> VALUES =
            Map.of(Integer.class, "3", int.class, "3", Long.class, "3", Duration.class, "7s");

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"run", "compare", "live"})
    void everyOptionThatChangesResultsIsRepeated(String command) {
        CommandSpec spec = Drydock.commandLine().getSubcommands().get(command).getCommandSpec();
        List<String> missing = new ArrayList<>();
        for (OptionSpec option : spec.options()) {
            String said = words(option);
            String again = again(command, said);
            if (!again.equals("drydock " + command + " small.yaml " + said)) {
                assertThat(again).isEqualTo("drydock " + command + " small.yaml");
                missing.add(option.longestName());
            }
        }
        assertThat(NOT_REPEATED).containsAll(missing);
    }

    /** The option with a value that is not its default. */
    private static String words(OptionSpec option) {
        if (option.arity().max() == 0) {
            return option.negatable() ? option.longestName().replace("--", "--no-") : option.longestName();
        }
        String other = option.type().isEnum() ? "local" : option.type() == Double.class ? "0.5" : "a=b";
        return option.longestName() + " " + VALUES.getOrDefault(option.type(), other);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"live small.yaml --fleet docker --trials 1 --proof --compare", "live --out=x --json small.yaml"})
    void whatIsUsualIsNotRepeated(String line) {
        assertThat(again(line.split(" "))).isEqualTo("drydock live small.yaml");
    }

    private static String again(String command, String option) {
        return again((command + " small.yaml " + option).split(" "));
    }

    private static String again(String... words) {
        CommandLine.ParseResult parsed = Drydock.commandLine().parseArgs(words);
        CommandSpec spec = parsed.subcommand().commandSpec();
        return new GivenOptions(spec)
                .repeatingCommand(new GivenScenario(Path.of("small.yaml"), null, null, Optional.empty()));
    }
}
