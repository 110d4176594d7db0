package dev.drydock.live.outcome;

import dev.drydock.live.process.LiveEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Counters of processes over all restarts at any time, interpolated linearly between readings. */
final class CounterTotals {
    private final Map<String, SortedMap<String, NavigableMap<Long, Long>>> byProcess = new TreeMap<>();

    /** By process: its readings of {@link CounterReading#HELD}. */
    private final Map<String, NavigableMap<Long, Long>> held = new TreeMap<>();

    private CounterTotals() {}

    /** Returns the counters of a trial. */
    static CounterTotals of(TrialData data) {
        CounterTotals counts = new CounterTotals();
        Map<String, List<CounterReading>> readings = new TreeMap<>();
        for (CounterReading reading : data.counted()) {
            counts.held
                    .computeIfAbsent(reading.process(), name -> new TreeMap<>())
                    .put(reading.nanos() - data.beganNanos(), reading.counters().getOrDefault(CounterReading.HELD, 0L));
            SortedMap<String, Long> used = new TreeMap<>(reading.counters());
            used.keySet().removeIf(name -> !CounterReading.isUsed(name));
            readings.computeIfAbsent(reading.process(), name -> new ArrayList<>())
                    .add(new CounterReading(reading.nanos(), reading.process(), used));
        }
        readings.forEach((process, some) -> {
            some.sort(Comparator.comparingLong(CounterReading::nanos));
            NavigableSet<Long> births = births(process, data.events());
            NavigableSet<Long> wakes = new TreeSet<>(births);
            data.actions().stream()
                    .filter(action -> action.what() == ControllerAction.What.RESUMED
                            && action.subject().equals(process))
                    .forEach(action -> wakes.add(action.nanos()));
            SortedMap<String, NavigableMap<Long, Long>> totals = totals(some, births, data.beganNanos());
            totals.values().forEach(total -> wakes.forEach(wake -> standStill(total, wake - data.beganNanos())));
            counts.byProcess.put(process, totals);
        });
        return counts;
    }

    /** Returns when a process was started. */
    private static NavigableSet<Long> births(String process, List<LiveEvent> events) {
        NavigableSet<Long> births = new TreeSet<>();
        for (LiveEvent event : events) {
            if (event.what() == LiveEvent.What.READY && event.process().equals(process)) {
                births.add(event.nanos());
            }
        }
        return births;
    }

    private static SortedMap<String, NavigableMap<Long, Long>> totals(
            List<CounterReading> readings, NavigableSet<Long> births, long began) {
        SortedMap<String, NavigableMap<Long, Long>> totals = new TreeMap<>();
        SortedMap<String, Long> ofEarlierLives = new TreeMap<>();
        CounterReading before = null;
        for (CounterReading reading : readings) {
            if (before != null && isLaterLife(before, reading, births)) {
                before.counters().forEach((name, count) -> ofEarlierLives.merge(name, count, Long::sum));
            }
            reading.counters()
                    .forEach((name, count) -> totals.computeIfAbsent(name, each -> new TreeMap<>(Map.of(0L, 0L)))
                            .merge(
                                    Math.max(0, reading.nanos() - began),
                                    count + ofEarlierLives.getOrDefault(name, 0L),
                                    Math::max));
            before = reading;
        }
        return totals;
    }

    /** Keeps a counter at the reading that was taken before its process was killed or frozen, until that runs again. */
    private static void standStill(NavigableMap<Long, Long> total, long until) {
        if (until > 0) {
            total.put(until, total.floorEntry(until).getValue());
        }
    }

    private static boolean isLaterLife(CounterReading before, CounterReading after, NavigableSet<Long> births) {
        Long birth = births.floor(after.nanos());
        boolean born = birth != null && birth > before.nanos();
        return born
                || before.counters().entrySet().stream()
                        .anyMatch(entry -> after.counters().getOrDefault(entry.getKey(), 0L) < entry.getValue());
    }

    /** Returns true if any of these processes has this counter. */
    boolean knows(Predicate<String> processes, String counter) {
        return byProcess.entrySet().stream()
                .anyMatch(entry ->
                        processes.test(entry.getKey()) && entry.getValue().containsKey(counter));
    }

    /** Returns the sum of a counter over some processes, at a time since the trial began. */
    double sum(Predicate<String> processes, String counter, long sinceBegan) {
        double sum = 0;
        for (Map.Entry<String, SortedMap<String, NavigableMap<Long, Long>>> entry : byProcess.entrySet()) {
            if (processes.test(entry.getKey())) {
                sum += at(entry.getValue().get(counter), sinceBegan);
            }
        }
        return sum;
    }

    /** Returns the number of requests at a server, at a time since the trial began. */
    double held(String process, long sinceBegan) {
        return at(held.get(process), sinceBegan);
    }

    /** Returns the names of counters with this prefix, without it. */
    SortedSet<String> after(String prefix) {
        SortedSet<String> names = new TreeSet<>();
        byProcess
                .values()
                .forEach(counters -> counters.keySet().stream()
                        .filter(name -> name.startsWith(prefix))
                        .forEach(name -> names.add(name.substring(prefix.length()))));
        return names;
    }

    private static double at(NavigableMap<Long, Long> counts, long time) {
        if (counts == null) {
            return 0;
        }
        Map.Entry<Long, Long> before = counts.floorEntry(time);
        Map.Entry<Long, Long> after = counts.ceilingEntry(time);
        if (before == null) {
            return 0;
        }
        if (after == null || after.getKey().equals(before.getKey())) {
            return before.getValue();
        }
        double share = (double) (time - before.getKey()) / (after.getKey() - before.getKey());
        return before.getValue() + share * (after.getValue() - before.getValue());
    }
}
