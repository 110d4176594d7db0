package dev.drydock.cli.given;

import dev.drydock.record.CommandLineText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Options given to a command, except those that have their default value. */
public final class GivenOptions {
    /**
     * Options that do not affect the results: where they are written, how they are shown, how fast they are computed,
     * and which trial is repeated.
     */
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
            "--master");

    /** Options that change the scenario; {@link RunNames} describes their effect. */
    private static final Set<String> OF_SCENARIO = Set.of("--seed", "--set", "--plugin", "--model", "--allow-programs");

    /**
     * @param place position among all options of the command
     */
    private record Given(int place, String name, List<String> words) {}

    private final CommandSpec command;
    private final List<Given> options = new ArrayList<>();

    /**
     * @param command the command that is running
     */
    public GivenOptions(CommandSpec command) {
        this.command = command;
        Iterator<String> words =
                command.commandLine().getParseResult().expandedArgs().iterator();
        while (words.hasNext()) {
            String[] word = words.next().split("=", 2);
            OptionSpec option = command.optionsMap()
                    .getOrDefault(word[0], command.negatedOptionsMap().get(word[0]));
            if (option == null) {
                continue; // The name of the command, or what is run.
            }
            boolean isSwitch = option.arity().max() == 0;
            String value = word.length > 1 ? word[1] : isSwitch ? "" : words.next();
            boolean isUsual = isSwitch
                    ? option.negatable() && command.optionsMap().containsKey(word[0])
                    : value.equals(option.defaultValue());
            if (!isUsual) {
                options.add(new Given(
                        command.options().indexOf(option),
                        word[0],
                        isSwitch ? List.of(word[0]) : List.of(word[0], value)));
            }
        }
    }

    /** Names of the options, in the order given. */
    public List<String> names() {
        return options.stream().map(Given::name).toList();
    }

    /** Options that affect the results, as words of a command line. */
    private List<String> repeated() {
        return options.stream()
                .filter(option -> !NOT_REPEATED.contains(option.name()))
                .flatMap(option -> option.words().stream())
                .toList();
    }

    /**
     * Options that affect the results but not the scenario, in an order independent of the command line.
     *
     * @param others options of this command that change the scenario too
     */
    public List<String> exceptScenario(String... others) {
        return options.stream()
                .filter(option -> !NOT_REPEATED.contains(option.name()) && !OF_SCENARIO.contains(option.name()))
                .filter(option -> !List.of(others).contains(option.name()))
                .sorted(Comparator.comparingInt(Given::place))
                .flatMap(option -> option.words().stream())
                .toList();
    }

    /** Like {@link #repeatingCommand(GivenScenario)} for a command that reads these files, and without one option. */
    public String repeatingCommand(List<Path> files, String without) {
        Stream<String> words = options.stream()
                .filter(option ->
                        !NOT_REPEATED.contains(option.name()) && !option.name().equals(without))
                .flatMap(option -> option.words().stream());
        return Stream.concat(files.stream().map(Path::toString), words)
                .map(CommandLineText::quoted)
                .collect(Collectors.joining(" ", "drydock " + command.name() + " ", ""));
    }

    /** Returns the command line that produces the same results, without options for printing and writing them. */
    public String repeatingCommand(GivenScenario scenario) {
        List<String> words = repeated();
        String begin = "drydock " + command.name() + " ";
        return scenario.run()
                .filter(run -> words.isEmpty() && run.isFromHere() && Files.exists(scenario.file()))
                .map(run -> run.record().command())
                .filter(recorded -> recorded.startsWith(begin))
                .orElseGet(() -> begin
                        + CommandLineText.quoted(scenario.shortest())
                        + words.stream()
                                .map(word -> " " + CommandLineText.quoted(word))
                                .collect(Collectors.joining()));
    }
}
