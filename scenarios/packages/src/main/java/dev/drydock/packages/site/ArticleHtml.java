package dev.drydock.packages.site;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableHead;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlNodeRendererContext;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.html.HtmlWriter;

/** Renders the nodes for which the site needs more than the library's HTML. */
record ArticleHtml(HtmlNodeRendererContext context, Function<Node, String> anchors, LabLinks lab)
        implements NodeRenderer {
    /** Code up to this length is never broken at a hyphen or a blank. */
    private static final int SHORT_CODE = 28;

    /** The space between a number and its unit or bound, at which a line must not break. */
    private static final Pattern INSIDE_QUANTITY = Pattern.compile("(?<=\\d) (?=%|(?:[nµm]?s|[KMG]i?B)\\b)|(?<=[≤≥]) ");

    /** A cell with more characters never becomes a narrow column. On a phone, each row of its table is a paragraph. */
    private static final int LONG_CELL = 40;

    /**
     * Returns the HTML of a document.
     *
     * @param anchors returns the anchor of a node, or null
     */
    static String of(Node document, Function<Node, String> anchors, LabLinks lab) {
        return HtmlRenderer.builder()
                .nodeRendererFactory(context -> new ArticleHtml(context, anchors, lab))
                .extensions(Markdown.EXTENSIONS)
                .attributeProviderFactory(context -> (node, tag, attributes) -> {
                    if (anchors.apply(node) != null) {
                        attributes.put("id", anchors.apply(node));
                    } else if (node instanceof Code code && code.getLiteral().length() <= SHORT_CODE) {
                        attributes.put("class", "short");
                    } else if (node instanceof Link link
                            && link.getDestination().startsWith(lab.page())) {
                        attributes.put("title", "Opens in the lab");
                    }
                })
                .build()
                .render(document);
    }

    @Override
    public Set<Class<? extends Node>> getNodeTypes() {
        return Set.of(
                Heading.class,
                FencedCodeBlock.class,
                IndentedCodeBlock.class,
                TableBlock.class,
                TableCell.class,
                Text.class);
    }

    @Override
    public void render(Node node) {
        HtmlWriter html = context.getWriter();
        if (node instanceof Text text) {
            html.text(INSIDE_QUANTITY.matcher(text.getLiteral()).replaceAll("\u00a0"));
            return;
        }
        html.line();
        if (node instanceof Heading heading) {
            heading(heading, html);
        } else if (node instanceof FencedCodeBlock block) {
            block(block.getInfo(), block.getLiteral(), html);
        } else if (node instanceof IndentedCodeBlock block) {
            block("", block.getLiteral(), html);
        } else if (node instanceof TableCell cell) {
            cell(cell, html);
        } else {
            // A keyboard can scroll only what has the focus.
            html.raw("<div class=\"table\" tabindex=\"0\"><table>");
            Markdown.children(node).stream()
                    .filter(part ->
                            !(part instanceof TableHead) || !Markdown.text(part).isEmpty())
                    .forEach(context::render);
            html.raw("</table></div>");
        }
        html.line();
    }

    /** A heading links to itself, so that its address can be copied. */
    private void heading(Heading heading, HtmlWriter html) {
        boolean isLink =
                heading.getLevel() > 1 && Markdown.all(heading, Link.class).isEmpty();
        html.tag("h" + heading.getLevel(), Collections.singletonMap("id", anchors.apply(heading)));
        if (isLink) {
            html.tag("a", Collections.singletonMap("href", "#" + anchors.apply(heading)));
        }
        Markdown.children(heading).forEach(context::render);
        html.raw((isLink ? "</a>" : "") + "</h" + heading.getLevel() + ">");
    }

    private void block(String language, String code, HtmlWriter html) {
        html.raw("<pre tabindex=\"0\"><code>");
        html.text(code);
        html.raw("</code></pre>");
        Map<String, String> links = lab.ofBlock(language, code);
        if (!links.isEmpty()) {
            html.raw("<p class=\"open\">");
            links.forEach((label, address) -> {
                html.tag("a", Collections.singletonMap("href", address));
                html.text(label);
                html.raw("</a>");
            });
            html.raw("</p>");
        }
    }

    private void cell(TableCell cell, HtmlWriter html) {
        String text = Markdown.text(cell);
        String tag = cell.isHeader() && !text.isEmpty() ? "th" : "td";
        Map<String, String> attributes = new TreeMap<>();
        if (cell.getAlignment() == TableCell.Alignment.RIGHT) {
            attributes.put("class", "number");
        } else if (text.length() > LONG_CELL) {
            attributes.put("class", "long");
        }
        // On a phone the title stands before the cell, except where a name and its description speak for themselves.
        boolean needsTitle = cell.getAlignment() == TableCell.Alignment.RIGHT
                || Markdown.children(cell.getParent()).size() > 2;
        if (!cell.isHeader() && cell.getPrevious() != null && needsTitle) {
            attributes.put("data-column", columnTitle(cell));
        }
        html.tag(tag, attributes);
        Markdown.children(cell).forEach(context::render);
        html.tag("/" + tag);
    }

    private static String columnTitle(TableCell cell) {
        Node row = cell.getParent();
        Node titles = row.getParent().getParent().getFirstChild().getFirstChild();
        return Markdown.text(
                Markdown.children(titles).get(Markdown.children(row).indexOf(cell)));
    }
}
