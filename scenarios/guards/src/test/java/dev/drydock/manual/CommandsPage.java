package dev.drydock.manual;

import static dev.drydock.manual.Markdown.code;
import static dev.drydock.manual.Markdown.text;

import dev.drydock.cli.terminal.Exit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The reference of commands, from their help pages. */
final class CommandsPage {
    static final String FILE = "reference-commands.md";

    private CommandsPage() {}

    static String page(CommandLine drydock) {
        List<CommandLine> commands = below(drydock).toList();
        Markdown page = new Markdown("Commands");
        page.paragraph("""
                This page lists every command and its options. To see the same information in a terminal, run
                `drydock help COMMAND`. All commands also accept `--help`, `--version` and `--full`. The standard
                [exit statuses](results.md#exit-status) are listed below only where they have a specific meaning
                for a command.""");
        page.paragraph("""
                In a terminal, results are shortened to fit the screen, and the conclusion is printed last. Use
                `--full` to see the complete output. Output sent to a pipe or a file is always complete, and is
                wrapped only if `COLUMNS` is set. Machine-readable output is never shortened. This applies to
                `--json`, `schema`, `completion` and `validate --print`, as well as to calibrated models and
                replayed events. Error messages, help, `play` sessions and `bench` results are also always shown
                in full.""");
        page.table(
                List.of("command", "what it does"),
                commands.stream()
                        .map(each -> List.of(Markdown.link(code(name(each)), "", name(each)), header(each)))
                        .toList());
        commands.forEach(command -> write(page, command, drydock));
        return page.page();
    }

    private static Stream<CommandLine> below(CommandLine command) {
        return command.getSubcommands().values().stream()
                .distinct()
                .filter(each -> !each.getCommandSpec().usageMessage().hidden())
                .flatMap(each -> Stream.concat(Stream.of(each), below(each)));
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName().replaceFirst("drydock ", "");
    }

    private static String header(CommandLine command) {
        return text(plain(command.getCommandSpec().usageMessage().header()));
    }

    private static void write(Markdown page, CommandLine command, CommandLine drydock) {
        CommandSpec spec = command.getCommandSpec();
        page.heading(2, code(name(command)));
        page.paragraph(header(command));
        page.block(
                "text", section(command, UsageMessageSpec.SECTION_KEY_SYNOPSIS).replaceAll("(?m)^ {7}", ""));
        for (String paragraph :
                section(command, UsageMessageSpec.SECTION_KEY_DESCRIPTION).split("\n\n", -1)) {
            if (paragraph.contains("  ")) {
                page.block("text", paragraph.replaceFirst("^\n+", ""));
            } else {
                page.paragraph(text(paragraph));
            }
        }
        page.table(
                List.of("argument or option", "meaning"),
                Stream.<ArgSpec>concat(
                                spec.positionalParameters().stream(),
                                spec.options().stream()
                                        .filter(option ->
                                                !option.usageHelp() && !option.versionHelp() && !option.inherited()))
                        .filter(argument -> !argument.hidden())
                        .map(argument -> List.of(label(argument), text(plain(argument.description()))))
                        .toList());
        Map<String, String> usual = drydock.getCommandSpec().usageMessage().exitCodeList();
        page.table(
                List.of("exit status", "meaning"),
                spec.usageMessage().exitCodeList().entrySet().stream()
                        .filter(status -> !status.getValue().equals(usual.get(status.getKey())))
                        .filter(status -> !Exit.SUCCESS.equals(status.getKey() + ":" + status.getValue()))
                        .map(status -> List.of(status.getKey(), text(status.getValue())))
                        .toList());
        page.block(
                "sh",
                String.format(Locale.ROOT, String.join("\n", spec.usageMessage().footer())));
    }

    private static String section(CommandLine command, String key) {
        return command.getHelpSectionMap().get(key).render(command.getHelp()).replace(System.lineSeparator(), "\n");
    }

    private static String label(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return code(
                    String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + option.paramLabel()));
        }
        return code(argument.paramLabel());
    }

    private static String plain(String[] lines) {
        return String.join(" ", lines).replaceAll("\\s+", " ").strip();
    }
}
