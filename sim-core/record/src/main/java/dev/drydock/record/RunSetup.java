package dev.drydock.record;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What was run. Lists have the different values of all variants.
 *
 * @param group null if there is none
 * @param services the policies of each service, in the order of the scenario
 * @param queues the brokers of each queue, such as {@code Kafka}
 * @param numbers the swept keys whose values are numbers
 * @param proxyLines of the compared variants, if a service names its proxy
 */
public record RunSetup(
        Group group,
        Map<String, List<String>> services,
        Map<String, List<String>> queues,
        List<NumericKey> numbers,
        Map<Circumstance, String> circumstances,
        List<ProxyLines.OfVariant> proxyLines) {
    /** That of a record which says nothing about it. */
    public static final RunSetup UNKNOWN =
            new RunSetup(null, new TreeMap<>(), new TreeMap<>(), List.of(), new TreeMap<>());

    /**
     * The group of nodes, and its network.
     *
     * @param workloads the kinds of workload that the scenario names
     * @param places of the nodes, from n1 on; empty if they have none, or not the same in all variants
     * @param loss shares of the messages
     * @param shards their numbers; empty without shards
     * @param machines the numbers of those that hold the shards
     */
    public record Group(
            List<String> protocols,
            List<Integer> counts,
            List<String> workloads,
            List<String> places,
            List<Double> loss,
            List<Double> duplicate,
            List<Double> reorder,
            List<Integer> shards,
            List<Integer> machines) {

        public Group {
            shards = shards == null ? List.of() : shards;
            machines = machines == null ? List.of() : machines;
        }
    }

    public RunSetup {
        services = Collections.unmodifiableMap(new LinkedHashMap<>(services));
        queues = Collections.unmodifiableMap(new LinkedHashMap<>(queues));
        numbers = List.copyOf(numbers);
        circumstances = Collections.unmodifiableMap(new TreeMap<>(circumstances));
        proxyLines = List.copyOf(proxyLines);
    }

    /** Creates one without lines for proxies. */
    public RunSetup(
            Group group,
            Map<String, List<String>> services,
            Map<String, List<String>> queues,
            List<NumericKey> numbers,
            Map<Circumstance, String> circumstances) {
        this(group, services, queues, numbers, circumstances, List.of());
    }

    /** Returns it with these lines for proxies. */
    public RunSetup withProxyLines(List<ProxyLines.OfVariant> lines) {
        return new RunSetup(group, services, queues, numbers, circumstances, lines);
    }

    /** Returns it with the numbers that these variants sweep. */
    public RunSetup sweeping(List<VariantRecord> variants) {
        return new RunSetup(
                group,
                services,
                queues,
                NumericKey.read(variants.stream().map(VariantRecord::settings).toList()),
                circumstances,
                proxyLines);
    }

    /** Returns it with further circumstances. */
    public RunSetup under(Map<Circumstance, String> more) {
        Map<Circumstance, String> all = new TreeMap<>(circumstances);
        all.putAll(more);
        return new RunSetup(group, services, queues, numbers, all, proxyLines);
    }
}
