package dev.drydock.scenario.cure;

import dev.drydock.scenario.cure.Event.Kind;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the events in a scenario file, and the settings that remove them. */
final class Events {
    private static final List<String> TIMES = List.of("at", "for", "from", "every", "until");

    /** An event, and the list or the arrivals that have it. */
    private record Found(Event event, YamlValue parent) {}

    private final List<Found> found = new ArrayList<>();

    Events(VariantKeys keys) {
        for (String service : keys.below("services")) {
            listed(keys, service + ".servers.faults", Kind.FAULT);
            // A load is the mean with the spike, so the usual rate would rise without that.
            if (keys.written(service + ".traffic.load").isEmpty()) {
                spike(keys, service + ".traffic.arrivals");
            }
        }
        for (String queue : keys.below("queues")) {
            listed(keys, queue + ".consumers.faults", Kind.FAULT);
            listed(keys, queue + ".outages", Kind.FAULT);
            spike(keys, queue + ".publish");
        }
        listed(keys, "faults", Kind.FAULT);
        listed(keys, "machines.faults", Kind.FAULT);
        listed(keys, "nodes.changes", Kind.UPDATE);
        listed(keys, "operator", Kind.UPDATE);
        spike(keys, "workload.arrivals");
    }

    private void listed(VariantKeys keys, String path, Kind kind) {
        keys.written(path)
                .ifPresent(list ->
                        (list.isList() ? list.elements() : List.of(list)).forEach(each -> add(keys, kind, each, list)));
    }

    private void spike(VariantKeys keys, String path) {
        keys.written(path)
                .ifPresent(
                        arrivals -> arrivals.under("spike").ifPresent(spike -> add(keys, Kind.SPIKE, spike, arrivals)));
    }

    private void add(VariantKeys keys, Kind kind, YamlValue value, YamlValue parent) {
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
