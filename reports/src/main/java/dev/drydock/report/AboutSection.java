package dev.drydock.report;

import static j2html.TagCreator.a;
import static j2html.TagCreator.dd;
import static j2html.TagCreator.div;
import static j2html.TagCreator.dl;
import static j2html.TagCreator.dt;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.text;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.RunRecord;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.text.WebLinks;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Setup;
import dev.drydock.report.wording.VariantWords;
import j2html.tags.DomContent;
import j2html.tags.specialized.PTag;
import java.util.List;
import java.util.Optional;

/** Section with the scenario's question and set-up, and the size of the run. */
final class AboutSection {
    private AboutSection() {}

    static DomContent of(RunRecord run, boolean live) {
        return section(
                h2("About this run"),
                each(paragraphs(run.about()), paragraph -> linked(paragraph)),
                dl(
                                fact(live ? "Duration" : "Simulated time", VariantWords.durations(run)),
                                iff(start(run), start -> fact("Start", start)),
                                fact(
                                        "Warm-up",
                                        run.warmupNanos() == 0 ? "none" : Quantities.plainTime(run.warmupNanos())),
                                iff(Setup.of(run).network(), network -> fact("Network", network)),
                                iff(LimitNotes.library(run), library -> fact("Library", library)),
                                iff(LimitNotes.systems(run), systems -> fact("Modelled on", systems)),
                                fact("Trials", trials(run)),
                                fact("Seed", Long.toString(run.seed())))
                        .withClass("facts"),
                each(
                        run.notes().stream()
                                .filter(note -> !run.warnings().contains(note))
                                .toList(),
                        PageFrame::note));
    }

    private static DomContent linked(String paragraph) {
        PTag shown = p().withClass("about");
        List<String> pieces = WebLinks.split(paragraph);
        for (int i = 0; i < pieces.size(); i++) {
            String piece = pieces.get(i);
            shown.with(
                    i % 2 == 0
                            ? text(piece)
                            : a(piece).withHref(piece).withTarget("_blank").withRel("noopener noreferrer"));
        }
        return shown;
    }

    /** Says how long before time 0 the system was started; empty if it never was. */
    private static Optional<String> start(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> variant.trials().stream())
                .filter(trial -> trial.beginning() != null)
                .map(trial -> trial.beginning().earlierNanos())
                .max(Long::compare)
                .map(nanos -> "up to " + Quantities.plainTime(nanos) + " before time 0");
    }

    private static List<String> paragraphs(String about) {
        return about.strip()
                .lines()
                .reduce("", (all, line) -> all + (line.isBlank() ? "\n" : line + " "))
                .lines()
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static String trials(RunRecord run) {
        int variants = run.variants().size();
        String each = VariantWords.trialsEach(run, CountText::grouped)
                + (run.interrupted() ? " of " + Quantities.count(run.trialsPlanned()) : "");
        return variants == 1 ? each : each + " for each of " + variants + " variants";
    }

    private static DomContent fact(String name, String value) {
        return div(dt(name), dd(value));
    }
}
