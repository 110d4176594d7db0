package dev.drydock.report.page;

import static j2html.TagCreator.body;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.footer;
import static j2html.TagCreator.html;
import static j2html.TagCreator.meta;
import static j2html.TagCreator.noscript;
import static j2html.TagCreator.p;
import static j2html.TagCreator.rawHtml;
import static j2html.TagCreator.script;
import static j2html.TagCreator.span;
import static j2html.TagCreator.style;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.title;
import static j2html.TagCreator.tr;

import dev.drydock.report.wording.LineBreaks;
import j2html.TagCreator;
import j2html.tags.DomContent;
import j2html.tags.specialized.DivTag;
import j2html.tags.specialized.HeadTag;
import j2html.tags.specialized.PTag;
import j2html.tags.specialized.TrTag;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Frame of all HTML pages. Each page is a single file that loads nothing. Its content security policy allows only the
 * page's own scripts, by their hashes, so that texts from users' files cannot run code.
 */
public final class PageFrame {
    private PageFrame() {}

    /**
     * Renders a complete page.
     *
     * @param scripts in order of execution
     * @param charts the library that the scripts may run
     * @param data JSON for the scripts, by element id
     * @param version of Drydock that produced the data
     */
    public static String render(
            String title,
            String styles,
            List<String> scripts,
            Optional<ChartLibrary> charts,
            Map<String, String> data,
            String version,
            DomContent... content) {
        SortedMap<String, String> elements = new TreeMap<>(data);
        charts.ifPresent(library -> elements.put(ChartLibrary.ID, "\"" + library.base64() + "\""));
        String page = html(
                        head(title, styles, hashes(scripts, charts)),
                        body(
                                each(content),
                                footer(p("Drydock " + version + ". This page is a single file that works offline.")),
                                each(
                                        elements,
                                        (id, json) -> script(rawHtml(json))
                                                .withType("application/json")
                                                .withId(id)),
                                each(scripts, text -> script(rawHtml(text)))))
                .withLang("en")
                .render();
        return "<!DOCTYPE html>\n" + Contents.filled(page) + "\n";
    }

    /** Wraps a script in a scope. */
    public static String scoped(String script) {
        return "(function () {\n'use strict';\n" + script + "}());\n";
    }

    /**
     * Renders the head of a page.
     *
     * @param hashes source expressions for everything that the page may run
     */
    private static HeadTag head(String title, String styles, String hashes) {
        String policy = "default-src 'none'; base-uri 'none'; form-action 'none'; img-src data:; "
                + "style-src 'unsafe-inline'; script-src " + hashes;
        return TagCreator.head(
                meta().withCharset("utf-8"),
                meta().attr("http-equiv", "Content-Security-Policy").withContent(policy),
                meta().withName("viewport").withContent("width=device-width, initial-scale=1"),
                meta().withName("color-scheme").withContent("light dark"),
                title(title + " – Drydock"),
                style(rawHtml(styles)),
                noscript(style(rawHtml(".needs-script { display: none }"))));
    }

    private static String hashes(List<String> scripts, Optional<ChartLibrary> charts) {
        return Stream.concat(scripts.stream().map(PageFrame::hash), charts.map(ChartLibrary::hash).stream())
                .collect(Collectors.joining(" "));
    }

    /** Returns the source expression for a script in a content security policy. */
    public static String hash(String script) {
        return hash(script.getBytes(StandardCharsets.UTF_8));
    }

    static String hash(byte[] script) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(script);
            return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }

    /** Reads a text resource, such as a script. */
    public static String resource(Class<?> beside, String name) {
        return new String(bytes(beside, name), StandardCharsets.UTF_8).replace("\r\n", "\n");
    }

    static byte[] bytes(Class<?> beside, String name) {
        try (InputStream in = beside.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the program is incomplete: " + name + " is missing");
            }
            return in.readAllBytes();
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    /** Table that scrolls horizontally if the page is too narrow. */
    public static DivTag table(List<String> headings, List<TrTag> rows) {
        return div(TagCreator.table(
                        thead(tr(each(headings, name -> th(name).attr("scope", "col")))),
                        tbody(each(rows, row -> row))))
                .withClass("scroll")
                .attr("tabindex", "0");
    }

    /** Returns a section of which only the heading shows, until it is clicked, linked to or printed. */
    public static DomContent folded(DomContent section) {
        String html = section.render();
        int from = html.indexOf("<h2>");
        int until = html.indexOf("</h2>") + "</h2>".length();
        return from < 0 || html.startsWith("</summary>", until)
                ? section
                : rawHtml(html.substring(0, from) + "<details class=\"fold\"><summary>" + html.substring(from, until)
                        + "</summary>" + html.substring(until, html.lastIndexOf("</section>"))
                        + "</details></section>");
    }

    /** Place of the list of contents, which long pages get. */
    public static DomContent contents() {
        return rawHtml(Contents.PLACE);
    }

    /** Empty content, for a section that has nothing to show. */
    public static DomContent nothing() {
        return rawHtml("");
    }

    /** Returns a remark; nothing if it is empty. */
    public static DomContent note(String text) {
        return text.isEmpty() ? nothing() : sentence(LineBreaks.unbroken(text)).withClass("note");
    }

    /** Returns a command whose words stay whole, because a browser would break {@code --trial} after its first dash. */
    public static DomContent command(String words) {
        return code(each(List.of(words.split("(?<= )")), word -> span(word)));
    }

    /** Returns a paragraph of {@link #marked} text. */
    public static PTag sentence(String text) {
        return p(marked(text));
    }

    /** Escapes a text, and sets what is between two backticks as code, with ordinary spaces so that it can be pasted. */
    public static DomContent marked(String text) {
        String[] parts = text.split("`", -1);
        return each(IntStream.range(0, parts.length)
                .mapToObj(i -> i % 2 == 1 && i < parts.length - 1
                        ? code(parts[i].replace('\u00a0', ' '))
                        : TagCreator.text("`".repeat(i % 2) + parts[i])));
    }
}
