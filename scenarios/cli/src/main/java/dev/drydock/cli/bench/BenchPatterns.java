package dev.drydock.cli.bench;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Checks before any measurement that the patterns match a benchmark, and suggests similar names if not. */
final class BenchPatterns {
    private static final int MAX_NAMES = 8;

    private BenchPatterns() {}

    /** Returns an error if no benchmark of any build matches any of the patterns. */
    static Optional<String> mismatch(List<String> patterns, List<Build> builds) {
        return mismatch(patterns, names(builds));
    }

    /** Returns a warning for each pattern that matches nothing, if another one does. */
    static List<String> unused(List<String> patterns, List<Build> builds) {
        SortedSet<String> names = names(builds);
        return mismatch(patterns, names).isPresent()
                ? List.of()
                : patterns.stream()
                        .flatMap(pattern -> mismatch(List.of(pattern), names).stream())
                        .map(error -> "warning: " + error)
                        .toList();
    }

    /** Returns a warning for each parameter of -p that none of the benchmarks has. */
    static List<String> unusedParams(BenchFlags flags, List<Benchmark> benchmarks) {
        SortedSet<String> known = new TreeSet<>();
        benchmarks.forEach(benchmark -> known.addAll(benchmark.params().keySet()));
        return unusedParams(flags, known);
    }

    /** Returns a warning for each parameter of -p that is not among these. */
    static List<String> unusedParams(BenchFlags flags, SortedSet<String> known) {
        return flags.params().stream()
                .filter(name -> !known.contains(name))
                .distinct()
                .map(name -> "warning: -p " + name + " has no effect: no selected benchmark has this parameter"
                        + Nearest.question(name, known))
                .toList();
    }

    private static SortedSet<String> names(List<Build> builds) {
        SortedSet<String> names = new TreeSet<>();
        builds.forEach(build -> names.addAll(build.methods()));
        return names;
    }

    private static Optional<String> mismatch(List<String> patterns, SortedSet<String> names) {
        return names.stream().anyMatch(any(patterns)) || patterns.isEmpty() || names.isEmpty()
                ? Optional.empty()
                : Optional.of("no benchmark has a name that matches " + String.join(" or ", patterns)
                        + hint(patterns.getFirst(), names));
    }

    /** Returns the word that selects a benchmark, and none with a longer name. */
    static String exactly(Benchmark benchmark) {
        return benchmark.isScenario()
                ? benchmark.name()
                : "^" + benchmark.name().replace("$", "[$]") + "$";
    }

    /** Matches the names that contain one of the patterns, as JMH does. */
    static Predicate<String> any(List<String> patterns) {
        List<Pattern> compiled = new ArrayList<>();
        for (String pattern : patterns) {
            try {
                compiled.add(Pattern.compile(pattern));
            } catch (PatternSyntaxException e) {
                throw new InputException("'" + pattern + "' must be a regular expression for names of benchmarks, but: "
                        + e.getDescription() + " at character " + (e.getIndex() + 1));
            }
        }
        return name -> compiled.stream().anyMatch(each -> each.matcher(name).find());
    }

    private static String hint(String pattern, SortedSet<String> names) {
        SortedSet<String> parts = new TreeSet<>();
        names.forEach(name -> {
            String[] words = name.split("\\.", -1);
            parts.add(words[words.length - 1]);
            parts.add(words[words.length - 2]);
            parts.add(words[words.length - 2] + "." + words[words.length - 1]);
        });
        String question = Nearest.question(pattern, parts);
        if (!question.isEmpty()) {
            return question;
        }
        SortedSet<String> classes = new TreeSet<>();
        names.forEach(
                name -> classes.add(name.substring(0, name.lastIndexOf('.')).replaceFirst(".*\\.", "")));

        return "; there " + CountText.form(classes.size(), "is", "are") + " " + ListText.first(classes, MAX_NAMES, ", ")
                + (classes.size() > MAX_NAMES ? " (-l lists all)" : "");
    }
}
