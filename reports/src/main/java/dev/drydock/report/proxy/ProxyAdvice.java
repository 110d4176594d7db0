package dev.drydock.report.proxy;

import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.pre;

import dev.drydock.record.Json;
import dev.drydock.record.ProxyLines;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Words;
import j2html.tags.DomContent;
import java.util.List;

/** Lines for a proxy's file, with the words that lead to them. */
@Json(name = "proxyLines", value = "A change of a service, as lines for the file of its proxy.")
public record ProxyAdvice(
        @Json("The service that changes.") String service,
        @Json("The name of its proxy.") String proxy,

        @Json(value = "The contender that the lines stand for; absent for a cure.", omitEmpty = true)
        String contender,

        @Json("What the lines are, in words.") String text,

        @Json("They replace the lines for the same settings.")
        List<String> lines,

        @Json("The keys, or the policy, for which no line is known.")
        List<String> lacking) {

    /** Puts a change into words, after the sentences of a lead that may be empty. */
    public static ProxyAdvice of(ProxyLines change, String contender, String lead) {
        String rest = change.lacking().isEmpty() ? "For " : lack(change) + " For the rest in ";
        String text = change.lines().isEmpty()
                ? lack(change)
                : rest + Words.code(change.service()) + ", put this in the " + change.proxy() + " configuration:";
        return new ProxyAdvice(
                change.service(),
                change.proxy(),
                contender,
                (lead + " " + text).strip(),
                change.lines(),
                change.lacking());
    }

    /** Says that the file already has a contender. */
    public static ProxyAdvice keep(ProxyLines same, String contender, String lead) {
        String text = lead + " For " + same.service() + ", keep " + same.proxy() + "'s file as it is.";
        return new ProxyAdvice(same.service(), same.proxy(), contender, text, List.of(), List.of());
    }

    /** Says what to do if all contenders had the same result, which favours none. */
    public static ProxyAdvice untested(ProxyLines any, String contender, String label) {
        String text = label + "The choice made no difference here. Before you decide on " + any.proxy()
                + "'s file, check servers.cores of " + any.service()
                + ", and compare at peak load or with a slow server.";
        return new ProxyAdvice(any.service(), any.proxy(), contender, text, List.of(), List.of());
    }

    /** Returns the sentence about what has no line. */
    public static String lack(ProxyLines change) {
        return "No " + change.proxy() + " setting is known to match " + Words.few(change.lacking())
                + " in this configuration.";
    }

    /** Returns lines for a terminal. Those for the file are not wrapped, so that they can be pasted. */
    public static String terminal(List<ProxyAdvice> all, TextStyle style) {
        StringBuilder out = new StringBuilder();
        for (ProxyAdvice advice : all) {
            out.append(TextStyle.wrap(style.shown(advice.text), style.width(), ""))
                    .append('\n');
            advice.lines.forEach(
                    line -> out.append("  ").append(style.shown(line)).append('\n'));
        }
        return out.toString();
    }

    public static DomContent html(List<ProxyAdvice> all) {
        return each(
                all,
                advice -> div(
                        PageFrame.sentence(advice.text),
                        iff(
                                !advice.lines.isEmpty(),
                                div(pre(code(String.join("\n", advice.lines)))).withClass("command"))));
    }
}
