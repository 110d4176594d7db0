package dev.drydock.cli.play;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.text.TextStyle;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class GuestLinesTest {
    private static List<String> rows(String logged) {
        return new GuestLines(new TextStyle(false, true, 80))
                .step(Map.of("stderr", List.of(logged), "does", List.of()), false)
                .lines()
                .toList();
    }

    @Test
    void aLongLineContinuesOnTheNextRow() {
        assertThat(rows("x".repeat(74) + "useful")).containsExactly("    | " + "x".repeat(74), "      useful");
        assertThat(rows("")).containsExactly("    |");
    }

    @Test
    void rowsEndBetweenWordsAndFields() {
        assertThat(rows("x".repeat(70) + " useful")).containsExactly("    | " + "x".repeat(70), "      useful");
        assertThat(rows("x".repeat(70) + ",useful")).containsExactly("    | " + "x".repeat(70) + ",", "      useful");
    }

    @Test
    void aHugeLineGetsThreeRows() {
        assertThat(rows("x".repeat(5000))).hasSize(3).endsWith("      " + "x".repeat(71) + "...");
    }
}
