package dev.drydock.scenario.cure;

import dev.drydock.record.Amount;
import dev.drydock.scenario.cure.Event.Kind;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the events in a scenario file, and the settings that remove them. */
final class Events {
    private static final List<String> TIMES = List.of("at", "for", "from", "every", "until");

    /** An event, and the list or the arrivals that have it. */
    private record Found(Event event, YamlValue parent) {}

    private final List<Found> found = new ArrayList<>();
    private final VariantKeys keys;

    Events(VariantKeys keys) {
        this.keys = keys;
        for (String service : keys.below("services")) {
            listed(service + ".servers.faults", Kind.FAULT);
            // A load is the mean with the spike, so the usual rate would rise without that.
            if (keys.written(service + ".traffic.load").isEmpty()) {
                spike(service + ".traffic.arrivals");
            }
        }
        for (String queue : keys.below("queues")) {
            listed(queue + ".consumers.faults", Kind.FAULT);
            listed(queue + ".outages", Kind.FAULT);
            spike(queue + ".publish");
        }
        listed("faults", Kind.FAULT);
        listed("machines.faults", Kind.FAULT);
        listed("nodes.changes", Kind.UPDATE);
        listed("operator", Kind.UPDATE);
        spike("workload.arrivals");
    }

    private void listed(String path, Kind kind) {
        keys.written(path)
                .ifPresent(list ->
                        (list.isList() ? list.elements() : List.of(list)).forEach(each -> add(kind, each, list)));
    }

    private void spike(String path) {
        keys.written(path)
                .ifPresent(arrivals -> arrivals.under("spike").ifPresent(spike -> add(Kind.SPIKE, spike, arrivals)));
    }

    private void add(Kind kind, YamlValue value, YamlValue parent) {
        // As printed, an event has its times first, and then what happens.
        Stream<?> names = kind != Kind.SPIKE && keys.value(value.path()).orElse("") instanceof Map<?, ?> printed
                ? printed.keySet().stream()
                : Stream.empty();
        String word = names.map(String::valueOf)
                .filter(name -> !TIMES.contains(name))
                .findFirst()
                .orElse(kind.name().toLowerCase(Locale.ROOT));
        found.add(new Found(new Event(kind, value.path(), word, text(value, word), text(value, "at")), parent));
    }

    private static String text(YamlValue event, String key) {
        return event.under(key)
                .filter(value -> value.isScalar() || value.isList())
                .map(YamlValue::inline)
                .orElse("");
    }

    List<Event> all() {
        return found.stream().map(Found::event).toList();
    }

    /** Returns the key that says when an event begins, if it has one. */
    Optional<String> start(Event event) {
        return Stream.of(".at", ".from")
                .map(name -> event.key() + name)
                .filter(path -> keys.written(path).isPresent())
                .findFirst();
    }

    /** Returns the earliest time at which the last event can begin. */
    double lastNanos() {
        return all().stream()
                .flatMap(event ->
                        start(event)
                                .flatMap(path -> Amount.parse(keys.word(path).split("\\.\\.", -1)[0]))
                                .stream())
                .mapToDouble(Amount::value)
                .max()
                .orElse(0);
    }

    List<String> without(List<Event> removed) {
        List<String> paths = removed.stream().map(Event::key).toList();
        return found.stream()
                .filter(each -> removed.contains(each.event))
                .map(each -> each.parent.path() + "=" + rest(each.parent, paths))
                .distinct()
                .toList();
    }

    private static String rest(YamlValue parent, List<String> removed) {
        return parent.under("spike")
                .flatMap(spike -> spike.under("rate"))
                .map(rate -> "{ poisson: " + rate.inline() + " }")
                .orElseGet(() -> YamlPrinter.flow(parent.elements().stream()
                        .filter(each -> !removed.contains(each.path()))
                        .map(YamlValue::plain)
                        .toList()));
    }
}
