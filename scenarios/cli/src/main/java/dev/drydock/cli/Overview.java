package dev.drydock.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_HEADER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING;

import dev.drydock.cli.Commands.Group;
import dev.drydock.cli.terminal.Console;
import dev.drydock.report.text.TextStyle;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/** The help page of {@code drydock} itself: the commands by purpose, and in a terminal only their names. */
final class Overview {
    private static final String LAB = "Open lab.html to use the simulator and the lessons in a browser.";
    private static final Set<String> ALWAYS =
            Set.of(SECTION_KEY_HEADER, SECTION_KEY_SYNOPSIS_HEADING, SECTION_KEY_SYNOPSIS);
    private static final String EXAMPLES = """
              drydock list scenarios
              drydock run leader-crash-five-regions
              drydock lint compose.yaml
              drydock play election
            """;

    private Overview() {}

    /** Renders a section of the page. */
    static String section(String key, IHelpSectionRenderer usual, Help help) {
        int width = help.commandSpec().usageMessage().width();
        if (!Console.style(help.commandSpec().commandLine()).isShort()) {
            return switch (key) {
                case SECTION_KEY_COMMAND_LIST_HEADING -> "";
                case SECTION_KEY_COMMAND_LIST -> described(help, width);
                default -> usual.render(help);
            };
        }
        return switch (key) {
            case SECTION_KEY_COMMAND_LIST -> "\n" + named(width);
            case SECTION_KEY_FOOTER_HEADING -> usual.render(help);
            case SECTION_KEY_FOOTER ->
                EXAMPLES + "\n"
                        + lines(
                                "See drydock help COMMAND for details, or drydock --help --full for an overview.",
                                width);
            default -> ALWAYS.contains(key) ? usual.render(help) : "";
        };
    }

    private static String named(int width) {
        int longest = Commands.GROUPS.stream()
                .mapToInt(group -> group.purpose().length())
                .max()
                .orElseThrow();
        return Commands.GROUPS.stream()
                        .map(group -> row(group.purpose(), longest, String.join(", ", group.names()), width))
                        .collect(Collectors.joining())
                + "\n" + lines(LAB, width);
    }

    private static String described(Help help, int width) {
        int longest = Commands.NAMES.stream().mapToInt(String::length).max().orElseThrow();
        StringBuilder text = new StringBuilder();
        for (Group group : Commands.GROUPS) {
            text.append('\n').append(group.purpose()).append(":\n");
            group.names().stream()
                    .filter(help.subcommands()::containsKey)
                    .forEach(name -> text.append(row(
                            name,
                            longest,
                            help.subcommands()
                                    .get(name)
                                    .commandSpec()
                                    .usageMessage()
                                    .header()[0],
                            width)));
        }
        return text + "\n" + lines(LAB, width);
    }

    private static String row(String name, int longest, String words, int width) {
        String start = "  " + name + " ".repeat(longest - name.length() + 2);
        return start + TextStyle.wrap(words, width - start.length(), " ".repeat(start.length())) + "\n";
    }

    private static String lines(String words, int width) {
        return TextStyle.wrap(words, width, "") + "\n";
    }
}
