package dev.drydock.report.block;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Json;
import dev.drydock.record.Measure;
import dev.drydock.record.Section;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** A section for JSON: its blocks without what only concerns their layout. */
@Json(name = "section", value = "A section of the report.")
public record SectionJson(
        @Json("Such as servers or theory, or the name that a plug-in gave it.")
        String name,

        String title,
        List<Piece> blocks) {

    @Json(name = "block", tag = "kind", value = "One piece of a section. Later versions may add kinds.")
    sealed interface Piece {}

    record Heading(String text) implements Piece {}

    record Sentence(String text) implements Piece {}

    record Note(String text) implements Piece {}

    record Code(String text) implements Piece {}

    record Item(String heading, Block.Item.Level level, List<Piece> blocks) implements Piece {}

    record Table(
            @Json("Headings.") List<String> columns,

            @Json("Each has a cell for each column; the first names the row.")
            List<List<CellJson>> rows)
            implements Piece {}

    record CellJson(
            @Json("As a report shows it.") String text,

            @Json("The number, if the cell is about one. Only the text says if it is a lower bound.")
            OptionalDouble value,

            @Json("Of the value: nanoseconds, share, count, per_second or bytes.")
            Optional<String> unit,

            @Json(value = "Such as the name of a measure.", omitEmpty = true)
            String detail,

            @Json(value = "Present and true if reports highlight it.", omitEmpty = true)
            boolean marked,

            @Json(value = "What a page draws beside the text; heights are from 0 to 1.", omitEmpty = true)
            List<Cell.Bar> bars) {}

    record Figure(Axis x, Axis y, List<Curve> curves) implements Piece {}

    @Json(name = "axis")
    record Axis(String title, @Json("As that of a cell.") String unit) {}

    record Curve(String name, @Json("Pairs of x and y.") List<List<Double>> points) {}

    /** Converts a section. */
    public static SectionJson of(Section section) {
        return new SectionJson(section.name(), section.title(), pieces(section.blocks()));
    }

    private static List<Piece> pieces(List<Block> blocks) {
        return blocks.stream().flatMap(SectionJson::piecesOf).toList();
    }

    private static Stream<Piece> piecesOf(Block block) {
        return switch (block) {
            case Block.Heading heading -> Stream.of(new Heading(heading.text()));
            case Block.Sentence sentence -> Stream.of(new Sentence(sentence.text()));
            case Block.Note note -> Stream.of(new Note(note.text()));
            case Block.Code code -> Stream.of(new Code(code.text()));
            case Block.Item item -> Stream.of(new Item(item.heading(), item.level(), pieces(item.blocks())));
            case Block.More more -> pieces(more.blocks()).stream();
            case Block.Table table ->
                Stream.of(new Table(
                        table.columns().stream().map(Column::heading).toList(),
                        table.rows().stream()
                                .map(row -> row.stream().map(SectionJson::cell).toList())
                                .toList()));
            case Block.Figure figure ->
                Stream.of(new Figure(
                        axis(figure.x()),
                        axis(figure.y()),
                        figure.curves().stream().map(SectionJson::curve).toList()));
        };
    }

    private static CellJson cell(Cell cell) {
        return new CellJson(
                Cells.text(cell),
                cell.value(),
                cell.value().isPresent() ? Optional.of(word(cell.unit())) : Optional.empty(),
                cell.detail(),
                cell.marked(),
                cell.bars());
    }

    private static Axis axis(Block.Figure.Axis axis) {
        return new Axis(axis.title(), word(axis.unit()));
    }

    private static Curve curve(Block.Figure.Curve curve) {
        return new Curve(
                curve.name(),
                curve.points().stream()
                        .map(point -> List.of(point.x(), point.y()))
                        .toList());
    }

    /** Spells a unit as the measures of the same output do. */
    private static String word(Measure.Unit unit) {
        return unit.name().toLowerCase(Locale.ROOT);
    }
}
