package dev.drydock.bench.grading;

import dev.drydock.course.grade.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says which mutants are harmless. One without a label counts as harmful. */
final class Labels {
    static final String HEADING = """
            | solution | mutants | harmless | of these, fail a check | harmful | of these, fail a check | share |
            |---|---:|---:|---:|---:|---:|---:|""";

    private static final Pattern LABEL = Pattern.compile("(\\S+) +(harmless|harmful): \\S.*");

    private final Map<String, Boolean> harmless = new TreeMap<>();

    Labels(List<String> lines) {
        for (String line : lines) {
            Matcher label = LABEL.matcher(line);
            if (label.matches()) {
                harmless.put(label.group(1), label.group(2).equals("harmless"));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                throw new IllegalArgumentException(
                        "a label must be 'MUTANT harmless: REASON' or 'MUTANT harmful: REASON', not '" + line + "'");
            }
        }
    }

    /** Refuses labels that are left over from another version of the solution or of PIT. */
    void requireAmong(String solution, List<Mutant> mutants) {
        for (String name : harmless.keySet()) {
            if (name.startsWith(solution + ":")
                    && mutants.stream().map(Mutant::name).noneMatch(name::equals)) {
                throw new IllegalArgumentException("a label must name a mutant, but there is no " + name
                        + "; label the survivors of " + solution + " again");
            }
        }
    }

    boolean isHarmless(Mutant mutant) {
        return harmless.getOrDefault(mutant.name(), false);
    }

    /** Returns a row of the table. Only a failed check counts, since any other loss of points may be the benchmark's fault. */
    String row(String title, List<Mutant> mutants, Results results) {
        List<Mutant> failed = mutants.stream()
                .filter(mutant -> results.has(mutant, Outcome.Status.FAILED))
                .toList();
        long harmful = harmfulAmong(mutants);
        long caught = harmfulAmong(failed);
        return String.format(
                Locale.ROOT,
                "| %s | %d | %d | %d | %d | %d | %s |",
                title,
                mutants.size(),
                mutants.size() - harmful,
                failed.size() - caught,
                harmful,
                caught,
                harmful == 0 ? "" : String.format(Locale.ROOT, "%.1f %%", 100.0 * caught / harmful));
    }

    private long harmfulAmong(List<Mutant> mutants) {
        return mutants.stream().filter(mutant -> !isHarmless(mutant)).count();
    }
}
