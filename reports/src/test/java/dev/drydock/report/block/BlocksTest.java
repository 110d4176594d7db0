package dev.drydock.report.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Block;
import dev.drydock.record.Block.Figure;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.Section;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class BlocksTest {
    private static final Figure.Axis TIME = new Figure.Axis("Time", Unit.NANOSECONDS);

    private static String text(int width, Block... blocks) {
        return BlockText.of(List.of(blocks), "", new TextStyle(false, true, width));
    }

    private static List<Block> everyKind(String text) {
        Cell cell = Cell.of(text).withDetail(text).withBars(List.of(new Cell.Bar(text, 1)));
        Figure.Axis axis = new Figure.Axis(text, Unit.COUNT);
        return List.of(
                new Block.Heading(text),
                new Block.Sentence(text),
                new Block.Note(text),
                new Block.Code(text),
                new Block.Item(text, Block.Item.Level.ERROR, List.of(new Block.Sentence(text))),
                new Block.More(List.of(new Block.Sentence(text))),
                new Block.Table(List.of(Column.text(text), Column.number(text)), List.of(List.of(cell, cell))),
                new Figure(axis, axis, List.of(new Figure.Curve(text, List.of(new Figure.Point(1, 2))))));
    }

    @Test
    void textsStayText() {
        Section section = new Section("a", "<img>", 1, everyKind("\"'><img>\u001b[31m"));

        assertThat(new BlockHtml().of(section).render()).contains("&lt;img&gt;").doesNotContain("<img", "\"'");
        assertThat(BlockText.of(section, TextStyle.PLAIN)).contains("<img>").doesNotContain("\u001b");
    }

    @Test
    void aTerminalLeavesOutWhatIsMoreAndThenTheTitleToo() {
        Section section = new Section("a", "Title", 1, List.of(new Block.More(List.of(new Block.Sentence("Long.")))));

        assertThat(BlockText.of(section, TextStyle.PLAIN)).isEmpty();
        assertThat(new BlockHtml().of(section).render()).isEqualTo("<section><h2>Title</h2><p>Long.</p></section>");
    }

    @Test
    void aNarrowTerminalLosesSpareColumnsFirst() {
        Block table = new Block.Table(
                List.of(Column.text("name"), Column.number("median").ifItFits(), Column.number("max")),
                List.of(List.of(Cell.of("a"), Cell.of(2e6, Unit.NANOSECONDS), Cell.of(Double.NaN, Unit.COUNT))));

        assertThat(text(80, table)).isEqualTo("name    median   max\na      2.00 ms     –\n");
        assertThat(text(15, table))
                .startsWith("name   max\na        –\nThe")
                .containsIgnoringWhitespaces("The \"median\" column is hidden because the table is too wide.");
    }

    @Property(tries = 200)
    void aTableFitsAndLosesNoNumber(
            @ForAll @IntRange(min = 50, max = 130) int width,
            @ForAll @IntRange(min = 1, max = 30) int numbers,
            @ForAll @IntRange(min = 1, max = 120) int name,
            @ForAll @IntRange(max = 40) int words) {
        List<Column> columns = new ArrayList<>(List.of(Column.text("name")));
        List<Cell> row = new ArrayList<>(List.of(Cell.of("n".repeat(name))));
        for (int i = 0; i < numbers; i++) {
            columns.add(Column.numberOf("s" + i));
            row.add(Cell.of("<" + i * i + ">"));
        }
        columns.add(Column.text("words"));
        row.add(Cell.of("some ".repeat(words).strip()));

        String text = text(width, new Block.Table(columns, List.of(row)));

        assertThat(text.lines()).allMatch(line -> line.length() <= width);
        assertThat(text)
                .contains(IntStream.range(0, numbers)
                        .mapToObj(i -> "<" + i * i + ">")
                        .toList());
        assertThat(text.split("some", -1)).hasSize(words + 1);
    }

    @Test
    void aFigureIsSketchedOnOneScale() {
        Figure figure = new Figure(
                TIME,
                new Figure.Axis("Queue", Unit.COUNT),
                List.of(curve("slow", 0, 3, 7), curve("fast", 1, 1, 1), curve("none")));

        assertThat(text(80, figure)).isEqualTo("""
                Queue   lowest – highest
                slow               0 – 7   ▁▄█
                fast                   1   ▂▂▂
                Time: 0.00 – 2.00 s.
                """);
        assertThat(BlockText.of(List.of(figure), "", new TextStyle(false, false, 80)))
                .doesNotContain("?");
    }

    private static Figure.Curve curve(String name, double... values) {
        return new Figure.Curve(
                name,
                IntStream.range(0, values.length)
                        .mapToObj(i -> new Figure.Point(i * 1e9, values[i]))
                        .toList());
    }

    @Test
    void whatCannotBeShownIsRefused() {
        assertThatThrownBy(() -> new Block.Table(List.of(Column.text("a")), List.of(List.of())))
                .hasMessageContaining("must have 1 cells, one for each column, not 0");
        assertThatThrownBy(() -> new Figure.Point(1, Double.NaN)).hasMessageContaining("must be finite");
    }

    @Test
    void aWordThatCannotBeWrappedLeavesTheTableWithinTheTerminal() {
        String key = "health.outliers.maxEjectionShare";
        Block table = new Block.Table(
                List.of(Column.text("cause"), Column.number("per trial"), Column.text("key")),
                List.of(List.of(Cell.of("requests to servers that fail all the time"), Cell.of("7"), Cell.of(key))));

        assertThat(text(80, table)).contains(key);
        assertThat(text(80, table).lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void anEmptyLineSeparatesThePartsOfASplitTable() {
        Cell wide = Cell.of("1".repeat(30));
        Block table = new Block.Table(
                List.of(Column.text("name"), Column.number("a"), Column.number("b")),
                List.of(List.of(Cell.of("x"), wide, wide)));

        assertThat(text(60, table)).contains("1\n\nname");
    }
}
