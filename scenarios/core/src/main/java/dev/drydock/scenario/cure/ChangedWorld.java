package dev.drydock.scenario.cure;

import dev.drydock.record.Amount;
import dev.drydock.record.Cures;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A world that differs slightly from the scenario, and in which a cure should still pass. Data files and manifests stay as they are.
 *
 * @param lack what is noted about a cure that fails here
 * @param set arguments for {@code --set} that make it
 */
record ChangedWorld(Cures.Caveat lack, List<String> set) {

    private static double more(double value) {
        return 1.2 * value;
    }

    /** Events move by this share of the time after the last one. It is not round, so that they meet timers in another phase. */
    private static final double LATER = 0.057;

    /** A result within this share of a bound gets further trials. */
    private static final double CLOSE = 0.3;

    private static final int FURTHER = 2;

    /** Returns those with more load, with more work, and with later and longer events, as far as the scenario has these. */
    static List<ChangedWorld> of(VariantKeys keys, long durationNanos) {
        List<String> load = new ArrayList<>();
        List<String> work = new ArrayList<>();
        List<String> arrivals = new ArrayList<>();
        for (String service : keys.below("services")) {
            arrivals.add(service + ".traffic.arrivals");
            Optional<String> fuller = Amount.parse(keys.word(service + ".traffic.load"))
                    .map(share -> service + ".traffic.load=" + 100 * more(share.value()) + "%");
            fuller.ifPresent(load::add);
            int before = work.size();
            longer(keys, service + ".work", work);
            longer(keys, service + ".traffic.arrivals.trace.works", work);
            if (work.size() > before) {
                // The same load with more work would mean fewer requests.
                fuller.ifPresent(work::add);
            }
        }
        for (String queue : keys.below("queues")) {
            arrivals.add(queue + ".publish");
            longer(keys, queue + ".consumers.work", work);
        }
        // A group that others call has no arrivals by default.
        if (arrivals.isEmpty() || keys.written("workload.arrivals").isPresent()) {
            arrivals.add("workload.arrivals");
        }
        for (String path : arrivals) {
            change(keys, path, Amount.Kind.PER_SECOND, ChangedWorld::more, load);
            change(keys, path + ".closed.clients", Amount.Kind.COUNT, ChangedWorld::more, load);
        }
        keys.allWritten().stream()
                .filter(path -> path.matches(
                        "nodes\\.(containers|changes).*\\.(start|ready)(\\..*)?|nodes\\.(cpu\\..*|disk\\.sync.*)"))
                .forEach(path -> longer(keys, path, work));

        List<String> timing = new ArrayList<>();
        Events events = new Events(keys);
        double delay = LATER * (durationNanos - events.lastNanos());
        for (Event event : events.all()) {
            events.start(event)
                    .ifPresent(path -> change(keys, path, Amount.Kind.NANOSECONDS, at -> at + delay, timing));
            longer(keys, event.key() + ".for", timing);
        }
        return Stream.of(
                        new ChangedWorld(Cures.Caveat.NO_LOAD_MARGIN, load),
                        new ChangedWorld(Cures.Caveat.NO_WORK_MARGIN, work),
                        new ChangedWorld(Cures.Caveat.NO_TIMING_MARGIN, timing))
                .filter(world -> !world.set.isEmpty())
                .toList();
    }

    private static void longer(VariantKeys keys, String path, List<String> set) {
        change(keys, path, Amount.Kind.NANOSECONDS, ChangedWorld::more, set);
    }

    /** Adds a setting that changes all amounts of one kind at or below a key, if there are any. */
    private static void change(
            VariantKeys keys, String path, Amount.Kind kind, DoubleUnaryOperator how, List<String> set) {
        keys.written(path).map(YamlValue::plain).or(() -> keys.value(path)).ifPresent(old -> {
            String next = YamlPrinter.flow(changed(old, kind, how));
            if (!next.equals(YamlPrinter.flow(old))) {
                set.add(path + "=" + next);
            }
        });
    }

    private static Object changed(Object value, Amount.Kind kind, DoubleUnaryOperator how) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> all = new LinkedHashMap<>();
            map.forEach((key, each) -> all.put(key, changed(each, kind, how)));
            return all;
        } else if (value instanceof List<?> list) {
            return list.stream().map(each -> changed(each, kind, how)).toList();
        }
        List<Optional<Amount>> ends = Stream.of(String.valueOf(value).split("\\.\\.", -1))
                .map(end -> Amount.parse(end).filter(amount -> amount.kind() == kind))
                .toList();
        if (!ends.stream().allMatch(Optional::isPresent)) {
            return value;
        } else if (kind == Amount.Kind.COUNT) {
            double count = ends.getFirst().orElseThrow().value();
            return Math.round(Math.max(count + 1, how.applyAsDouble(count)));
        }
        return ends.stream()
                .map(end -> how.applyAsDouble(end.orElseThrow().value()))
                .map(next -> kind == Amount.Kind.NANOSECONDS ? Quantity.DURATION.print(Math.round(next)) : next + "/s")
                .collect(Collectors.joining(".."));
    }

    /** Returns true if a change fails here, or passes by less than chance. A world that is no valid scenario says nothing. */
    boolean defeats(Screen screen, List<String> change) {
        List<String> both = Stream.concat(change.stream(), set.stream()).toList();
        return screen.with(both)
                .flatMap(first -> Math.abs(first.margin()) < CLOSE
                        ? screen.reruns().of(both, screen.trials() + FURTHER)
                        : Optional.of(first))
                .map(rerun -> rerun.passes()
                        ? !rerun.isSafeFor(screen.failure().trials())
                        : Failure.failedChecks(rerun.record()).findAny().isPresent()
                                || rerun.rulings().stream()
                                        .anyMatch(each -> each.bound().isDemand() && each.status() == Status.BROKEN))
                .orElseGet(() -> screen.reruns().wasSimulated(both));
    }
}
