package dev.drydock.report.live;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.p;
import static j2html.TagCreator.td;
import static j2html.TagCreator.th;
import static j2html.TagCreator.tr;

import dev.drydock.record.LiveRecord.Usage;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.wording.Quantities;
import j2html.tags.DomContent;
import j2html.tags.specialized.TrTag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Table of what {@code docker stats} says of each process in the measured time, beside the utilisation of servers. */
final class ResourceTable {
    private static final String NONE = "–";

    private ResourceTable() {}

    static DomContent of(RunRecord run, LiveResults beside) {
        List<ProcessResources> processes = ProcessResources.of(run, beside);
        boolean hasLimits = beside.live().usage().stream().anyMatch(each -> each.memoryLimitBytes() > 0);
        boolean hasServers = !beside.live().servers().isEmpty();
        List<String> headings = new ArrayList<>(List.of("Process", "CPU %, mean", "CPU %, peak", "Memory, peak"));
        if (hasLimits) {
            headings.add("Share of limit");
        }
        if (hasServers) {
            headings.addAll(List.of("Utilisation, measured", "Utilisation, simulated"));
        }
        List<TrTag> rows = new ArrayList<>();
        for (ProcessResources process : processes) {
            List<Usage> samples = process.between(run.warmupNanos(), LiveData.endOfLoad(run));
            if (samples.size() > 1) {
                List<String> cells = used(samples, hasLimits);
                if (hasServers) {
                    cells.add(process.measured().map(ResourceTable::share).orElse(NONE));
                    cells.add(process.simulated().map(ResourceTable::share).orElse(NONE));
                }
                rows.add(tr(th(process.name()).attr("scope", "row"), each(cells, cell -> td(cell))));
            }
        }
        return rows.isEmpty()
                ? PageFrame.nothing()
                : div(
                        PageFrame.table(headings, rows),
                        p(note(run, beside, hasLimits)).withClass("note"));
    }

    private static List<String> used(List<Usage> samples, boolean hasLimits) {
        double peak = IntStream.range(1, samples.size())
                .mapToDouble(i -> ProcessResources.processors(samples.get(i - 1), samples.get(i)))
                .max()
                .orElseThrow();
        Usage fullest = Collections.max(samples, Comparator.comparingLong(Usage::memoryBytes));
        List<String> cells = new ArrayList<>(List.of(
                share(ProcessResources.processors(samples.getFirst(), samples.getLast())),
                share(peak),
                Quantities.format((double) fullest.memoryBytes(), Measure.Unit.BYTES)));
        if (hasLimits) {
            cells.add(
                    fullest.memoryLimitBytes() == 0
                            ? NONE
                            : share((double) fullest.memoryBytes() / fullest.memoryLimitBytes()));
        }
        return cells;
    }

    private static String share(double share) {
        return Quantities.format(share, Measure.Unit.SHARE);
    }

    private static String note(RunRecord run, LiveResults beside, boolean inContainers) {
        String note = "The table covers the load after the warm-up, in the first trial"
                + (run.variants().size() > 1 ? " of the first variant. " : ". ")
                + (inContainers
                        ? "CPU % and memory are computed as in docker stats; 100 % is one core."
                        : "100 % CPU is one core; memory is the resident set size.");
        if (beside.live().servers().isEmpty()) {
            return note;
        }
        return note + " Utilisation is the share of time that a server's cores spent on requests. "
                + (beside.live().servers().getFirst().spins()
                        ? "The servers ran busy loops, so CPU % should be about the simulated utilisation times"
                                + " the cores, plus Java and HTTP overhead."
                        : "The servers slept instead of computing, so CPU % shows only Java and HTTP overhead."
                                + " Use --spin for real CPU load.");
    }
}
