package dev.drydock.report;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Ending;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.record.course.Completeness;
import dev.drydock.report.answer.UpdateAnswer;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.block.Tables;
import dev.drydock.report.servers.MachinesSection;
import dev.drydock.report.servers.WorkloadsSection;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Interrupted;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.UpdateVerdict;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Describes the course of updates.
 *
 * @param workloads those that are updated
 * @param causes why replicas are missing meanwhile; whole sentences
 */
public record RolloutText(RunRecord record, List<String> workloads, List<String> causes) {
    private static final int MAX_EVENTS = 14;

    /**
     * Renders the update of one workload under each orchestrator.
     *
     * @param orchestrator its name if there is only one
     */
    public String render(String orchestrator, TextStyle style) {
        List<VariantRecord> begun = Variants.begun(record).variants();
        Screen screen = new Screen(style);
        screen.add(Need.EXTRA, List.of(new Block.Heading(record.title())));
        screen.say(Need.ESSENTIAL, answer()).joined().last();
        screen.add(
                Need.MAIN,
                List.of(table(begun.stream()
                        .map(variant -> row(variant, name(variant, orchestrator), workloads.getFirst()))
                        .toList())));
        record.limits().forEach(limit -> screen.say(Need.ESSENTIAL, LimitNotes.sentence(limit)));
        warn(screen, record.warnings());
        VariantRecord worst = begun.stream()
                .filter(variant -> new UpdateVerdict(variant, workloads).status() != Status.HELD)
                .findFirst()
                .orElse(begun.getFirst());
        for (VariantRecord variant : begun) {
            describeCourse(
                    screen, variant.equals(worst) ? Need.USEFUL : Need.NEVER, variant, name(variant, orchestrator));
        }
        if (record.interrupted()) {
            screen.say(Need.ESSENTIAL, "Interrupted " + Interrupted.when(record) + ".");
            Listing.ofSentences(screen, Need.MAIN, Interrupted.gaps(record)).joined();
        }
        Listing.ofSentences(
                screen,
                Need.MAIN,
                record.notes().stream()
                        .filter(note -> !record.warnings().contains(note))
                        .toList());
        LimitNotes.versions(record).ifPresent(screen::footnote);
        return screen.render();
    }

    /** Returns the sentences that say whether the updates succeed, and why replicas are missing. */
    public String answer() {
        return UpdateAnswer.of(record, workloads)
                + causes.stream().map(each -> " " + each).collect(Collectors.joining());
    }

    /** Adds warnings about an answer. */
    public static Screen.Part warn(Screen screen, List<String> warnings) {
        TextStyle style = screen.style();
        return Listing.of(
                screen,
                Need.ESSENTIAL,
                "",
                warnings.stream()
                        .map(each -> style.of(
                                        Status.UNDECIDED,
                                        Listing.lines("Warning: " + each, style).stripTrailing())
                                + '\n')
                        .toList());
    }

    /** Adds the updates of several workloads, for a run with one variant, with warnings below their times. */
    public void describe(Screen screen, List<String> warnings) {
        VariantRecord variant = record.variants().getFirst();
        screen.add(
                Need.USEFUL,
                List.of(table(
                        workloads.stream().map(each -> row(variant, each, each)).toList())));
        record.limits().forEach(limit -> screen.say(Need.ESSENTIAL, LimitNotes.sentence(limit)));
        warn(screen, warnings);
        describeCourse(screen, Need.EXTRA, variant, "");
        LimitNotes.versions(record).ifPresent(screen::footnote);
    }

    private void describeCourse(Screen screen, Need need, VariantRecord variant, String orchestrator) {
        if (variant.trials().isEmpty()) {
            return;
        }
        screen.add(need, course(variant, orchestrator));
        screen.say(need == Need.NEVER ? need : Need.MAIN, unfinished(variant)).joined();
        Section machines = MachinesSection.of(variant);
        boolean explained = !variant.equals(record.variants().getFirst());
        List<Block> blocks = machines.blocks().stream()
                .filter(each -> !(explained && each instanceof Block.Note))
                .toList();
        screen.add(
                Need.NEVER,
                BlockText.of(new Section(machines.name(), machines.title(), machines.rank(), blocks), screen.style()));
    }

