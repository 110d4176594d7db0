package dev.drydock.scenario.data;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads a text as a data file, with the settings of a scenario. */
final class Reading {
    static final long MS = 1_000_000;

    private final DataFile file;
    private Optional<String> column = Optional.empty();
    private Optional<Long> unit = Optional.empty();
    private Optional<String> series = Optional.empty();
    private Optional<Spread> spread = Optional.empty();
    private Optional<RecordedArrivals.Work> work = Optional.empty();

    Reading(DataFile file) {
        this.file = file;
    }

    static Reading of(String text) {
        return new Reading(DataFile.of("f", text));
    }

    Reading column(String name) {
        column = Optional.of(name);
        return this;
    }

    Reading unit(long nanos) {
        unit = Optional.of(nanos);
        return this;
    }

    Reading series(String name) {
        series = Optional.of(name);
        return this;
    }

    Reading spread(Spread how) {
        spread = Optional.of(how);
        return this;
    }

    Reading work(String name) {
        work = Optional.of(new RecordedArrivals.Work(List.of(name), List.of(), 0));
        return this;
    }

    MeasuredTimes times() {
        return MeasuredTimes.of(
                file, new MeasuredTimes.Named(column, unit, Optional.empty(), series), Optional.empty());
    }

    RecordedArrivals arrivals() {
        return RecordedArrivals.fromFirst(
                file, new RecordedArrivals.Named(column, unit, work, series, spread), Optional.empty());
    }

    /** The mean of the times, in milliseconds. */
    double mean() {
        MeasuredTimes times = times();
        return IntStream.range(0, times.nanos().size())
                        .mapToDouble(i ->
                                (double) times.nanos().get(i) * times.counts().get(i))
                        .sum()
                / times.counts().stream().mapToDouble(Long::doubleValue).sum()
                / MS;
    }

    /** The notes so far, one per line. */
    String notes() {
        return String.join(
                "\n",
                file.notes().stream()
                        .map(note -> note.meaning() + "; " + note.clearer())
                        .toList());
    }
}
