package dev.drydock.cli.completion;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Completion script for zsh: one function for each command, with its options and arguments. */
final class ZshCompletion {
    private static final String HEAD = """
            #compdef drydock
            # Completes drydock in zsh. Load it with: source <(drydock completion zsh)

            (( $+functions[compdef] )) || { autoload -Uz compinit && compinit }

            _drydock_names_or_files() {
              compadd -- "$@"
              _files
            }

            """;

    private static final String TAIL = """
            if [[ $funcstack[1] == _drydock ]]; then
              _drydock "$@"
            else
              compdef _drydock drydock
            fi
            """;

    private ZshCompletion() {}

    static String of(CommandSpec program) {
        StringBuilder script = new StringBuilder(HEAD);
        CompletedArgument.tree(program)
                .forEach(command -> script.append(function(command)).append('\n'));
        return script + TAIL;
    }

    private static String function(CommandSpec command) {
        StringBuilder text = new StringBuilder(name(command)).append("() {\n");
        List<String> below = CompletedArgument.commands(command);
        if (!below.isEmpty()) {
            text.append("  if (( CURRENT > 2 )); then\n    case $words[2] in\n");
            for (String each : below) {
                String function = name(command.subcommands().get(each).getCommandSpec());
                text.append("      ").append(each).append(") shift words; (( CURRENT-- )); ");
                text.append(function).append("; return ;;\n");
            }
            text.append("    esac\n  fi\n  local -a commands=(\n");
            for (String each : below) {
                String about = command.subcommands()
                        .get(each)
                        .getCommandSpec()
                        .usageMessage()
                        .header()[0];
                text.append("    ").append(quoted(each + ":" + about)).append('\n');
            }
            text.append("  )\n  (( CURRENT > 2 )) || _describe command commands\n");
        }
        List<String> arguments = new ArrayList<>();
        command.options().forEach(option -> arguments.add(option(option)));
        List<CompletedArgument> choices = CompletedArgument.positional(command);
        for (int i = 0; i < choices.size(); i++) {
            String position = i == choices.size() - 1 ? "*" : String.valueOf(i + 1);
            arguments.add(quoted(position + value(choices.get(i))));
        }
        text.append("  _arguments \\\n    ").append(String.join(" \\\n    ", arguments));
        return text.append("\n}\n").toString();
    }

    private static String option(OptionSpec option) {
        String about = "[" + CompletedArgument.about(option).replaceAll("([\\[\\]\\\\])", "\\\\$1") + "]";
        boolean takesValue = option.arity().max() > 0;
        String value = takesValue ? value(CompletedArgument.of(option)) : "";
        String sign = takesValue ? "=" : "";
        String again = option.isMultiValue() ? "*" : "";
        List<String> names = new ArrayList<>(List.of(option.names()));
        if (option.negatable()) {
            names.add(option.longestName().replaceFirst("^--", "--no-"));
        }
        if (names.size() == 1) {
            return quoted(again + names.get(0) + sign + about + value);
        }
        return quoted("(" + String.join(" ", names) + ")") + "{" + String.join(",", names) + "}"
                + quoted(about + value);
    }

    /** Completion action of one argument. The blank before a function keeps zsh from passing options to it. */
    private static String value(CompletedArgument choice) {
        String names = String.join(" ", choice.words());
        String action;
        if (choice.words().isEmpty()) {
            action = choice.files() ? "_files" : " ";
        } else if (choice.files()) {
            action = " _drydock_names_or_files " + names;
        } else {
            action = choice.several() ? " _sequence compadd - " + names : "(" + names + ")";
        }
        return ":" + choice.label().replace(":", "\\:") + ":" + action;
    }

    private static String name(CommandSpec command) {
        return "_" + command.qualifiedName("_").replace('-', '_');
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