    private static Block table(List<List<Cell>> rows) {
        return Tables.withoutEmptyColumns(
                List.of(
                        Column.text(""),
                        Column.number("update time"),
                        Column.number("95 % CI").ifItFits(),
                        Column.number("min. serving"),
                        Column.number("degraded for"),
                        Column.number("failed trials")),
                rows);
    }

    private static List<Cell> row(VariantRecord variant, String name, String workload) {
        String owner = workload.replace('.', '-');
        String prefix = owner + ".";
        Optional<MeasureSummary> rollout = Variants.summary(variant, prefix + Measures.ROLLOUT);
        Optional<MeasureSummary> least = Variants.summary(variant, prefix + Measures.SERVING_LEAST);
        List<Cell> row = new ArrayList<>();
        row.add(Cell.of(name));
        Optional<MeasureSummary> ended =
                rollout.filter(each -> each.censored().size() < each.samples().size());
        row.add(Cell.of(ended.map(each -> Means.value(variant, each)).orElse("unfinished")));
        row.add(Cell.of(ended.filter(each -> each.min() < each.max())
                .map(Means::interval)
                .orElse("")));
        row.add(Cell.of(
                WorkloadsSection.neverAllServed(variant, owner)
                        ? WorkloadsSection.NEVER_ALL
                        : least.map(each -> meanAndWorst(variant, each)).orElse("")));
        row.add(Cell.of(Variants.summary(variant, prefix + Measures.DEGRADED)
                .map(each -> each.max() == 0 ? "0 s" : Means.value(variant, each))
                .orElse("")));
        row.add(Cell.of(Variants.summary(variant, prefix + Measures.ROLLOUTS_FAILED)
                .map(each -> new UpdateVerdict(variant, List.of(workload)).failedTrials(workload) + " of "
                        + each.samples().size())
                .orElse("")));
        return row;
    }

    /** The mean comes first, because cures and the table of containers show it. */
    private static String meanAndWorst(VariantRecord variant, MeasureSummary share) {
        return Means.rounded(variant, share)
                + (share.min() < share.max() ? " (worst " + Quantities.percent(share.min()) + ")" : "");
    }

    private static String name(VariantRecord variant, String only) {
        return variant.settings().isEmpty()
                ? only
                : String.join(", ", variant.settings().values());
    }

    /** Events of the first trial from the request for the update until the last change to the updated workloads. */
    private List<Block> course(VariantRecord variant, String orchestrator) {
        List<TimelineEvent> all = variant.trials().getFirst().timeline();
        int last = all.size();
        while (last > 0 && !workloads.contains(all.get(last - 1).node())) {
            last--;
        }
        List<TimelineEvent> events = all.subList(0, last == 0 ? all.size() : last);
        int first = 0;
        while (first < events.size() && events.get(first).kind() != TimelineEvent.Kind.ASKED) {
            first++;
        }
        List<List<Cell>> rows = events.stream()
                .skip(first)
                .limit(MAX_EVENTS)
                .map(event -> List.of(
                        Cell.of(TimeText.seconds(event.timeNanos(), 3)),
                        Cell.of((event.node().equals("-") ? "" : event.node() + ": ") + event.text())))
                .toList();
        Block table = new Block.Table(
                List.of(
                        Column.number("time"),
                        Column.text("trial 1" + (orchestrator.isEmpty() ? "" : " under " + orchestrator))),
                rows);
        int more = events.size() - first - MAX_EVENTS;
        return more > 0 ? List.of(table, new Block.Note("and " + more + " more turning points")) : List.of(table);
    }

    /** Says what was not finished at the end of the first trial, without what the answer says about it, or its untried advice. */
    private String unfinished(VariantRecord variant) {
        String detail = variant.trials().getFirst().verdicts().stream()
                .filter(verdict -> verdict.name().equals(Completeness.NAME) && verdict.status() != Status.HELD)
                .map(Verdict::detail)
                .collect(Collectors.joining());
        return new UpdateVerdict(variant, workloads)
                .failure()
                .map(said -> detail.replace(Ending.SEPARATOR + said.explained(), "")
                        .replace(Ending.aside(said.reason()), ""))
                .orElse(detail);
    }
}
