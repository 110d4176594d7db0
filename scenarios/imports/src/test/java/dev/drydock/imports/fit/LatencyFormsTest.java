package dev.drydock.imports.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.ImportReader.Load;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.imports.draft.Timings;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One load has the same rate and latencies in every form, or is refused with the reason of that form. */
class LatencyFormsTest {
    private static final long START = 1_772_614_800_000L;
    private static final int SECONDS = 5;

    private record Request(long at, int millis) {}

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # heading                  | row                        | needs | reason without that
            timestamp,latency_ms       | DATE,MS                    |       |
            timestamp,q12_latency_ms   | DATE,MS                    |       |
            latency_ms,logged          | MS,DATE                    |       |
            time,date                  | MSms,DATE                  |       |
            Time;Latency (us)          | DATE;MS000                 |       |
            timestamp_ms,latency_ms    | EPOCH,MS                   |       |
            timeStamp,elapsed,label    | EPOCH,MS,hunter2           |       |
            timestamp,latency_ms,count | DATE,MS,COUNT              |       |
            Count,latency_ms,period    | COUNT,MS,EPOCH             |       |
            ''                         | {"ts":"DATE","took_ms":MS} |       |
            timestamp,latency          | DATE,MS                    | unit  | add --unit ms
            timestamp_ms,latency       | EPOCH,MS                   | unit  | add --unit ms
            ts,latency,count           | EPOCH,MS,COUNT             | unit  | add --unit ms
            ''                         | {"ts":"DATE","latency":MS} | unit  | add --unit ms
            timestamp,latency_ms       | 04/03/2026 CLOCK,MS        | rate  | day or month first
            timestamp,latency_ms       | 2026-02-30 CLOCK,MS        | rate  | does not exist
            day,latency_ms             | 2026-03-04,MS              | rate  | time of day
            Time,q95_ms                | DATE,MS                    |       | not percentiles, averages
            Time,p99_ms                | DATE,MS                    |       | not percentiles, averages
            Time,p50_ms,p99_ms         | DATE,MS,MS                 |       | not percentiles, averages
            Time,avgLatencyMs,count    | DATE,MS,COUNT              |       | not percentiles, averages
            Time,95th percentile       | DATE,MSms                  |       | not percentiles, averages
            timestamp,sum_ms,count     | DATE,MS,COUNT              |       | sums
            Time,latencySumMs          | DATE,MS                    |       | sums
            latency_ms,hunter2_ms      | MS,4                       |       | one column of latencies, not 2
            latency_ms,count,weight    | MS,COUNT,1                 |       | one column of counts
            timestamp,latency_ms       | DATE,-MS                   |       | must not be negative
            ''                         | EPOCH;MS                   |       | must have names
            """)
    void tables(String heading, String row, String needs, String reason) throws IOException {
        for (int seed = 0; seed < 3; seed++) {
            List<Request> load = load(seed);
            String text = heading + "\n" + rows(load, row);
            if (reason != null) {
                assertThatThrownBy(() -> read(text, ""))
                        .hasMessageContaining(reason)
                        .hasMessageNotContainingAny("hunter2", "2026-", "/2026", "file:");
            }
            if (reason == null || needs != null) {
                Draft draft = read(text, needs);
                DraftService service = draft.services().getFirst();
                assertThat(draft.notes()).isEmpty();
                assertLatency(service, load, 0.1);
                if ("rate".equals(needs)) {
                    assertThat(service.rate()).isEmpty();
                } else {
                    assertThat(service.rate().orElseThrow())
                            .isCloseTo((double) load.size() / SECONDS, withinPercentage(2));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rq_time_bucket{le="LE"} COUNT                   | unit
            {"api.duration_seconds_bucket",le="LEe-3"} COUNT |
            {"le"="LE", "a.b"="c", "took_ms_bucket"} COUNT   |
            took_seconds_bucket{le="LEe-3"} COUNT            | unit
            """)
    void histograms(String row, String needs) throws IOException {
        assertLatency(read(buckets(row, "\n"), needs).services().getFirst(), load(0), 1);
    }

    @Test
    void aHistogramWithoutAUnitAsksForIt() throws IOException {
        assertThatThrownBy(() -> read(buckets("t_bucket{le=\"LE\"} COUNT", "\n"), ""))
                .hasMessageContaining("--unit ms");
        String query = "[" + buckets("{\"metric\":{\"le\":\"LE\"},\"value\":[1,\"COUNT\"]}", ",") + "]";
        assertThat(read(query, "").notes()).anyMatch(note -> note.contains("--unit ms"));
        assertThat(read(query, "unit").notes()).noneMatch(note -> note.contains("seconds"));
        assertLatency(read(query, "unit").services().getFirst(), load(0), 1);
    }

    @Test
    void whatIsAssumedIsNoted() throws IOException {
        assertThat(read("at,latency_s,requests\n09:00:00,5,70\n09:01:00,3,90\n09:02:00,4,80\n", "unit")
                        .notes()
                        .toString())
                .contains("column 3 may count", "evenly spaced", "not --unit");
        assertThat(read("at,total_ms,count\n" + rows(load(0), "DATE,MS,COUNT"), "")
                        .notes())
                .anyMatch(note -> note.contains("sums"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timestamp,latency_ms       | DATE,MS       | 2  | 36000
            timestamp,latency_ms       | DATE,MS       | 12 | 3600
            timeStamp,elapsed,label    | EPOCH,MS,a    | 2  | 36000
            timestamp,latency_ms,count | DATE,MS,COUNT | 2  | 36000
            timestamp,latency_ms,count | DATE,MS,COUNT | 2  | 10
            """)
    void aGapBetweenExportsIsNoted(String heading, String row, int exports, long secondsApart) throws IOException {
        List<Request> load = IntStream.range(0, exports)
                .boxed()
                .flatMap(i ->
                        load(i).stream().map(each -> new Request(each.at() + i * secondsApart * 1000, each.millis())))
                .toList();
        String text = heading + "\n" + rows(load, row);
        assertThat(read(text, "").notes()).anyMatch(note -> note.contains("may be too low"));
        assertThat(read(text, "rate").notes()).isEmpty();
    }

    @Test
    void aDashboardIsNotedWhicheverRowIsMissing() throws IOException {
        for (int missing = 0; missing < 6; missing++) {
            StringBuilder text = new StringBuilder("timestamp,latency_ms\n");
            for (int i = 0; i < 6; i++) {
                text.append(i == missing ? "" : line("DATE,MS", START + i * 60_000L, 100 + i % 2));
            }
            assertThat(read(text.toString(), "").notes()).anyMatch(note -> note.contains("evenly spaced"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            latency_ms,timestamp | MS,DATE  | CELL,DATE
            timestamp,latency_ms | DATE,MS  | CELL,MS
            latency_ms           | MS       | CELL
            latency_ms           | MS,5     | CELL
            latency_ms timestamp | MS EPOCH | CELL EPOCH
            le,count             | LE,COUNT | CELL,7
            """)
    void aSpreadsheetsErrorIsNoComment(String heading, String row, String broken) throws IOException {
        List<String> rows = (row.contains("LE") ? buckets(row, "\n") : rows(load(0), row))
                .lines()
                .toList();
        SoftAssertions softly = new SoftAssertions();
        for (int at : new int[] {0, 20, rows.size()}) {
            List<String> lines = new ArrayList<>(rows);
            lines.add(at, line(broken, START, 100).strip());
            String text = heading + "\n" + String.join("\n", lines);
            assertThat(read(text.replace("CELL", "# NOTE!"), "").services()).hasSize(1);
            for (String cell : List.of("#N/A", "#DIV/0!", "#ERROR!", "#WERT!", "#NV")) {
                softly.assertThat(catchThrowable(() -> read(text.replace("CELL", cell), "")))
                        .as("%s in row %d", cell, at)
                        .isInstanceOf(InputException.class);
            }
        }
        softly.assertAll();
    }

    @Test
    void sharesGiveNoRate() throws IOException {
        for (String form : List.of("weight COUNT", "count COUNT%", "count 0.COUNT")) {
            String[] parts = form.split(" ", -1);
            assertThat(read("at,latency_ms," + parts[0] + "\n" + rows(load(0), "DATE,MS," + parts[1]), "")
                            .services()
                            .getFirst()
                            .rate())
                    .isEmpty();
        }
    }

    private static List<Request> load(int seed) {
        Random random = new Random(seed);
        return random.longs(300 + random.nextInt(200), START, START + 1000 * SECONDS).sorted().boxed().toList().stream()
                .map(at -> new Request(at, 100 + random.nextInt(8) * random.nextInt(8)))
                .toList();
    }

    /** Rows with a count add up the equal latencies of each second. */
    private static String rows(List<Request> load, String row) {
        if (!row.contains("COUNT")) {
            return load.stream()
                    .map(each -> line(row, each.at(), each.millis()))
                    .collect(Collectors.joining());
        }
        Map<String, Integer> counts = new TreeMap<>();
        load.forEach(each -> counts.merge(line(row, each.at() / 1000 * 1000, each.millis()), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(each -> each.getKey().replace("COUNT", each.getValue().toString()))
                .collect(Collectors.joining());
    }

    private static String line(String row, long at, int millis) {
        String date = Instant.ofEpochMilli(at).toString();
        return row.replace("DATE", date)
                        .replace("CLOCK", date.substring(11, 19))
                        .replace("EPOCH", Long.toString(at))
                        .replace("MS", Integer.toString(millis))
                + "\n";
    }

    private static String buckets(String row, String between) {
        List<Request> load = load(0);
        return IntStream.range(99, 150)
                .mapToObj(le -> row.replace("LE", le + ".5")
                        .replace(
                                "COUNT",
                                Long.toString(load.stream()
                                        .filter(each -> each.millis() <= le)
                                        .count())))
                .collect(Collectors.joining(between));
    }

    private Draft read(String text, String option) throws IOException {
        return new LatencyReader()
                .read(
                        List.of(InputFile.of(Files.writeString(folder.resolve("a.csv"), text))),
                        new Load(
                                OptionalDouble.empty(),
                                "rate".equals(option),
                                Map.of(),
                                Optional.of(1_000_000L).filter(any -> "unit".equals(option))));
    }

    private static void assertLatency(DraftService service, List<Request> load, double percent) {
        Timings read = service.latency().orElseThrow();
        Timings real = Timings.of(
                load.stream().mapToDouble(each -> each.millis() / 1e3).toArray());
        assertThat(read.mean()).isCloseTo(real.mean(), withinPercentage(percent));
        for (double share : new double[] {0.1, 0.5, 0.99}) {
            assertThat(read.quantile(share)).isCloseTo(real.quantile(share), withinPercentage(percent));
        }
    }
}
