package dev.drydock.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.text.TextFile;
import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** Writes tables in the formats of various programs and spreadsheets, and reads them back. */
@Tag(FixedSeeds.COSTLY)
class RewrittenTableTest {
    private static final List<String> TEXTS = List.of(
            "",
            "/cart",
            "/cart;4",
            "a,b",
            "say \"hi\"",
            "two\nlines",
            "tab\there",
            "1.2.3",
            "Größe | é",
            " x ",
            "50%",
            "O'Neil");

    private static final List<String> PIECES = List.of(
            "\n",
            "\n",
            "\n",
            "\r\n",
            ",",
            ",",
            ";",
            "\t",
            "|",
            " ",
            "\"",
            "#",
            "latency_ms",
            "count",
            "time",
            "Total",
            "p50",
            "1",
            "0,5",
            "1.285",
            "1 234",
            "12.5ms",
            "99%",
            "2024-03-07 09:15:00",
            "07/03/2024",
            "09:15:00",
            "1709802900",
            "1e400",
            "-3",
            "NaN",
            "---",
            "sep=;",
            "```",
            "\\",
            "(ms)",
            "machine",
            "value",
            "{",
            "[1,",
            "1m30s",
            "9223372036854775807",
            "\u00B5s");

    /** A format for writing a table. */
    private record Way(
            String separator, char decimal, String lineEnd, boolean quotesAll, boolean thousands, boolean title) {
        static Way of(Random random) {
            String separator = List.of(",", ";", "\t", "|").get(random.nextInt(4));
            return new Way(
                    separator,
                    random.nextBoolean() ? ',' : '.',
                    List.of("\n", "\r\n", "\r").get(random.nextInt(3)),
                    random.nextBoolean(),
                    random.nextInt(4) == 0,
                    random.nextInt(4) == 0);
        }

        String number(long thousandths) {
            String whole = Long.toString(thousandths / 1000);
            if (thousands && whole.length() > 3) {
                int cut = whole.length() - 3;
                whole = whole.substring(0, cut) + (decimal == '.' ? ',' : '.') + whole.substring(cut);
            }
            String fraction = BigDecimal.valueOf(thousandths % 1000, 3)
                    .stripTrailingZeros()
                    .toPlainString();
            return whole + (fraction.length() > 1 ? decimal + fraction.substring(2) : "");
        }

        String row(String... cells) {
            List<String> written = new ArrayList<>();
            for (String cell : cells) {
                boolean quotes = quotesAll || cell.contains(separator) || cell.matches("(?s).*[\"\n\r].*");
                written.add(quotes ? '"' + cell.replace("\"", "\"\"") + '"' : cell);
            }
            return String.join(separator, written) + lineEnd;
        }
    }

    @Property(tries = 1500, seed = "20240307")
    void aTableReadsBackTheSameOrIsRefusedWithTheReason(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        Way way = Way.of(random);
        StringBuilder text = new StringBuilder(way.title() ? way.row("Measured", "", "") + way.row("", "", "") : "");
        text.append(way.row("path", "latency_ms", "size"));
        List<Long> expected = new ArrayList<>();
        int rows = 2 + random.nextInt(12);
        for (int i = 0; i < rows; i++) {
            long micros = random.nextInt(random.nextBoolean() ? 10_000 : 9_000_000);
            expected.add(micros * 1000);
            String path = TEXTS.get(random.nextInt(TEXTS.size()));
            text.append(way.row(path, way.number(micros), way.number(1000L * random.nextInt(100_000))));
        }

        try {
            String saved = TextFile.decodeData(encoded(text.toString(), random.nextInt(5)));
            MeasuredTimes read = MeasuredTimes.of(
                    DataFile.of("f.csv", saved),
                    new MeasuredTimes.Named(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
                    Optional.empty());
            assertThat(read.nanos()).as(text.toString()).isEqualTo(expected);
        } catch (IllegalArgumentException e) {
            assertThat(e)
                    .as(text.toString())
                    .hasMessageMatching("f\\.csv, line \\d+: '[0-9.,]+' can mean .* or .*: add 'decimal: .*");
        }
    }

    /** Parts of tables in random order. */
    @Property(tries = 3000, seed = "20240308")
    @Tag("simulation")
    void whateverStandsInAFileIsReadOrRefusedWithAMessage(@ForAll long seed) {
        Random random = new Random(seed);
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(30); i >= 0; i--) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        Optional<Long> unit = random.nextBoolean() ? Optional.of(1_000L) : Optional.empty();
        List<Function<DataFile, Object>> readers = List.of(
                file -> MeasuredTimes.of(
                        file,
                        new MeasuredTimes.Named(Optional.empty(), unit, Optional.empty(), Optional.empty()),
                        Optional.empty()),
                file -> RecordedArrivals.fromFirst(
                        file,
                        new RecordedArrivals.Named(
                                Optional.empty(), unit, Optional.empty(), Optional.empty(), Optional.empty()),
                        Optional.empty()),
                RecordedArrivals::fromStart,
                file -> MeasuredSpeeds.of(
                                Table.read(file, List.of(), Optional.empty(), found -> found),
                                Optional.of("1"),
                                Optional.empty())
                        .relative());
        for (Function<DataFile, Object> reader : readers) {
            try {
                assertThat(reader.apply(DataFile.of("f.csv", text.toString()))).isNotNull();
            } catch (IllegalArgumentException e) {
                assertThat(e).as(text.toString()).hasMessageContaining("f.csv");
            }
        }
    }

    private static byte[] encoded(String text, int way) {
        return switch (way) {
            case 0 -> text.getBytes(StandardCharsets.UTF_8);
            case 1 -> ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8);
            case 2 -> ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE);
            case 3 -> ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16BE);
            default -> text.getBytes(Charset.forName("windows-1252"));
        };
    }
}
