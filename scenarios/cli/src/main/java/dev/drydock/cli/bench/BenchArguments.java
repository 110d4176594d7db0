package dev.drydock.cli.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Separates JMH's flags from the command line of {@code drydock bench}. They begin with one dash, and their values can
 * look like options, such as {@code -jvmArgs --enable-preview}.
 */
final class BenchArguments implements IParameterPreprocessor {
    /** What other tools call the margin. */
    private static final List<String> MARGIN = List.of("threshold", "tolerance");

    @Override
    public boolean preprocess(Stack<String> words, CommandSpec spec, ArgSpec argument, Map<String, Object> info) {
        BenchFlags flags = new BenchFlags();
        List<String> left = new ArrayList<>();
        while (!words.isEmpty()) {
            String word = words.pop();
            if (word.equals("--")) {
                flags.addLast(List.copyOf(words).reversed());
                words.clear();
            } else if (word.startsWith("--") || spec.findOption(word) != null) {
                left.add(word);
                checkName(word, spec);
                if (takesNext(word, spec)) {
                    if (words.isEmpty()) {
                        throw new ParameterException(spec.commandLine(), word + " needs a value");
                    }
                    left.add(words.pop());
                }
            } else if (word.startsWith("-") && word.length() > 1) {
                flags.add(word, () -> words.isEmpty() ? Optional.empty() : Optional.of(words.pop()));
            } else {
                flags.addPattern(word);
            }
        }
        ((BenchCommand) spec.userObject()).set(flags, List.copyOf(left));
        if (!flags.patterns().isEmpty()) {
            left.add("--");
            left.addAll(flags.patterns());
        }
        left.reversed().forEach(word -> words.push(word));
        return false;
    }

    private static boolean takesNext(String word, CommandSpec spec) {
        OptionSpec option = spec.findOption(word);
        return option != null && option.arity().max() > 0;
    }

    /** Rejects another word for the margin, and a JMH flag typed with two dashes, which here mark Drydock's options. */
    private static void checkName(String word, CommandSpec spec) {
        String name = word.replaceFirst("^--?", "").replaceFirst("=.*", "");
        if (MARGIN.contains(name)) {
            throw new ParameterException(
                    spec.commandLine(), "unknown option '--" + name + "'; did you mean '--margin'?");
        }
        if (word.startsWith("--") && BenchFlags.isFlag(name) && spec.findOption("--" + name) == null) {
            throw new ParameterException(
                    spec.commandLine(), "unknown option '--" + name + "'; did you mean JMH's '-" + name + "'?");
        }
    }
}
