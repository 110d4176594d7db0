package dev.drydock.report.why;

import static j2html.TagCreator.details;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.section;
import static j2html.TagCreator.summary;

import dev.drydock.record.Block;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SectionProvider;
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.wording.CauseWords;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Why requests were lost or repeated, and where the time of the others went. */
public final class WhySection implements SectionProvider {
    /** Its name. */
    public static final String NAME = "why";

    /** With more variants, the latency breakdown is folded. */
    private static final int MOST_UNFOLDED = 8;

    private final List<Block> findings;

    /** Creates the section with the findings that the answer leaves out, in sentences. */
    public WhySection(List<String> findings) {
        this.findings = findings.stream().<Block>map(Block.Sentence::new).toList();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String title() {
        return "Why";
    }

    @Override
    public int rank() {
        return 90;
    }

    /** Returns the causes, the time of the first population unless that is a single number, and the findings. */
    @Override
    public List<Block> blocks(RunRecord run) {
        if (run.search() != null) {
            return findings;
        }
        // Causes that are only of repetitions say less than where the time went.
        boolean timeFirst = run.variants().stream()
                .flatMap(variant -> variant.causes().stream())
                .noneMatch(cause -> cause.share() > 0 || cause.fate().isLoss());
        VariantCells variants = new VariantCells(run, false);
        List<Block> blocks = new ArrayList<>(CauseTable.of(run, variants));
        Times.of(run).stream()
                .limit(1)
                .filter(times -> times.parts().size() > 1 || run.variants().size() > 1)
                .forEach(times -> blocks.add(timeFirst ? 0 : blocks.size(), TimeTable.of(run, variants, times)));
        blocks.addAll(findings);
        blocks.addAll(TaskTable.of(run, variants));
        return blocks;
    }

    /** Returns the section for a page, which has the times of all populations, also as bars; empty if it has no content. */
    public Optional<DomContent> html(RunRecord run, BlockHtml html) {
        VariantCells variants = new VariantCells(run, true);
        List<Block> causes = CauseTable.of(run, variants);
        List<Times> times = Times.of(run);
        if (findings.isEmpty() && causes.isEmpty() && times.isEmpty()) {
            return Optional.empty();
        }
        CauseWords words = new CauseWords(run);
        return Optional.of(section(
                        h2(title()),
                        html.of(findings),
                        html.of(causes),
                        html.of(TaskTable.of(run, variants)),
                        each(times, each -> {
                            String heading = "Latency breakdown: " + words.things(each.of());
                            DomContent bars = new TimeBars(run, each).html();
                            DomContent table = html.of(List.of(TimeTable.of(run, variants, each)));
                            return each.equals(times.getFirst())
                                            && run.variants().size() <= MOST_UNFOLDED
                                    ? each(h3(heading), bars, details(summary("Parts and their settings"), table))
                                    : details(summary(heading), bars, table).withClass("printed");
                        }))
                .withClass("why"));
    }
}
