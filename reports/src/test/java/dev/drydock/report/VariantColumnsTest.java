package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariantColumnsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5/s; 30/m                                    | 5 per_second; 0.5 per_second
        7%; 0.5                                      | 0.07 share; 0.5 share
        100us; 1m30s; 0                              | 100000 nanoseconds; 90000000000 nanoseconds; 0 nanoseconds
        4KiB; 1 MB                                   | 4096 bytes; 1000000 bytes
        3; 1e3                                       | 3 count; 1000 count
        -250ppm                                      | -0.00025 share
        8Mb/s                                        | 1000000 bytes_per_second
        {poisson: 100/s}                             | 100 per_second
        {a: {clients: 4, think: 1s}}; {a: {clients: 8, think: 1s}} | 4 count; 8 count
        {a: 1, b: 1}; {a: 2, b: 2}                   | ;
        {poisson: 1/s}; {constant: 2/s}              | ;
        150ms; 150ms..300ms                          | ;
        10; unlimited                                | ;
        1s; 5                                        | ;
        2 + 5 servers; 1s-2s; 1.2.3                  | ;;
        """)
    void sweptValuesAreNumbersOnlyIfAllAreOfOneKind(String values, String numbers) {
        SampleSweep sweep = new SampleSweep();
        List<String> each = List.of(values.split("; "));
        each.forEach(value -> sweep.at("x", value));
        VariantColumns columns = new VariantColumns(sweep.run());

        assertThat(IntStream.range(0, each.size()).mapToObj(i -> String.join(" ", columns.numbers(i))))
                .containsExactly(numbers.split("; ?", -1));
    }
}
