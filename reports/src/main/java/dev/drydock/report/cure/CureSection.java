package dev.drydock.report.cure;

import static j2html.TagCreator.button;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.pre;

import dev.drydock.record.RunRecord;
import dev.drydock.report.cure.CureWords.Advice;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.proxy.ProxyAdvice;
import dev.drydock.report.text.JsonText;
import dev.drydock.report.wording.LineBreaks;
import j2html.tags.DomContent;

/** The cures below the answer of a page; {@code page.js} gives the buttons their function. */
public final class CureSection {
    private CureSection() {}

    /** Returns the cures with their commands; nothing if there was no search. */
    public static DomContent of(RunRecord run) {
        return CureWords.of(run).map(CureSection::html).orElse(PageFrame.nothing());
    }

    private static DomContent html(CureWords words) {
        String lead = CureWords.joined(words.variant(), words.blame());
        return div(
                        iff(!lead.isEmpty(), PageFrame.sentence(LineBreaks.unbroken(lead))),
                        each(words.advice(), CureSection::advice))
                .withId("cures");
    }

    private static DomContent advice(Advice advice) {
        DomContent apply = button("Apply")
                .withType("button")
                .withClass("apply-cure main")
                .withData("set", JsonText.line(advice.set()))
                .isHidden();
        DomContent command = div(
                        pre(code(advice.command())),
                        iff(!advice.set().isEmpty(), apply),
                        button("Copy").withType("button").withClass("copy-cure needs-script"))
                .withClass("command");
        return div(
                        PageFrame.sentence(LineBreaks.unbroken(advice.text())),
                        iff(!advice.command().isEmpty(), command),
                        ProxyAdvice.html(advice.proxyLines()))
                .withClass(advice.set().isEmpty() ? "no-cure" : "cure");
    }
}
