package dev.drydock.verdict;

import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.OperationMeasures;
import dev.drydock.verdict.Finding.Kind;
import dev.drydock.verdict.Finding.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the findings of an answer, for every kind of run: the result, its main cause, and the gravest caveat.
 *
 * @param caveats all that overturn the result; if none does, at most one
 * @param rest what is true too, and is shown apart from the answer
 */
public record Selection(List<Finding> results, Optional<Finding> cause, List<Finding> caveats, List<Finding> rest) {
    /** Results in an answer; further measures are among the rest. A sweep has room for only one. */
    private static final int MOST_RESULTS = 2;

    /** A share of lost requests makes another needless if it is at least this part of it. */
    private static final double ALIKE = 0.9;

    /** Applies all rules to a question, and chooses among their findings. */
    public static Selection of(Question question) {
        return of(Stream.of(question.results().stream(), CauseRules.apply(question), CaveatRules.apply(question))
                .flatMap(each -> each)
                .toList());
    }

    /** Chooses among findings, of which the results and the causes come with the most important first. */
    static Selection of(List<Finding> findings) {
        List<Finding> all = merged(findings);
        List<Finding> results = new ArrayList<>(having(all, Role.RESULT));
        List<Finding> rest = new ArrayList<>();
        List<Finding> values =
                results.stream().filter(each -> each.kind() == Kind.VALUE).toList();
        int room = values.stream().anyMatch(each -> each.variants().size() > 1)
                ? 1
                : MOST_RESULTS - (results.size() - values.size());
        values.stream().skip(room).forEach(rest::add);
        results.removeAll(rest);
        List<Finding> causes = having(all, Role.CAUSE);
        Optional<Finding> cause = causes.stream().findFirst();
        // The cause of a boundary lies beyond it, and so does not speak for the points within.
        boolean apart = results.stream().anyMatch(each -> each.kind() == Kind.BOUNDARY);
        List<Finding> others = all.stream()
                .filter(each -> each.kind().role().compareTo(Role.CAUSE) > 0)
                .filter(each ->
                        apart || cause.filter(main -> covers(main, each)).isEmpty())
                .sorted(Comparator.comparing(Finding::kind).thenComparingDouble(each -> -each.weight()))
                .toList();
        int kept = Math.max(
                having(others, Role.OVERTURNS).size(),
                Math.min(1, having(others, Role.CAVEAT).size()));
        causes.stream().skip(1).filter(each -> !covers(causes.getFirst(), each)).forEach(rest::add);
        others.stream()
                .skip(kept)
                .filter(each -> causes.stream().filter(rest::contains).noneMatch(told -> covers(told, each)))
                .forEach(rest::add);
        return new Selection(results, cause, others.subList(0, kept), rest);
    }

    private static List<Finding> having(List<Finding> findings, Role role) {
        return findings.stream().filter(each -> each.kind().role() == role).toList();
    }

    private static List<Finding> merged(List<Finding> findings) {
        Map<List<Object>, List<Finding>> bySubject = new LinkedHashMap<>();
        for (Finding each : findings) {
            String thing = isOfLosses(each) ? each.summary().measure().owner() : each.subject();
            bySubject
                    .computeIfAbsent(List.of(each.kind(), thing), any -> new ArrayList<>())
                    .add(each);
        }
        return bySubject.values().stream().map(Selection::heaviest).toList();
    }

    /** Returns the heaviest, with all variants in which it is that heavy; of results and causes, the first. */
    private static Finding heaviest(List<Finding> alike) {
        Finding first = alike.getFirst();
        Role role = first.kind().role();
        if (alike.size() == 1 || role == Role.RESULT || (role == Role.CAUSE && first.kind() != Kind.BOTTLENECK)) {
            return first;
        }
        Finding most = alike.stream().reduce(first, (one, other) -> other.weight() > one.weight() ? other : one);
        Map<List<Object>, VariantRecord> variants = new LinkedHashMap<>();
        alike.stream()
                .filter(each -> each.weight() == most.weight() && each.subject().equals(most.subject()))
                .flatMap(each -> each.variants().stream())
                .forEach(variant -> variants.putIfAbsent(List.of(variant.settings(), variant.traceHash()), variant));
        return new Finding(
                most.kind(),
                most.subject(),
                most.key(),
                List.copyOf(variants.values()),
                most.weight(),
                most.explanation());
    }

    /** Returns true if a cause makes another finding needless: it names the same key, or states the same losses. */
    private static boolean covers(Finding cause, Finding other) {
        if (!isOfLosses(other)) {
            return !cause.key().isEmpty() && cause.key().equals(other.key());
        }
        return cause.explanation().orElse(null) instanceof Blame blame
                && blame.losses()
                        .filter(lost -> includes(lost.summary().measure().name(), other.subject())
                                && lost.share()
                                        >= ALIKE * other.summary().mean().value())
                        .isPresent();
    }

    private static boolean includes(String losses, String others) {
        return losses.equals(others)
                || (losses.equals(Measures.LOST_OPERATIONS)
                        && Measures.OPERATION_KINDS.stream()
                                .map(OperationMeasures::lostOf)
                                .anyMatch(others::equals));
    }

    private static boolean isOfLosses(Finding finding) {
        return finding.kind() == Kind.LEFT_OUT || finding.kind() == Kind.OTHER_LOSSES;
    }
}
