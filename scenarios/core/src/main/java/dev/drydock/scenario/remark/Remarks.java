package dev.drydock.scenario.remark;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.keys.SweepForm;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds settings that have no effect, and values that are easily misunderstood. With several variants, a setting is
 * only reported if it has no effect in any of those that have it, because a sweep may include the others on purpose. A key that
 * has its default is never reported. A value that is easily misunderstood in only some variants is reported with their names.
 */
public final class Remarks {
    private final Protocols protocols;
    private final RecordForm<Scenario> form;
    private final List<RemarkRule> rules;
    private final SomeVariants unclear = new SomeVariants();
    /** All remarks about settings without effect, whose reasons may differ between variants. */
    private final SomeVariants idle = new SomeVariants();
    /** The keys without effect in every variant so far that sets them; null before the first variant. */
    private SortedSet<String> common;

    /** Keys of {@link #common} whose value is not their default in at least one variant. */
    private final Set<String> changed = new HashSet<>();

    /** Keys about which any variant has had a remark. */
    private final Set<String> seen = new HashSet<>();

    private final CertainOverloads overloads = new CertainOverloads();
    private final ComparedWeights weights = new ComparedWeights();
    private final List<VariantView> earlier = new ArrayList<>();

    /** Errors in every variant so far, by key. */
    private final SortedMap<String, String> refusals = new TreeMap<>();

    /** The document of the first variant, in which errors are located. */
    private Document first;

    /**
     * Starts without any variants.
     *
     * @param form reads a scenario
     */
    public Remarks(Protocols protocols, RecordForm<Scenario> form) {
        this.protocols = protocols;
        this.form = form;
        this.rules = List.of(
                new WithoutGroup(),
                new WithoutContainers(),
                new AfterTheEnd(),
                new UnusedArrivals(),
                new OneServer(),
                new NeverEjected(),
                new UnseenCrashes(),
                new UnusedWeights(),
                new UnusedZones(),
                new NeverRepeated(),
                new CallerNeeds(),
                new UnusedOptions(protocols),
                new IdlePrecision(),
                new IdleFaults(),
                new UnusedPlaces(),
                new GroupNeeds(),
                new ShardNeeds(),
                new WorkloadNeeds(),
                new DiscoveryNeeds(),
                new ServiceNeeds(),
                new ConnectionNeeds(),
                new QueueNeeds(),
                new ContainerNeeds(protocols));
    }

    /**
     * Checks one variant.
     *
     * @param document the document it was read from, with its value of each swept key
     * @return the keys whose values the real system would refuse
     */
    public List<String> check(Document document, Scenario variant) {
        document.unclear()
                .forEach((key, values) -> values.forEach(
                        value -> unclear.add(new Remark(key, value.meaning(), value.clearer()), earlier.size())));
        document.minutes().forEach((key, time) -> {
            if (time.isAbsurd(key, variant.durationNanos())) {
                unclear.add(new Remark(key, "outlasts the run: " + time.meaning(), time.advice()), earlier.size());
            }
        });
        VariantView view = new VariantView(variant, variant.trial(protocols), document);
        List<Remark> ofValues = Stream.of(
                        ScaledProfiles.remarks(variant),
                        CancelledCopies.remarks(variant),
                        LongBlackouts.remarks(variant),
                        DiscoveryNeeds.replaced(view),
                        RefusedValues.remarks(variant.services()),
                        ConnectionNeeds.misleading(variant.services()),
                        ProxyValues.remarks(variant.services()),
                        ProtocolModel.remarks(view),
                        GroupNeeds.refusedByEtcd(view),
                        ShardNeeds.fewKeys(view),
                        CpuSettings.remarks(view),
                        OrchestratorSettings.remarks(view),
                        ConsumersInContainers.renamed(view),
                        QueueNeeds.idleConsumers(variant))
                .flatMap(List::stream)
                .toList();
        ofValues.forEach(remark -> unclear.add(remark, earlier.size()));
        rules.forEach(rule -> rule.check(view));
        weights.check(view);
        overloads.check(view.trial(), key -> view.isSet(key) && !isDefault(key, document, variant));
        if (common == null) {
            common = new TreeSet<>();
            refusals.putAll(view.refusals());
            first = document;
        }
        refusals.keySet().retainAll(view.refusals().keySet());
        common.removeIf(key -> view.isSet(key) && !view.remarks().containsKey(key));
        view.remarks().keySet().forEach(key -> {
            if (seen.add(key) && earlier.stream().noneMatch(other -> other.isSet(key))) {
                common.add(key);
            }
        });
        view.remarks().values().forEach(remark -> idle.add(remark, earlier.size()));
        earlier.add(view);
        for (String key : common) {
            if (!changed.contains(key)
                    && view.isSet(key)
                    && (view.isDropped(key) || !isDefault(key, document, variant))) {
                changed.add(key);
            }
        }
        return ofValues.stream()
                .filter(Remark::refused)
                .map(Remark::key)
                .distinct()
                .toList();
    }

    /** True if the scenario is the same without this key, as in a file that spells out every default. */
    private boolean isDefault(String key, Document document, Scenario variant) {
        Optional<Scenario> without = form.read(document.without(key).root());
        return without.isPresent()
                && without.equals(document.isModelled() ? form.read(document.root()) : Optional.of(variant));
    }

    /** Throws the errors that every variant has, if any: keys that cannot have been meant. */
    public void complain() throws Mistakes {
        if (!refusals.isEmpty()) {
            refusals.forEach((key, message) -> first.at(key).mistake(message));
            first.complain();
        }
    }

    /**
     * Returns settings without effect in any variant, in the order of their keys; then sweeps without effect; then
     * easily misunderstood values; then overloaded services and queues.
     *
     * @param document of the scenario with its sweep
     */
    public List<Remark> all(Document document, List<Variant> variants) {
        List<Remark> all = new ArrayList<>();
        if (common != null) {
            // A remark about a key covers everything below it.
            common.forEach(key -> {
                if (changed.contains(key) && all.stream().noneMatch(above -> isBelow(key, above.key()))) {
                    all.add(idle.first(key, variants));
                }
            });
        }
        document.root()
                .under("sweep")
                .ifPresent(sweep ->
                        UnusedSweep.remarks(
                                        sweep.entries().keySet(), SweepForm.keysOfPoints(document), variants, protocols)
                                .stream()
                                .filter(remark -> all.stream()
                                        .noneMatch(other -> remark.key().endsWith(other.key())))
                                .forEach(all::add));
        GroupNeeds.leaderless(earlier).forEach(remark -> unclear.add(remark, SomeVariants.NAMED));
        all.addAll(GroupNeeds.unaskedFollowers(earlier));
        all.addAll(unclear.remarks(variants));
        String about = document.root().under("about").flatMap(YamlValue::text).orElse("");
        for (String key : form.names()) {
            if (about.contains(key + ": ") && about.matches("(?s).*\\s" + key + ": (\\d\\w*|[{\\[].*[}\\]])\\s*")) {
                all.add(new Remark("about", "has '" + key + ":' in its text", "if that is a key, remove its indent"));
            }
        }
        all.addAll(weights.remarks());
        all.addAll(overloads.remarks());
        return List.copyOf(all);
    }

    private static boolean isBelow(String key, String above) {
        return key.startsWith(above + ".") || key.startsWith(above + "[");
    }
}
