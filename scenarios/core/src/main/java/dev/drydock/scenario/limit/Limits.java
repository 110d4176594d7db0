package dev.drydock.scenario.limit;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.ModelLimit;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.WorkloadNames;
import dev.drydock.scenario.library.GrpcProvider;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Adds to a simulated run the limits of the model that could change its answer, and the systems that the model follows. */
public final class Limits {
    /** Longer words for variants are replaced by their number. */
    private static final int LONGEST_SETTINGS = 40;

    /** The variants and services that one limit concerns. */
    private record Found(List<VariantRecord> variants, Set<String> services) {}

    private Limits() {}

    /** Returns the run with both; {@code variants} are in the order of its own. */
    public static RunRecord added(RunRecord run, List<Variant> variants, Protocols protocols) {
        if (Variants.trialsDone(run) == 0) {
            return run;
        }
        RunRecord begun = Variants.begun(run);
        List<Measure> stated = stated(begun);
        SortedMap<Limit, Found> found = new TreeMap<>();
        SortedMap<String, Set<String>> versions = new TreeMap<>();
        for (int i = 0; i < variants.size(); i++) {
            VariantRecord results = run.variants().get(i);
            if (results.trialsDone() > 0) {
                for (Situation each : Situation.all(variants.get(i), protocols, results, stated)) {
                    addLimits(each, found);
                    Optional.ofNullable(each.service())
                            .flatMap(service ->
                                    GrpcProvider.libraryOf(service.balancer().policy()))
                            .ifPresent(library -> versions.computeIfAbsent(GrpcProvider.NAME, any -> new TreeSet<>())
                                    .add(library.version()));
                    for (ModelledSystem system : ModelledSystem.values()) {
                        if (system.isIn(each)) {
                            versions.computeIfAbsent(system.title(), any -> new TreeSet<>())
                                    .add(system.versionIn(each));
                        }
                    }
                }
            }
        }
        List<ModelLimit> limits = new ArrayList<>();
        found.forEach((limit, where) -> limits.add(new ModelLimit(
                limit.id(), words(where, begun), limit.text(), limit.topic().page())));
        SortedMap<String, String> systems = new TreeMap<>();
        versions.forEach((system, all) -> systems.put(system, ListText.of(List.copyOf(all), "and")));
        return run.modelled(limits, systems);
    }

    /** A run of containers without load, such as that of {@code drydock rollout}, is about its updates. */
    private static List<Measure> stated(RunRecord run) {
        List<Measure> stated = MeasureOrder.stated(run);
        return stated.isEmpty()
                ? Variants.measures(run).stream()
                        .filter(measure -> measure.plainName().equals(Measures.ROLLOUT))
                        .toList()
                : stated;
    }

    private static void addLimits(Situation situation, SortedMap<Limit, Found> found) {
        for (Limit limit : Limit.values()) {
            if (limit.topic().isOfService() == (situation.service() != null) && limit.couldChange(situation)) {
                Found where = found.computeIfAbsent(limit, any -> new Found(new ArrayList<>(), new LinkedHashSet<>()));
                if (where.variants().isEmpty() || !where.variants().getLast().equals(situation.results())) {
                    where.variants().add(situation.results());
                }
                if (situation.service() != null && situation.services().size() > 1) {
                    where.services().add(situation.service().name());
                }
            }
        }
    }

    private static String words(Found where, RunRecord run) {
        List<String> parts = new ArrayList<>();
        if (!where.services().isEmpty()) {
            parts.add(WorkloadNames.of(List.copyOf(where.services())));
        }
        if (where.variants().size() < run.variants().size()) {
            parts.add(new SettingWords(run)
                    .exactly(where.variants())
                    .filter(settings -> settings.length() <= LONGEST_SETTINGS)
                    .map(settings -> "with " + settings)
                    .orElse(where.variants().size() + " of "
                            + CountText.grouped(run.variants().size(), "variant")));
        }
        return String.join(", ", parts);
    }
}
