package dev.drydock.report;

import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.record.course.Completeness;
import dev.drydock.report.answer.UpdateAnswer;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.servers.MachinesSection;
import dev.drydock.report.servers.WorkloadsSection;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.text.TextTable;
import dev.drydock.report.text.TextTable.Cell;
import dev.drydock.report.wording.Interrupted;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.UpdateVerdict;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Text report on the course of an update under each orchestrator. */
public final class RolloutText {
    private static final List<String> COLUMNS =
            List.of("", "update time", "95 % CI", "min. serving", "degraded for", "failed trials");
    /** Columns omitted on narrow terminals: the interval, and the time with too few replicas. */
    private static final List<Integer> SPARE = List.of(2, 4);

    private static final int MAX_EVENTS = 14;
    /** Indent of an event's text, which aligns it after the time. */
    private static final String INDENT = " ".repeat(14);

    private RolloutText() {}

    /**
     * Renders the update of one workload.
     *
     * @param workload that is updated
     */
    public static String render(RunRecord record, String workload, TextStyle style) {
        List<VariantRecord> begun = Variants.begun(record).variants();
        TextTable table = new TextTable();
        table.add(COLUMNS.stream().map(each -> new Cell(each, style::faint)).toList());
        for (VariantRecord variant : begun) {
            table.add(row(variant, name(variant), workload));
        }
        table.fit(style.width(), SPARE);
        StringBuilder text = new StringBuilder();
        text.append(style.bold(record.title()))
                .append('\n')
                .append(answer(record, List.of(workload), style))
                .append('\n')
                .append(table.render())
                .append(warnings(record.warnings(), style));
        for (VariantRecord variant : begun) {
            text.append('\n')
                    .append(style.bold(name(variant)))
                    .append('\n')
                    .append(course(variant, List.of(workload), style.width()));
            String machines = BlockText.of(MachinesSection.of(variant), style).stripTrailing();
            text.append(machines.isEmpty() ? "" : '\n' + machines + '\n');
        }
        if (record.interrupted()) {
            text.append("\nInterrupted ").append(Interrupted.when(record)).append(".\n");
            Interrupted.gaps(record).forEach(gap -> text.append(gap).append('\n'));
        }
        return text.toString();
    }

    /** Renders the sentences that say whether the updates of these workloads succeed. */
    public static String answer(RunRecord record, List<String> workloads, TextStyle style) {
        return TextStyle.wrap(style.shown(UpdateAnswer.of(record, workloads)), style.width(), "") + '\n';
    }

    /** Renders warnings about an answer, after an empty line; empty if there are none. */
    public static String warnings(List<String> warnings, TextStyle style) {
        return warnings.stream()
                .map(each ->
                        style.of(Status.UNDECIDED, TextStyle.wrap(style.shown("Warning: " + each), style.width(), ""))
                                + '\n')
                .collect(Collectors.joining("", warnings.isEmpty() ? "" : "\n", ""));
    }

    /** Renders the updates of several workloads, for a run with one variant, with warnings below their times. */
    public static String renderAll(RunRecord record, List<String> workloads, List<String> warnings, TextStyle style) {
        VariantRecord variant = record.variants().getFirst();
        TextTable table = new TextTable();
        table.add(COLUMNS.stream().map(each -> new Cell(each, style::faint)).toList());
        for (String workload : workloads) {
            table.add(row(variant, workload, workload));
        }
        table.fit(style.width(), SPARE);
        return table.render()
                + warnings(warnings, style)
                + '\n'
                + course(variant, workloads, style.width())
                + '\n'
                + BlockText.of(MachinesSection.of(variant), style);
    }

    private static List<Cell> row(VariantRecord variant, String name, String workload) {
        String owner = workload.replace('.', '-');
        String prefix = owner + ".";
        Optional<MeasureSummary> rollout = measure(variant, prefix + Measures.ROLLOUT);
        Optional<MeasureSummary> least = measure(variant, prefix + Measures.SERVING_LEAST);
        List<Cell> row = new ArrayList<>();
        row.add(Cell.of(name));
        Optional<MeasureSummary> ended =
                rollout.filter(each -> each.censored().size() < each.samples().size());
        row.add(Cell.of(ended.map(each -> Means.value(variant, each)).orElse("unfinished")));
        row.add(Cell.of(ended.map(Means::interval).orElse("")));
        row.add(Cell.of(
                WorkloadsSection.neverAllServed(variant, owner)
                        ? WorkloadsSection.NEVER_ALL
                        : least.map(each -> Quantities.percent(each.min())).orElse("")));
        row.add(Cell.of(measure(variant, prefix + Measures.DEGRADED)
                .map(each -> Means.value(variant, each))
                .orElse("")));
        row.add(Cell.of(measure(variant, prefix + Measures.ROLLOUTS_FAILED)
                .map(each -> new UpdateVerdict(variant, List.of(workload)).failedTrials(workload) + " of "
                        + each.samples().size())
                .orElse("")));
        return row;
    }

    private static String name(VariantRecord variant) {
        return variant.settings().isEmpty()
                ? "update"
                : String.join(", ", variant.settings().values());
    }

    private static Optional<MeasureSummary> measure(VariantRecord variant, String name) {
        return variant.summary().stream()
                .filter(each -> each.measure().name().equals(name))
                .findFirst();
    }

    /** Events of the first trial from the request for the update until the last change to the updated workloads. */
    private static String course(VariantRecord variant, List<String> updated, int width) {
        if (variant.trials().isEmpty()) {
            return "";
        }
        List<TimelineEvent> all = variant.trials().getFirst().timeline();
        int last = all.size();
        while (last > 0 && !updated.contains(all.get(last - 1).node())) {
            last--;
        }
        List<TimelineEvent> events = all.subList(0, last == 0 ? all.size() : last);
        int first = 0;
        while (first < events.size() && events.get(first).kind() != TimelineEvent.Kind.ASKED) {
            first++;
        }
        TextTable table = new TextTable();
        long from = first < events.size() ? events.get(first).timeNanos() : 0;
        for (TimelineEvent event : events.stream().skip(first).limit(MAX_EVENTS).toList()) {
            String words = (event.node().equals("-") ? "" : event.node() + ": ") + event.text();
            table.add(List.of(Cell.of("  " + padded(Quantities.plainTime(event.timeNanos() - from))
                    + TextStyle.wrap(words, width - INDENT.length(), INDENT))));
        }
        int more = events.size() - first - MAX_EVENTS;
        return table.render()
                + (more > 0 ? "  and " + more + " more turning points\n" : "")
                + unfinished(variant, width);
    }

    /** Lists what was not finished at the end of the first trial, with the reason; empty if everything was. */
    private static String unfinished(VariantRecord variant, int width) {
        return variant.trials().getFirst().verdicts().stream()
                .filter(verdict -> verdict.name().equals(Completeness.NAME) && verdict.status() != Status.HELD)
                .map(verdict -> "  " + TextStyle.wrap(verdict.detail(), width - 2, "  ") + '\n')
                .collect(Collectors.joining());
    }

    private static String padded(String time) {
        return time + " ".repeat(Math.max(1, 12 - time.length()));
    }
}
