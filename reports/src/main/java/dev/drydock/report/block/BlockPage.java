package dev.drydock.report.block;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.header;
import static j2html.TagCreator.main;
import static j2html.TagCreator.strong;

import dev.drydock.record.Section;
import dev.drydock.record.Verdict;
import dev.drydock.report.page.PageFrame;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A page without scripts that has a verdict and sections, for answers that are not the report of a run. */
public final class BlockPage {
    private BlockPage() {}

    /**
     * Renders the page.
     *
     * @param answer sentences, of which the first is the verdict
     * @param sections without figures
     * @param version of Drydock
     */
    public static String render(
            String title, Verdict.Status status, List<String> answer, List<Section> sections, String version) {
        BlockHtml blocks = new BlockHtml();
        return PageFrame.render(
                title,
                PageFrame.resource(BlockPage.class, "/dev/drydock/report/report.css"),
                List.of(),
                Optional.empty(),
                Map.of(),
                version,
                header(
                        h1(title),
                        div(
                                        strong(PageFrame.marked(answer.getFirst())),
                                        each(answer.subList(1, answer.size()), PageFrame::sentence))
                                .withClass("banner " + status.name().toLowerCase(Locale.ROOT))),
                main(each(sections, blocks::of)));
    }
}
