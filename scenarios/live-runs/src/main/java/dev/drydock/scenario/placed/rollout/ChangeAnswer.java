package dev.drydock.scenario.placed.rollout;

import dev.drydock.manifest.Omissions;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.report.RolloutText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.block.Tables;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.WorkloadNames;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Outcome;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Workload;
import dev.drydock.scenario.placed.rollout.ChangeResult.Agreement;
import dev.drydock.scenario.placed.rollout.ChangeResult.Aspect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the result of a change into a table and an answer. */
public record ChangeAnswer(ChangeResult result) {

    /**
     * Returns the table and the answer for a terminal.
     *
     * @param drained the name of the machine, if the change is a drain
     */
    public String render(Optional<String> drained, TextStyle style) {
        Screen screen = new Screen(style);
        screen.add(Need.MAIN, List.of(new Block.Heading("The " + result.change()), table()));
        result.version()
                .ifPresent(version -> screen.say(
                        Need.ESSENTIAL,
                        "The controllers of Kubernetes " + version + " are real; nodes and pods are simulated."));
        List<String> reasons = new ArrayList<>();
        result.real().filter(real -> !real.reason().isEmpty()).ifPresent(real -> reasons.add(sentence("Real: ", real)));
        if (!worst().reason().isEmpty()) {
            reasons.add(sentence(result.real().isPresent() ? "Model: " : "Cause: ", worst()));
        }
        long idle = result.model().stream()
                .filter(each -> each.succeeds() && each.workloads().stream().allMatch(pods -> pods.toEvict() == 0))
                .count();
        if (idle > 0 && drained.isPresent()) {
            reasons.add("In " + CountText.of(idle, "trial") + ", " + drained.get() + " had no pods to evict.");
        }
        result.failures().stream()
                .skip(answersWithFailure() ? 1 : 0)
                .forEach(each -> reasons.add("Also, " + each + "."));
        Listing.ofSentences(screen, Need.ESSENTIAL, reasons);
        RolloutText.warn(screen, result.warnings());
        screen.say(Need.ESSENTIAL, answer()).last();
        screen.hint("With --full or --json, a run prints everything.");
        return screen.render();
    }

    private static String sentence(String start, ChangeCourse course) {
        return start + course.reason() + (course.reason().endsWith(".") ? "" : ".");
    }

    private ChangeCourse worst() {
        return result.model().stream()
                .filter(each -> !each.succeeds())
                .min(Comparator.comparing(each -> each.outcome() == Outcome.UNDECIDED))
                .orElse(result.model().getFirst());
    }

    private Block table() {
        List<List<Cell>> rows = new ArrayList<>();
        rows.add(row("outcome", ChangeAnswer::outcomes));
        List<ChangeCourse> all =
                Stream.concat(result.model().stream(), result.real().stream()).toList();
        if (all.stream().anyMatch(each -> each.outcome() == Outcome.DONE)) {
            boolean always = all.stream().allMatch(each -> each.outcome() == Outcome.DONE);
            rows.add(row(always ? "duration" : "duration, if done", ChangeAnswer::duration));
        }
        // These end the wait, so the counts would be those of an arbitrary moment.
        boolean cut =
                all.stream().anyMatch(each -> each.outcome() == Outcome.REFUSED || each.outcome() == Outcome.CRASHING);
        for (Workload workload : cut ? List.<Workload>of() : worst().workloads()) {
            String name = workload.name();
            List<Workload> seen = all.stream().map(each -> each.workload(name)).toList();
            if (seen.stream().anyMatch(each -> each.toEvict() > 0)) {
                rows.add(row(name + ": pods to evict", of -> count(of, name, Workload::toEvict)));
            }
            if (seen.stream().anyMatch(Workload::isAffected)) {
                rows.add(row(
                        name + ": fewest ready",
                        of -> count(of, name, Workload::fewestReady) + " (" + count(of, name, Workload::readyBefore)
                                + " before)"));
            }
            if (seen.stream().anyMatch(each -> each.readyAfter() != each.readyBefore())) {
                rows.add(row(name + ": ready at the end", of -> count(of, name, Workload::readyAfter)));
            }
            if (seen.stream().anyMatch(each -> !each.sizes().isEmpty())) {
                rows.add(row(name + ": wanted pods", of -> steps(of.getFirst().workload(name))));
            }
            if (seen.stream().anyMatch(each -> each.sizes().size() > 1)) {
                rows.add(row(name + ": most wanted at once", of -> count(of, name, Workload::peak)));
            }
        }
        return Tables.withoutEmptyColumns(
                List.of(
                        Column.text(""),
                        Column.text("model, " + CountText.of(result.model().size(), "trial")),
                        Column.text("real")),
                rows);
    }

    private List<Cell> row(String what, Function<List<ChangeCourse>, String> value) {
        return List.of(
                Cell.of(what),
                Cell.of(value.apply(result.model())),
                Cell.of(result.real().map(real -> value.apply(List.of(real))).orElse("")));
    }

