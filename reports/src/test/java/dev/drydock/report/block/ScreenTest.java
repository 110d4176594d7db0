package dev.drydock.report.block;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScreenTest {
    private static String result(int rows, int height) {
        return screen(rows, height).render();
    }

    private static Screen screen(int rows, int height) {
        Screen screen = new Screen(new TextStyle(false, true, 40, height));
        screen.say(Need.ESSENTIAL, "The answer.").last();
        List<List<Cell>> cells = IntStream.rangeClosed(1, rows)
                .mapToObj(row -> List.of(row == 9 ? Cell.of("row 9").withMark() : Cell.of("row " + row)))
                .toList();
        screen.add(Need.MAIN, List.of(new Block.Table(List.of(Column.text("name")), cells)));
        screen.say(Need.EXTRA, "An aside.");
        return screen;
    }

    private static String withFootnote(int rows, int height, String footnote) {
        Screen screen = screen(rows, height);
        screen.footnote(footnote);
        return screen.render();
    }

    @Test
    void aFootnoteIsAlwaysShownAndSharesTheLineOfTheHintIfItFits() {
        assertThat(withFootnote(2, 0, "Ten chars.")).endsWith("An aside.\nTen chars.\n");
        assertThat(withFootnote(2, 9, "Ten chars.")).endsWith("An aside.\nTen chars.\n\nThe answer.\n");
        assertThat(withFootnote(20, 8, "Ten chars.")).isEqualTo(result(20, 8).replace("Add", "Ten chars. Add"));
        assertThat(withFootnote(20, 9, "Eleven here")).isEqualTo(result(20, 8).replace("Add", "Eleven here\nAdd"));
    }

    @Test
    void aClaimComesBeforeEarlierPartsAndEmptyLines() {
        Screen screen = screen(2, 6);
        screen.say(Need.ESSENTIAL, "A check.");
        screen.add(Need.EXTRA, "one\ntwo").claim(1);

        assertThat(screen.render()).isEqualTo("A check.\none\ntwo\nAdd --full to see everything.\n\nThe answer.\n");
    }

    @Test
    void theFullFormKeepsTheOrder() {
        assertThat(result(2, 0)).isEqualTo("The answer.\n\nname\nrow 1\nrow 2\n\nAn aside.\n");
    }

    @Test
    void whatFitsIsShownWithoutAHint() {
        assertThat(result(2, 8)).isEqualTo("name\nrow 1\nrow 2\n\nAn aside.\n\nThe answer.\n");
    }

    @Test
    void aLongTableKeepsItsFirstAndItsMarkedRows() {
        assertThat(result(20, 8)).isEqualTo("""
                name
                row 1
                row 2
                row 9
                … and 17 more
                Add --full to see everything.

                The answer.
                """);
    }

    @Test
    void everyHeightIsKeptAndTheAnswerIsLast() {
        for (int height = 3; height < 30; height++) {
            String text = result(20, height);
            assertThat(text.lines().count()).isLessThanOrEqualTo(height);
            assertThat(text).endsWith("The answer.\n");
        }
    }

    @Test
    void aLineThatIsTooLongFillsSeveralRows() {
        TextStyle style = new TextStyle(true, true, 10);
        assertThat(style.rows(style.bold("x".repeat(10)) + "\n\n" + "x".repeat(21) + "\n"))
                .isEqualTo(5);
    }
}
