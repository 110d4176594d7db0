package dev.drydock.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.drydock.scenario.data.RecordedArrivals.Work;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedArrivalsTest {
    private static final long MS = 1_000_000;
    private static final Work WORK = new Work(List.of("work"), List.of(MS), 0);

    private static RecordedArrivals read(String text, Optional<Long> unit, Work work) {
        return RecordedArrivals.fromFirst(
                DataFile.of("f.csv", text), named(Optional.empty(), unit, Optional.of(work)), Optional.empty());
    }

    private static RecordedArrivals.Named named(Optional<String> time, Optional<Long> unit, Optional<Work> work) {
        return new RecordedArrivals.Named(time, unit, work, Optional.empty(), Optional.empty());
    }

    /** Each contains arrivals half a second apart, with 12.5 and 40 ms of work. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "time,work\n2024-03-07 09:15:00,12.5\n2024-03-07 09:15:00.5,40\n",
                "time,work\n2024-03-07 09:15:00.5,40\n2024-03-07 09:15:00,12.5\n",
                "time;work\n2024-03-07 09:15:00,250;12,5\n2024-03-07 09:15:00,750;40,0\n",
                "time,work\n2024-03-07T10:15:00+01:00,12.5\n2024-03-07T09:15:00.5Z,40\n",
                "time,work\n2024/03/07 09:15:00 UTC,12.5\n2024/03/07 09:15:00.5 UTC,40\n",
                "time,work\n07.03.2024 09:15:00,12.5\n07.03.2024 09:15:00.5,40\n",
                "time,work\n13/03/2024 09:15:00,12.5\n13/03/2024 09:15:00.5,40\n",
                "time,work\n3/13/2024 9:15:00 PM,12.5\n3/13/2024 9:15:00.5 PM,40\n",
                "time,work\n07/Mar/2024:09:15:00 +0000,12.5\n07/Mar/2024:09:15:00.5 +0000,40\n",
                "time,work\n20240307T091500Z,12.5\n20240307T091500.5Z,40\n",
                "time,work\n09:15:00,12.5\n09:15:00.5,40\n",
                "time,work\n09:15:00.5,40\n09:15:00,12.5\n",
                "time,work\n1709802900.25,12.5\n1709802900.75,40\n",
                "time,work\n1709802900250,12.5\n1709802900750,40\n",
                "time,work\n1709802900250000000,12.5\n1709802900750000000,40\n",
                "time_s,work\n7.5,12.5\n8,40\n",
                "time,work\n7s,12.5ms\n7500ms,40ms\n",
                "id,time,path,work\n1,7s,/a;4,12.5\n2,7.5s,/b;5,40\n",
                "time,prompt,work\n7s,\"Hello\nthere, you\",12.5\n7.5s,Hi,40\n",
                "time\twork\n7s\t12,5\n7,5s\t40,0\nSumme\t52,5\n"
            })
    void readsArrivalsHoweverTheyWereSaved(String text) {
        assertThat(read(text, Optional.empty(), WORK))
                .isEqualTo(new RecordedArrivals(List.of(0L, 500 * MS), List.of(12_500_000L, 40 * MS)));
    }

    @Test
    void numbersCountWhatTheUserSays() {
        assertThat(read("time;work\n0,5;12,5\n1,0;40,0\n2,5;7,5\n", Optional.of(1_000 * MS), WORK))
                .isEqualTo(new RecordedArrivals(
                        List.of(0L, 500 * MS, 2_000 * MS), List.of(12_500_000L, 40 * MS, 7_500_000L)));
    }

    @Test
    void workIsSummedOverColumns() {
        Work work = new Work(List.of("read", "written"), List.of(10_000L, MS), 5);

        assertThat(read("time,read,written\n0s,100,2\n1s,50,3\n", Optional.empty(), work)
                        .workNanos())
                .containsExactly(3 * MS + 5, 3_500_000L + 5);
    }

    @Test
    void timesFromTheStartOfTheRunStayAsTheyAre() {
        DataFile file = DataFile.of("f.csv", "2s\n1s\n3s\n");

        assertThat(RecordedArrivals.fromStart(file).atNanos()).containsExactly(1_000 * MS, 2_000 * MS, 3_000 * MS);
    }

    @Test
    void refusesWhatMayMeanSomethingElse() {
        assertRefused("time,work\n07/03/2024 09:15:00,1\n07/04/2024 09:15:01,2\n", "day or month first");
        assertRefused("time,work\n23:59:59,1\n00:00:01,2\n", "f.csv, line 3: times must not go back, as to '00:00:01'");
        assertRefused("time,work\n0.5,1\n0.7,2\n", "f.csv, line 2: the time '0.5' needs a unit: add 'unit: 1s'");
        assertRefused("time,work\n1.70980E+12,1\n1.70981E+12,2\n", "was rounded");
        assertRefused("time,work\n09:15:00,032,1\n09:15:01,040,2\n", "line 2: there are 3 values, but line 1 names 2");
        assertRefused("time,work\n2024-02-30 09:15:00,1\n", "does not exist");
        assertRefused("date,work\n2024-03-07,1\n2024-03-07,2\n", "date has dates without times");
        assertRefused(
                "time,work\n07/03/24 09:15,1\n07/03/24 09:16,2\n", "expected a time such as 2024-03-07 09:15:00.25");
        assertRefused("time,work\n45358.385,1\n45358.386,2\n", "add 'unit: 24h' beside 'file:' if it counts days");
        assertRefused("time,wrk\n1s,1\n", "has no column work; did you mean 'wrk'?");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("time,work\n1709802900250,1\n", Optional.of(1_000 * MS), WORK))
                .withMessageContaining("it looks like a time since 1970, so set 'unit: 1ms'");
    }

    /** In {@code 0,5,7} the comma may be a decimal sign. */
    @Test
    void columnsWithoutNamesAreNamedByTheUser() {
        DataFile file = DataFile.of("f.csv", "0,5,7\n1,5,8\n");
        Optional<Long> second = Optional.of(1_000 * MS);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> RecordedArrivals.fromFirst(
                        file, named(Optional.empty(), second, Optional.empty()), Optional.empty()))
                .withMessageContaining("3 columns of numbers without names");
        assertThat(RecordedArrivals.fromFirst(file, named(Optional.of("1"), second, Optional.empty()), Optional.empty())
                        .atNanos())
                .containsExactly(0L, 1_000 * MS);
    }

    private static void assertRefused(String text, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(text, Optional.empty(), WORK))
                .withMessageContaining(reason);
    }
}
