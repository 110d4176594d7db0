package dev.drydock.cli.given;

import dev.drydock.cli.terminal.Console;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.files.InputIndex.Entry;
import dev.drydock.scenario.Protocols;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** The plug-ins with which a recorded run was made. They are code, so only commands that repeat the run load them unasked. */
public record RunPlugins(GivenRun run) {
    private static final int MOST_NAMED = 6;
    private static final Pattern OPTION = Pattern.compile(" --plugin (?:'([^']*)'|(\\S+))");

    /**
     * Returns the providers for a command that simulates: those of {@code --plugin} if it is given, and otherwise those in
     * the folder of the run, which it announces.
     */
    public static Protocols load(GivenScenario given, ScenarioOptions options, CommandLine command) {
        List<Entry> stored =
                given.run().map(run -> run.inputs().index().plugins()).orElse(List.of());
        if (stored.isEmpty() || !options.plugins().isEmpty()) {
            return options.protocols();
        }
        GivenRun run = given.run().orElseThrow();
        List<Path> jars = run.inputs().plugins();
        Console.note(command, "Loading code from " + run.folder().path() + ": " + new RunPlugins(run).named() + ".");
        return options.protocols(jars);
    }

    /** Returns their names. Folders of earlier versions have them only in the command of the record. */
    public List<String> names() {
        List<Entry> stored = run.inputs().index().plugins();
        return !stored.isEmpty()
                ? stored.stream().map(Entry::name).toList()
                : OPTION.matcher(run.record().command())
                        .results()
                        .map(found -> found.group(found.group(1) == null ? 2 : 1))
                        .toList();
    }

    /** Returns words such as {@code the plug-in my.jar}. */
    public String named() {
        List<String> names = names();
        return names.size() > MOST_NAMED
                ? names.size() + " plug-ins, from " + names.getFirst() + " to " + names.getLast()
                : "the " + CountText.noun(names.size(), "plug-in") + " " + ListText.of(names, "and");
    }

    /** Says which {@code --plugin} to give; empty if the run had none. */
    public Optional<String> advice() {
        if (names().isEmpty()) {
            return Optional.empty();
        }
        String made = run.folder().path() + " was made with " + named();
        List<Entry> stored = run.inputs().index().plugins();
        return Optional.of(
                stored.isEmpty()
                        ? made
                                + ", of which its folder has no copy; earlier versions kept none. Give it with --plugin JAR"
                        : made + ". This command does not load code from a folder automatically; if you trust it, add"
                                + ScenarioOptions.pluginWords(stored.stream()
                                        .map(run.inputs()::copyOf)
                                        .toList()));
    }
}
