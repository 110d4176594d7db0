package dev.drydock.report.block;

import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.p;
import static j2html.TagCreator.pre;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.strong;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tag;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.text;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.title;
import static j2html.TagCreator.tr;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Section;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.report.wording.LineBreaks;
import dev.drydock.report.wording.RunOutcome;
import j2html.tags.DomContent;
import j2html.tags.UnescapedText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Renders blocks for one page. */
public final class BlockHtml {
    private static final int BAR_HEIGHT = 100;
    private static final int BAR_STEP = 10;

    /** Longer texts in a table are wrapped. */
    private static final int LONGEST_LINE = 30;

    private final Map<String, String> names;
    private int figures;

    public BlockHtml() {
        this(Map.of());
    }

    /** @param names what the page calls variants, by their names in the terminal and in JSON */
    public BlockHtml(Map<String, String> names) {
        this.names = names;
    }

    private String named(String name) {
        return names.getOrDefault(name, name);
    }

    /** Returns a section with its heading; nothing if it has no blocks. */
    public DomContent of(Section section) {
        return section.blocks().isEmpty() ? PageFrame.nothing() : section(h2(section.title()), of(section.blocks()));
    }

    /** Returns blocks. Figures need the scripts of a report. */
    public DomContent of(List<Block> blocks) {
        return each(blocks, this::of);
    }

    private DomContent of(Block block) {
        return switch (block) {
            case Block.Heading heading -> h3(PageFrame.marked(named(heading.text())));
            case Block.Sentence sentence -> PageFrame.sentence(LineBreaks.unbroken(sentence.text()));
            case Block.Note note -> PageFrame.note(note.text());
            case Block.Code code -> pre(code.text()).attr("tabindex", "0");
            case Block.Item item ->
                div(p(strong(PageFrame.marked(item.heading()))), of(item.blocks()))
                        .withClass("item " + item.level().name().toLowerCase(Locale.ROOT));
            case Block.More more -> of(more.blocks());
            case Block.Table table -> of(table, -1, "", row -> PageFrame.nothing());
            case Block.Figure figure -> figure.curves().isEmpty() ? PageFrame.nothing() : of(figure);
        };
    }

    /**
     * Returns a table with a further column that only a page can draw.
     *
     * @param after the column that it follows; -1 for none
     * @param drawing its cell in each row
     */
    public DomContent of(Block.Table whole, int after, String title, IntFunction<DomContent> drawing) {
        Block.Table table = Tables.withoutEmptyColumns(whole.columns(), whole.rows());
        List<Column> columns = table.columns();
        List<Integer> all = IntStream.range(0, columns.size()).boxed().toList();
        List<Boolean> drawn = all.stream()
                .map(at -> table.rows().stream()
                        .anyMatch(row -> !row.get(at).bars().isEmpty()))
                .toList();
        DomContent headings = each(
                all,
                at -> each(
                        th(heading(columns.get(at)))
                                .attr("scope", "col")
                                .condAttr(drawn.get(at), "colspan", "2")
                                .withCondClass(!classes(columns.get(at)).isEmpty(), classes(columns.get(at))),
                        at == after ? th(title).attr("scope", "col") : PageFrame.nothing()));
        DomContent rows = each(
                IntStream.range(0, table.rows().size()).boxed().toList(),
                row -> tr(each(all, at -> {
                    Cell cell = table.rows().get(row).get(at);
                    return each(
                            drawn.get(at) ? bars(cell, columns.get(at)) : PageFrame.nothing(),
                            at == 0 ? name(cell) : cell(cell, columns.get(at)),
                            at == after ? drawing.apply(row) : PageFrame.nothing());
                })));
        return div(table(thead(tr(headings)), tbody(rows)))
                .withClass(drawn.contains(true) ? "scroll loads" : "scroll")
                .attr("tabindex", "0");
    }

    private String heading(Column column) {
        String heading = column.heading().equals("cpu") ? "CPU" : named(column.heading());
        return heading.length() < 2 || column.kind() == Column.Kind.NUMBER_OF
                ? heading
                : heading.substring(0, 1).toUpperCase(Locale.ROOT) + heading.substring(1);
    }

    private DomContent name(Cell cell) {
        return th(content(cell, true)).attr("scope", "row");
    }

    private static String classes(Column column) {
        return ((column.kind() == Column.Kind.TEXT ? "words" : "") + (column.spare() ? " spare" : "")).strip();
    }

    private DomContent cell(Cell cell, Column column) {
        boolean words = column.kind() == Column.Kind.TEXT;
        String classes = (classes(column)
                        + (words && cell.text().length() > LONGEST_LINE ? " long " : " ")
                        + Cells.status(cell).map(RunOutcome::styleClass).orElse(""))
                .strip();
        return td(content(cell, words)).withCondClass(!classes.isEmpty(), classes);
    }

    /** The detail of words is beside them, that of a number below it. */
    private DomContent content(Cell cell, boolean words) {
        String name = named(Cells.text(cell));
        // Code directly in a cell is styled as its detail.
        DomContent text = name.contains("`") ? span(PageFrame.marked(name)) : text(name);
        return each(
                cell.marked() ? strong(text) : text,
                cell.detail().isEmpty()
                        ? PageFrame.nothing()
                        : words
                                ? code(PageFrame.marked(cell.detail()))
                                : span(cell.detail()).withClass("interval"));
    }

    /** Draws the bars as SVG, without a script. The style sheet sets their width, and lets them end below the drawing. */
    private static DomContent bars(Cell cell, Column column) {
        List<Cell.Bar> bars = cell.bars();
        StringBuilder drawn = new StringBuilder();
        for (int i = 0; i < bars.size(); i++) {
            drawn.append(String.format(
                    Locale.ROOT,
                    "<rect x=\"%d\" y=\"%.1f\">%s</rect>",
                    i * BAR_STEP + 1,
                    BAR_HEIGHT - BAR_HEIGHT * bars.get(i).height(),
                    title(bars.get(i).label()).render()));
        }
        return td(tag("svg")
                        .withClass("load")
                        .attr("viewBox", "0 0 " + bars.size() * BAR_STEP + " " + BAR_HEIGHT)
                        .attr("preserveAspectRatio", "none")
                        .attr("role", "img")
                        .attr("aria-label", column.heading() + ", " + bars.size() + " bars")
                        .with(new UnescapedText(drawn.toString())))
                .withClass("load-bars");
    }

    private DomContent of(Block.Figure figure) {
        Object data = JsonMap.of(
                "x", axis(figure.x()),
                "y", axis(figure.y()),
                "curves",
                        figure.curves().stream()
                                .map(curve -> JsonMap.of(
                                        "name",
                                        curve.name(),
                                        "points",
                                        curve.points().stream()
                                                .map(point -> List.of(point.x(), point.y()))
                                                .toList()))
                                .toList());
        figures++;
        return div().withId("figure-" + figures)
                .withClass("chart needs-script")
                .withData("figure", JsonText.inScript(data));
    }

    private static Object axis(Block.Figure.Axis axis) {
        return JsonMap.of("title", axis.title(), "unit", axis.unit().name());
    }
}
