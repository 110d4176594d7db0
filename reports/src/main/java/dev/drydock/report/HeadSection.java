package dev.drydock.report;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.header;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.strong;
import static j2html.TagCreator.text;

import dev.drydock.record.Circumstance;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.comparison.WinnerLines;
import dev.drydock.report.cure.CureSection;
import dev.drydock.report.failure.FailureSection;
import dev.drydock.report.lead.MainPicture;
import dev.drydock.report.live.LiveAnswer;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.proxy.ProxyAdvice;
import dev.drydock.report.wording.Interrupted;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.report.wording.LineBreaks;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.Setup;
import dev.drydock.verdict.RunVerdict;
import j2html.tags.DomContent;
import java.util.Optional;

/** First section: the title, the verdict, the answer or what failed, and its picture. */
final class HeadSection {
    private HeadSection() {}

    /**
     * @param beside comparison of a live run with its simulation
     */
    static DomContent of(
            RunRecord run,
            Answer answer,
            boolean live,
            Optional<LiveComparison> beside,
            Optional<FailureSection> failure) {
        String subject = Setup.of(run).subject();
        DomContent picture = MainPicture.of(run, beside);
        return header(
                        p(live ? "Drydock live run" : run.comparing() == null ? "Drydock run" : "Drydock comparison")
                                .withClass("eyebrow"),
                        h1(run.title()),
                        iff(!subject.isEmpty(), p(subject).withClass("subject")),
                        each(
                                Circumstance.BUSY.of(run).stream().toList(),
                                note -> PageFrame.sentence(note).withClass("banner undecided")),
                        outcome(run),
                        failure.map(section -> section.html(answer.text(), picture))
                                .orElseGet(() -> each(
                                        answer(Optional.of(answer.text()).filter(text -> !text.isEmpty())), picture)),
                        failure.isPresent()
                                ? answer(beside.flatMap(found -> LiveAnswer.of(run, found)))
                                : CureSection.of(run),
                        ProxyAdvice.html(WinnerLines.of(run)),
                        each(
                                answer.notices(),
                                notice -> PageFrame.sentence(notice).withClass("banner undecided")),
                        iff(LimitNotes.versions(run), PageFrame::note),
                        each(Interrupted.gaps(run), PageFrame::note),
                        PageFrame.contents())
                // The lab page lists runs by these.
                .withData("verdict", RunOutcome.word(run))
                .withData("state", state(run));
    }

    private static DomContent answer(Optional<String> sentence) {
        return sentence.<DomContent>map(answer ->
                        PageFrame.sentence(LineBreaks.unbroken(answer)).withClass("answer"))
                .orElse(PageFrame.nothing());
    }

    private static DomContent outcome(RunRecord run) {
        boolean incident =
                MainPicture.isIncident(run) && !RunVerdict.isOpen(run) && RunVerdict.status(run) == Verdict.Status.HELD;
        return div(
                        strong(incident ? "The failure and its cure were reproduced. " : RunOutcome.word(run) + " "),
                        PageFrame.marked(LineBreaks.unbroken(RunOutcome.sentence(run, false))))
                .withClass("banner " + (incident ? "open" : state(run)))
                .withId("verdict");
    }

    private static String state(RunRecord run) {
        return RunVerdict.isOpen(run) ? "open" : RunOutcome.styleClass(RunVerdict.status(run));
    }
}
