package dev.drydock.scenario.cure;

import dev.drydock.scenario.cure.Event.Kind;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.List;

/** Finds the events in a scenario file, and the settings that remove them. */
final class Events {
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
                        (list.isList() ? list.elements() : List.of(list)).forEach(each -> add(kind, each, list)));
    }

    private void spike(VariantKeys keys, String path) {
        keys.written(path)
                .ifPresent(arrivals -> arrivals.under("spike").ifPresent(spike -> add(Kind.SPIKE, spike, arrivals)));
    }

    private void add(Kind kind, YamlValue value, YamlValue parent) {
        found.add(new Found(new Event(kind, value.path(), value.inline()), parent));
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
