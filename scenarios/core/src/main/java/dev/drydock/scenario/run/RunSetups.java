package dev.drydock.scenario.run;

import dev.drydock.record.RunSetup;
import dev.drydock.scenario.NodeGroup;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Shards;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Collects the parts of a run's variants for its record. */
public final class RunSetups {
    private RunSetups() {}

    /** Returns the parts of these variants, without numbers and circumstances. */
    public static RunSetup of(List<Scenario> variants) {
        Map<String, List<String>> services = new LinkedHashMap<>();
        Map<String, List<String>> queues = new LinkedHashMap<>();
        for (Scenario variant : variants) {
            for (ServiceSpec service : variant.services()) {

                List<String> known = (service.broker().isPresent() ? queues : services)
                        .computeIfAbsent(service.name(), name -> new ArrayList<>());
                service.broker()
                        .map(broker -> broker.system())
                        .or(() -> service.balancer().policies().stream()
                                .findFirst()
                                .map(policy -> policy.provider().name()))
                        .filter(choice -> !known.contains(choice))
                        .ifPresent(known::add);
            }
        }
        return new RunSetup(group(variants), services, queues, List.of(), Map.of());
    }

    private static RunSetup.Group group(List<Scenario> variants) {
        List<NodeGroup> groups = variants.stream()
                .flatMap(each -> each.nodes().flatMap(Nodes::group).stream())
                .toList();
        if (groups.isEmpty()) {
            return null;
        }
        List<List<String>> places = values(
                groups, group -> group.places().stream().map(Object::toString).toList());
        List<Scenario> sharded =
                variants.stream().filter(each -> Shards.of(each).isPresent()).toList();
        return new RunSetup.Group(
                values(groups, NodeGroup::protocol),
                values(groups, NodeGroup::count),
                variants.stream()
                        .flatMap(each -> each.workload().flatMap(load -> load.kind()).stream())
                        .map(kind -> kind.word())
                        .distinct()
                        .toList(),
                places.size() == 1 && sharded.isEmpty() ? places.getFirst() : List.of(),
                values(variants, each -> each.network().loss()),
                values(variants, each -> each.network().duplicate()),
                values(variants, each -> each.network().reorder()),
                values(sharded, each -> Shards.of(each).orElseThrow().count()),
                values(sharded, Shards::machines));
    }

    private static <T, V> List<V> values(List<T> all, Function<T, V> value) {
        return all.stream().map(value).distinct().toList();
    }
}
