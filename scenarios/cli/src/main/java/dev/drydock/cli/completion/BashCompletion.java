package dev.drydock.cli.completion;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Completion script for bash 3.2 and later. */
final class BashCompletion {
    private static final String HEAD = """
            # Completes drydock in bash. Load it with: source <(drydock completion bash)

            # Finds the words and files that fit the value of option $2 of command $1. Fails when it takes no value.
            _drydock_value() {
              words='' files=''
              case "$1:$2" in
            """;

    private static final String FIND_COMMAND = """
                *) return 1 ;;
              esac
            }

            _drydock() {
              local current=${COMP_WORDS[COMP_CWORD]} command='' option='' position=0 words='' files='' word i
              COMPREPLY=()
              for ((i = 1; i < COMP_CWORD; i++)); do
                word=${COMP_WORDS[i]}
                if [ -n "$option" ]; then
                  # Bash takes --key=value for three words.
                  [ "$word" = '=' ] || option=''
                elif [[ $word == -* ]]; then
                  ! _drydock_value "$command" "$word" || option=$word
                else
                  case "$command:$word" in
            """;

    private static final String FIND_OPTIONS = """
                    *) position=$((position + 1)) ;;
                  esac
                fi
              done
              if [ -n "$option" ]; then
                [ "$current" != '=' ] || current=''
                _drydock_value "$command" "$option"
              elif [[ $current == -* ]]; then
                case $command in
            """;

    private static final String FIND_ARGUMENTS = """
                esac
              else
                case "$command:$position" in
            """;

    private static final String TAIL = """
                esac
              fi
              # Of a list with commas, the last name is completed.
              local last=${current##*,}
              if [ -n "$words" ]; then
                while IFS= read -r word; do COMPREPLY+=("$word"); done \\
                  < <(compgen -P "${current%"$last"}" -W "$words" -- "$last")
              fi
              if [ -n "$files" ]; then
                ! type compopt >/dev/null 2>&1 || compopt -o filenames 2>/dev/null
                while IFS= read -r word; do COMPREPLY+=("$word"); done < <(compgen -f -- "$current")
              fi
            }

            complete -F _drydock drydock
            """;

    private BashCompletion() {}

    static String of(CommandSpec program) {
        StringBuilder values = new StringBuilder();
        StringBuilder commands = new StringBuilder();
        StringBuilder options = new StringBuilder();
        StringBuilder arguments = new StringBuilder();
        for (CommandSpec command : CompletedArgument.tree(program)) {
            String path = CompletedArgument.path(command);
            List<String> names = new ArrayList<>();
            for (OptionSpec option : command.options()) {
                names.addAll(Arrays.asList(option.names()));
                if (option.negatable()) {
                    names.add(option.longestName().replaceFirst("^--", "--no-"));
                }
                if (option.arity().max() > 0) {
                    values.append("    ").append(line(path + ":" + option.longestName(), CompletedArgument.of(option)));
                }
            }
            options.append("      ").append(line(path, new CompletedArgument("", names, false, false)));
            for (String below : CompletedArgument.commands(command)) {
                String whole = (path + " " + below).strip();
                commands.append("        ").append(quoted(path + ":" + below));
                commands.append(") command=").append(quoted(whole)).append(" ;;\n");
            }
            arguments.append(arguments(command, path));
        }
        return HEAD + values + FIND_COMMAND + commands + FIND_OPTIONS + options + FIND_ARGUMENTS + arguments + TAIL;
    }

    private static String arguments(CommandSpec command, String path) {
        StringBuilder lines = new StringBuilder();
        List<CompletedArgument> choices = new ArrayList<>(CompletedArgument.positional(command));
        List<String> below = CompletedArgument.commands(command);
        if (!below.isEmpty()) {
            List<String> words = new ArrayList<>(below);
            boolean files = !choices.isEmpty() && choices.get(0).files();
            choices.stream().limit(1).forEach(first -> words.addAll(first.words()));
            lines.append("      ").append(line(path + ":0", new CompletedArgument("", words, files, false)));
        }
        for (int i = 0; i < choices.size(); i++) {
            boolean last = i == choices.size() - 1;
            String position = quoted(path + ":") + (last ? "*" : String.valueOf(i));
            lines.append("      ").append(position).append(") ").append(found(choices.get(i)));
        }
        return lines.toString();
    }

    private static String line(String pattern, CompletedArgument choice) {
        return quoted(pattern) + ") " + found(choice);
    }

    private static String found(CompletedArgument choice) {
        String words = choice.words().isEmpty() ? "" : "words=" + quoted(String.join(" ", choice.words())) + " ";
        return words + (choice.files() ? "files=1 " : "") + ";;\n";
    }

    private static String quoted(String text) {
        return "'" + text + "'";
    }
}
