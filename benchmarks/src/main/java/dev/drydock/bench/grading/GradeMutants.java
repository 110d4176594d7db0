package dev.drydock.bench.grading;

import dev.drydock.bench.grading.Results.Result;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Method;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Grades the mutants of correct solutions of the Raft lab, and prints a table of how many fail a check.
 *
 * <p>Arguments: the rubric, the labels, a file for the results, a regular expression, and the folder of each solution. If the
 * expression is empty, it grades the solutions and all mutants that have no result yet. Otherwise it grades the mutants whose names
 * contain a match, with or without a result. The grader compiles only against jars whose names begin with {@code drydock-}.
 */
public final class GradeMutants {
    private final Points points;
    private final Labels labels;
    private final Results results;
    private final Pattern chosen;

    private GradeMutants(String[] arguments) throws IOException {
        points = Points.read(Path.of(arguments[0]));
        labels = new Labels(Files.readAllLines(Path.of(arguments[1])));
        results = new Results(Path.of(arguments[2]));
        chosen = Pattern.compile(arguments[3]);
    }

    /** Fails if a solution itself loses a point. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length < 5) {
            throw new IllegalArgumentException(
                    "the arguments must be POINTS LABELS RESULTS REGEX SOLUTION..., not " + List.of(arguments));
        }
        new GradeMutants(arguments).run(List.of(arguments).subList(4, arguments.length));
    }

    private void run(List<String> folders) throws IOException {
        System.out.println(Labels.HEADING);
        List<Mutant> all = new ArrayList<>();
        for (String folder : folders) {
            try (Solution solution = new Solution(points, Path.of(folder))) {
                Mutant original = solution.build();
                List<Mutant> graded = gradeAll(solution, original);
                print("`" + original.name() + "`", graded);
                all.addAll(graded);
            }
        }
        print("all", all);
        for (Mutant mutant : all) {
            if (!labels.isHarmless(mutant) && !results.has(mutant, Outcome.Status.FAILED)) {
                System.err.println("missed " + mutant.name() + ": " + mutant.change() + ": " + mutant.line());
            }
        }
    }

    private void print(String title, List<Mutant> mutants) {
        if (!mutants.isEmpty()) {
            System.out.println(labels.row(title, mutants, results));
        }
    }

    private List<Mutant> gradeAll(Solution solution, Mutant original) throws IOException {
        List<Mutant> all = Mutant.allOf(
                original.name(), solution.source(), original.bytes().get());
        labels.requireAmong(original.name(), all);
        boolean isWhole = chosen.pattern().isEmpty();
        if (isWhole && !results.has(original, Outcome.Status.PASSED)) {
            Result control = grade(solution, original);
            if (control.status() != Outcome.Status.PASSED) {
                throw new IllegalStateException(original.name() + " must pass every check, but has " + control);
            }
        }
        List<Mutant> mutants = all.stream()
                .filter(mutant -> chosen.matcher(mutant.name()).find())
                .toList();
        for (Mutant mutant : mutants) {
            if (!isWhole || results.of(mutant).isEmpty()) {
                grade(solution, mutant);
            }
        }
        return mutants;
    }

    private Result grade(Solution solution, Mutant mutant) throws IOException {
        Result result = solution.grade(mutant, likeliestFirst(mutant));
        results.add(mutant, result);
        System.err.println(mutant.name() + " " + result.status() + " " + result.check());
        return result;
    }

    /** A check that fails ends early, so the cheapest are those that are likely to fail. */
    private List<Check> likeliestFirst(Mutant mutant) {
        Optional<String> last = results.of(mutant).map(Result::check);
        return points.checks().stream()
                .sorted(Comparator.comparing((Check check) -> check.optional() != mutant.saves())
                        .thenComparing(check -> !last.equals(Optional.of(check.name())))
                        .thenComparing(check -> !searchesAllRules(check)))
                .toList();
    }

    private static boolean searchesAllRules(Check check) {
        return check.method() instanceof Method.Searches
                && check.options().stream().noneMatch(option -> option.startsWith("rules="));
    }
}