    private static String outcomes(List<ChangeCourse> courses) {
        Map<String, Long> counts = courses.stream()
                .collect(Collectors.groupingBy(ChangeAnswer::outcome, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(each -> (counts.size() > 1 ? each.getValue() + " " : "") + each.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String outcome(ChangeCourse course) {
        return course.outcome() == Outcome.DONE && !course.succeeds()
                ? "evicted but not back"
                : course.outcome().name().toLowerCase(Locale.ROOT);
    }

    private static String duration(List<ChangeCourse> courses) {
        return range(
                courses.stream()
                        .filter(each -> each.outcome() == Outcome.DONE)
                        .mapToLong(ChangeCourse::nanos)
                        .summaryStatistics(),
                nanos -> TimeText.seconds(nanos, 1));
    }

    private static String count(List<ChangeCourse> courses, String workload, ToLongFunction<Workload> count) {
        return range(
                courses.stream()
                        .map(each -> each.workload(workload))
                        .mapToLong(count)
                        .summaryStatistics(),
                Long::toString);
    }

    private static String range(LongSummaryStatistics values, LongFunction<String> format) {
        return values.getCount() == 0
                ? "-"
                : Stream.of(values.getMin(), values.getMax())
                        .map(format::apply)
                        .distinct()
                        .collect(Collectors.joining(" to "));
    }

    private static String steps(Workload workload) {
        List<String> steps = workload.sizes().stream().map(ChangeAnswer::sizes).toList();
        if (steps.size() > 1) {
            return steps.getFirst() + " ... " + steps.getLast();
        }
        return steps.isEmpty() ? "unchanged" : steps.getFirst();
    }

    private static String sizes(ChangeCourse.Sizes sizes) {
        if (sizes.updated() == 0) {
            return Integer.toString(sizes.old());
        }
        return (sizes.old() == 0 ? "" : sizes.old() + " old, ") + sizes.updated() + " new";
    }

    /** A course that fails comes first, because it was observed. */
    private boolean answersWithFailure() {
        ChangeCourse course = result.real().orElseGet(this::worst);
        return !result.failures().isEmpty()
                && result.differences().isEmpty()
                && (course.succeeds() || course.outcome() == Outcome.UNDECIDED);
    }

    String answer() {
        if (answersWithFailure()) {
            return "Failed: " + result.failures().getFirst() + ".";
        }
        ChangeCourse course = result.real().orElseGet(this::worst);
        boolean open = course.outcome() == Outcome.UNDECIDED
                || (course.succeeds() && result.agreement().equals(Optional.of(Agreement.UNDECIDED)));
        String start = open ? "Undecided: the " : "Failed: the ";
        return (result.succeeds() ? "The " : start) + result.change() + " " + ending(course) + comparison(course);
    }

    private String ending(ChangeCourse course) {
        String where = result.real().isPresent() ? " on Kubernetes" : "";
        return switch (course.outcome()) {
            case DONE ->
                (result.real().isPresent() ? "took " + duration(List.of(course)) : "takes " + duration(result.model()))
                        + where
                        + shortage(course);
            case STUCK -> "is stuck" + where;
            case REFUSED -> "is refused" + where;
            case CRASHING -> "brings pods that become ready and then fail";
            case UNDECIDED -> "was still waiting for pods" + where + " when the time was up";
        };
    }

    private static String shortage(ChangeCourse course) {
        List<String> all = course.leftShort().stream()
                .map(each ->
                        each.name() + " with " + each.readyAfter() + " of " + CountText.of(each.readyBefore(), "pod"))
                .toList();
        return all.isEmpty() ? "" : ", but leaves " + Omissions.listed(all) + " ready";
    }

    private String comparison(ChangeCourse course) {
        if (course.outcome() == Outcome.UNDECIDED || worst().outcome() == Outcome.UNDECIDED) {
            return "; wait longer with --for.";
        }
        long failed = result.model().stream().filter(each -> !each.succeeds()).count();
        boolean luck = failed > 0 && failed < result.model().size();
        String share = failed + " of " + result.model().size() + " trials";
        if (result.real().isEmpty()) {
            return luck ? ". It fails in " + share + "." : outage();
        } else if (!result.differences().isEmpty()) {
            return "; the model differs in "
                    + ListText.of(
                            result.differences().stream()
                                    .map(ChangeAnswer::words)
                                    .toList(),
                            "and") + ".";
        } else if (course.outcome() == Outcome.CRASHING) {
            return ". Pods are simulated, so Kubernetes cannot confirm that.";
        } else if (luck) {
            return ". That depends on luck: in the model it fails in " + share + ".";
        }
        return result.slowOnBusyHost()
                ? ". The model predicts its course, but less time; this host was too busy to judge that."
                : ", as the model predicts" + outage();
    }

    /** Ends the answer, and names the workloads that a successful change takes down for a while. */
    private String outage() {
        List<String> down = result.real().map(List::of).orElse(result.model()).stream()
                .filter(ChangeCourse::succeeds)
                .flatMap(each -> each.workloads().stream())
                .filter(each -> each.readyBefore() > 0 && each.fewestReady() == 0 && each.readyAfter() > 0)
                .map(Workload::name)
                .distinct()
                .toList();
        return down.isEmpty() ? "." : ". It can leave " + WorkloadNames.of(down) + " without a ready pod for a while.";
    }

    private static String words(Aspect aspect) {
        return switch (aspect) {
            case OUTCOME -> "the outcome";
            case FEWEST_READY -> "the fewest ready pods";
            case READY_AFTER -> "the ready pods at the end";
            case SIZES -> "the wanted pods";
            case DURATION -> "the duration";
        };
    }
}
