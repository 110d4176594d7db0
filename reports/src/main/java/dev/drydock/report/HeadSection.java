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

/** First section: the title, the answer in one sentence or what failed, its picture, and the outcome. */
final class HeadSection {
    /** An answer with more characters is set in smaller type. */
    private static final int LONG_ANSWER = 160;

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
                                note -> p(note).withClass("banner undecided")),
                        failure.map(section -> section.html(answer.text(), picture))
                                .orElseGet(() -> each(
                                        answer(Optional.of(answer.text()).filter(text -> !text.isEmpty())), picture)),
                        failure.isPresent()
                                ? answer(beside.flatMap(found -> LiveAnswer.of(run, found)))
                                : CureSection.of(run),
                        ProxyAdvice.html(WinnerLines.of(run)),
                        each(answer.notices(), notice -> p(notice).withClass("banner undecided")),
                        outcome(run),
                        iff(LimitNotes.versions(run), versions -> p(versions).withClass("note")),
                        each(Interrupted.gaps(run), gap -> p(gap).withClass("note")),
                        PageFrame.contents())
                // The lab page lists runs by these.
                .withData("verdict", RunOutcome.word(run))
                .withData("state", state(run));
    }

    private static DomContent answer(Optional<String> sentence) {
        return sentence.<DomContent>map(answer -> p(LineBreaks.unbroken(answer))
                        .withClasses("answer", iff(answer.length() > LONG_ANSWER, "long")))
                .orElse(PageFrame.nothing());
    }

    private static DomContent outcome(RunRecord run) {
        boolean incident =
                MainPicture.isIncident(run) && !RunVerdict.isOpen(run) && RunVerdict.status(run) == Verdict.Status.HELD;
        return div(
                        strong(incident ? "The failure and its cure were reproduced. " : RunOutcome.word(run) + " "),
                        text(RunOutcome.sentence(run, false)))
                .withClass("banner " + (incident ? "open" : state(run)));
    }

    private static String state(RunRecord run) {
        return RunVerdict.isOpen(run) ? "open" : RunOutcome.styleClass(RunVerdict.status(run));
    }
}
