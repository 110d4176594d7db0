package dev.drydock.cli.completion;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Completion candidates for one argument.
 *
 * @param label such as {@code SCENARIO}
 * @param words valid names
 * @param files whether files are valid
 * @param several whether the argument is a comma-separated list
 */
record CompletedArgument(String label, List<String> words, boolean files, boolean several) {
    static CompletedArgument of(ArgSpec argument) {
        List<String> words = new ArrayList<>();
        boolean isName = argument.type().isEnum();
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(each -> words.add(isName ? each.toLowerCase(Locale.ROOT) : each));
        }
        if (argument.isPositional() && argument.command().userObject() instanceof HelpCommand) {
            words.addAll(commands(argument.command().parent()));
        }
        boolean isPath = argument.type() == Path.class
                || List.of(argument.auxiliaryTypes()).contains(Path.class);
        boolean files = isPath
                || argument.completionCandidates() instanceof OrFiles
                || (argument.isPositional() && words.isEmpty());
        boolean several =
                "LIST".equals(argument.paramLabel()) || !argument.splitRegex().isEmpty();
        return new CompletedArgument(argument.paramLabel(), List.copyOf(words), files, several);
    }

    /**
     * Candidates for the positional arguments of a command, in order; the last entry also applies to all further
     * arguments.
     */
    static List<CompletedArgument> positional(CommandSpec command) {
        return command.positionalParameters().stream()
                .map((PositionalParamSpec each) -> of(each))
                .toList();
    }

    /** Names of a command's subcommands. */
    static List<String> commands(CommandSpec command) {
        return List.copyOf(command.subcommands().keySet());
    }

    /** A command and all its subcommands, recursively. */
    static List<CommandSpec> tree(CommandSpec command) {
        List<CommandSpec> tree = new ArrayList<>(List.of(command));
        for (CommandLine each : command.subcommands().values()) {
            tree.addAll(tree(each.getCommandSpec()));
        }
        return tree;
    }

    /** Words after the program's name that select a command, such as {@code live clean}. */
    static String path(CommandSpec command) {
        String name = command.qualifiedName();
        int blank = name.indexOf(' ');
        return blank < 0 ? "" : name.substring(blank + 1);
    }

    /** First clause of an option's description. */
    static String about(ArgSpec option) {
        String text = String.join(" ", option.description()).replace("%%", "%");
        return text.replaceFirst("([;:.] .*|\\.$)", "");
    }
}
