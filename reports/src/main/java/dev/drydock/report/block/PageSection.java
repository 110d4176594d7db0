package dev.drydock.report.block;

import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.SectionProvider;
import j2html.tags.DomContent;

/** A section that a page places or draws differently from the terminal. */
public interface PageSection extends SectionProvider {
    /** Returns its rank on the page of a run. A section that shows the answer moves up. */
    int rankOnPage(RunRecord run);

    /** Returns it for a page, given its blocks. */
    default DomContent html(RunRecord run, Section blocks, BlockHtml html) {
        return html.of(blocks);
    }
}
