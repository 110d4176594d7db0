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

/** Why requests were lost or repeated, and where the time of the others went. */
public final class WhySection implements SectionProvider {
    /** Its name. JSON leaves it out, because each variant has its causes there. */
    public static final String NAME = "why";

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

    @Override
    public List<Block> blocks(RunRecord run) {
        List<Block> blocks = new ArrayList<>(CauseTable.of(run));
        List<Times> times = Times.of(run);
        // A short screen has only the first table, and the time says more than repetitions do.
        boolean onlyRepeats = run.variants().stream()
                .flatMap(variant -> variant.causes().stream())
                .noneMatch(cause -> cause.share() > 0 || cause.fate().isLoss());
        for (int i = 0; i < times.size(); i++) {
            Block table = TimeTable.of(run, times.get(i));
            boolean tells =
                    i == 0 && (times.get(i).parts().size() > 1 || run.variants().size() > 1);
            blocks.add(tells && onlyRepeats ? 0 : blocks.size(), tells ? table : new Block.More(List.of(table)));
        }
        return blocks;
    }

    /** Returns the section for a page, which draws each table of times as bars too. */
    public DomContent html(RunRecord run, BlockHtml html) {
        List<Block> causes = CauseTable.of(run);
        List<Times> times = Times.of(run);
        CauseWords words = new CauseWords(run);
        return section(h2(title()), html.of(causes), each(times, each -> {
                    String heading = "Where the time of the " + words.things(each.of()) + " went";
                    DomContent bars = new TimeBars(run, each).html();
                    DomContent table = html.of(List.of(TimeTable.of(run, each)));
                    return each.equals(times.getFirst())
                            ? each(h3(heading), bars, details(summary("Each part, and its key"), table))
                            : details(summary(heading), bars, table);
                }))
                .withClass("why");
    }
}
