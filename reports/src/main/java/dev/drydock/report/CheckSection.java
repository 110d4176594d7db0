package dev.drydock.report;

import static j2html.TagCreator.a;
import static j2html.TagCreator.code;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.li;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.summary;
import static j2html.TagCreator.text;
import static j2html.TagCreator.ul;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.failure.FailureSection;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.wording.Detailed;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.RunVerdict;
import j2html.tags.DomContent;
import j2html.tags.specialized.DetailsTag;
import j2html.tags.specialized.LiTag;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Section with the results of expectations, invariants and the linearizability check. */
final class CheckSection {
    private CheckSection() {}

    /**
     * @param failure the section above, whose texts are not repeated
     */
    static DomContent of(RunRecord run, Optional<FailureSection> failure) {
        List<String> labels = new Labels(run).variants();
        List<Integer> listed = IntStream.range(0, labels.size())
                .filter(i -> labels.size() <= Detailed.MOST
                        || !RunVerdict.isAllWell(run.variants().get(i)))
                .boxed()
                .toList();
        int well = labels.size() - listed.size();
        return section(
                h2("Expectations and checks"),
                iff(
                        well > 0,
                        p("In " + Quantities.count((long) well) + " of " + CountText.grouped(labels.size(), "variant")
                                + ", every expectation was met and every check held.")),
                each(listed, i -> {
                    VariantRecord variant = run.variants().get(i);
                    Predicate<String> isAbove = what ->
                            failure.filter(above -> above.shows(i, what)).isPresent();
                    DomContent lists = lists(variant, isAbove);
                    return labels.size() == 1 ? lists : folded(variant, labels.get(i), lists);
                }));
    }

    private static DomContent folded(VariantRecord variant, String label, DomContent lists) {
        List<Verdict.Status> statuses = Stream.concat(
                        variant.expectations().stream().map(Expectation::status),
                        variant.verdicts().stream().map(Verdict::status))
                .toList();
        Verdict.Status worst = RunVerdict.worst(statuses);
        DetailsTag all = details(summary(sign(worst), text(" " + label)), lists);
        return worst == Verdict.Status.HELD ? all : all.attr("open");
    }

    private static DomContent lists(VariantRecord variant, Predicate<String> isAbove) {
        return div(
                iff(
                        variant.expectations().isEmpty() && variant.verdicts().isEmpty(),
                        p("There are no expectations or checks.").withClass("note")),
                ul(each(variant.expectations(), each -> expectation(each, detail(each, isAbove))))
                        .withClass("checks"),
                ul(each(variant.verdicts(), each -> verdict(each, detail(Expectation.of(each), isAbove))))
                        .withClass("checks"));
    }

    private static DomContent detail(Expectation result, Predicate<String> isAbove) {
        return span(isAbove.test(result.text())
                        ? a("see above").withHref("#" + FailureSection.ID)
                        : PageFrame.marked(result.detail()))
                .withClass("detail");
    }

    private static LiTag expectation(Expectation expectation, DomContent detail) {
        return li(sign(expectation.status()), code(expectation.text()), detail);
    }

    private static LiTag verdict(Verdict verdict, DomContent detail) {
        return li(
                RunVerdict.applies(verdict) ? sign(verdict.status()) : notApplicable(),
                span(verdict.name()).withClass("check-name"),
                detail);
    }

    private static DomContent notApplicable() {
        return span("–")
                .withClass("sign")
                .withTitle("not applicable")
                .attr("role", "img")
                .attr("aria-label", "not applicable");
    }

    private static DomContent sign(Verdict.Status status) {
        String word = switch (status) {
            case HELD -> "held";
            case BROKEN -> "broken";
            case UNDECIDED -> "undecided";
        };
        return span(RunOutcome.sign(status))
                .withClass("sign " + RunOutcome.styleClass(status))
                .withTitle(word)
                .attr("role", "img")
                .attr("aria-label", word);
    }
}
