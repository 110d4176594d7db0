package dev.drydock.scenario.keys;

import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The keys under {@code workload}, which {@link WorkloadSpec} defines. */
final class WorkloadKeys {
    private WorkloadKeys() {}

    static final RecordForm<WorkloadSpec> FORM = OptionKeys.of(WorkloadSpec.class, WorkloadKeys::check);

    /**
     * Returns the defaults of the workload in a scenario whose services call the group: it has no arrivals, so that setting
     * the clients' timeout adds no load.
     */
    static Map<String, ?> preset(YamlValue scenario) {
        List<YamlValue> sections = Stream.of("services", "queues")
                .flatMap(key -> scenario.under(key).stream())
                .filter(YamlValue::isMap)
                .toList();
        boolean called = scenario.under("workload").isPresent()
                && sections.stream()
                        .noneMatch(section -> section.under(CallSpec.GROUP).isPresent())
                && sections.stream()
                        .flatMap(section -> section.entries().values().stream())
                        .flatMap(service -> service.under("consumers").orElse(service).under("calls").stream())
                        .flatMap(calls -> calls.elements().stream())
                        .flatMap(call -> call.under("service").flatMap(YamlValue::text).stream())
                        .anyMatch(CallSpec.GROUP::equals);
        return called ? Map.of("arrivals", WorkloadSpec.ONLY_CALLS.arrivals()) : Map.of();
    }

    private static void check(WorkloadSpec workload) {
        if (workload.arrivals() instanceof ArrivalSpec.Trace trace
                && !trace.workNanos().isEmpty()) {
            throw new IllegalArgumentException(
                    "a trace with work is for services; the operations of a workload have no work");
        }
    }
}
