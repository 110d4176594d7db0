package dev.drydock.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | ''              | ''
            1 | a               | a
            2 | a and b         | a; b
            3 | a, b and c      | a; b; and 1 more
            4 | a, b and 2 more | a; b; and 2 more
            """)
    void namesTwoAndCountsTheRest(int size, String some, String first) {
        List<String> items = List.of("a", "b", "c", "d").subList(0, size);

        assertThat(ListText.some(items, 2)).isEqualTo(some);
        assertThat(ListText.first(items, 2, "; ")).isEqualTo(first);
    }
}
