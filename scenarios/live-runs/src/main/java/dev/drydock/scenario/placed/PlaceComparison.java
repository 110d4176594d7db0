package dev.drydock.scenario.placed;

import dev.drydock.manifest.place.LivePlaceJson;
import dev.drydock.manifest.place.LivePlaceJson.Run;
import dev.drydock.manifest.place.LivePlaceJson.Verdict;
import dev.drydock.manifest.place.PlaceJson;
import dev.drydock.manifest.place.Placements;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.report.block.Screen;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The model's placements beside real ones.
 *
 * @param version of Kubernetes
 * @param warnings sentences about the real runs
 */
public record PlaceComparison(Placements model, String version, List<Run> runs, List<String> warnings) {
    /** A placed pod. */
    record Spot(String workload, String machine) {}

    /** Returns the model's placements in the order of the files; they differ in timing and ties. */
    List<ContainerLayout> trials() {
        return model.luck().races();
    }

    Verdict simulated() {
        return verdict(trials().stream().map(each -> each.pending() == 0).toList());
    }

    Verdict real() {
        return runs.stream().allMatch(Run::settled)
                ? verdict(runs.stream().map(Run::fits).toList())
                : Verdict.UNDECIDED;
    }

    private static Verdict verdict(List<Boolean> fits) {
        return !fits.contains(false) ? Verdict.FITS : fits.contains(true) ? Verdict.LUCK : Verdict.FAILS;
    }

    /** A few real runs may all be lucky, or all unlucky; and a real race can change the order of the files. */
    boolean agrees() {
        return switch (real()) {
            case FITS, FAILS -> simulated() == real() || simulated() == Verdict.LUCK;
            case LUCK -> model.luck().matters();
            case UNDECIDED -> false;
        };
    }

    /** True if all pods were placed in every real run, and the model allows for that. */
    public boolean holds() {
        return real() == Verdict.FITS && agrees();
    }

    boolean sameCounts() {
        return same(spots -> spots.stream().map(Spot::workload).sorted().toList());
    }

    boolean sameLayout() {
        return same(this::shape);
    }

    private boolean same(Function<List<Spot>, List<String>> view) {
        List<List<String>> simulated =
                trials().stream().map(PlaceComparison::spots).map(view).toList();
        return runs.stream().map(PlaceComparison::spots).map(view).anyMatch(simulated::contains);
    }

    static List<Spot> spots(ContainerLayout layout) {
        return layout.replicas().stream()
                .filter(each -> !each.isPending())
                .map(each -> new Spot(
                        each.demand().group(),
                        layout.machines().get(each.machine()).name()))
                .toList();
    }

    static List<Spot> spots(Run run) {
        return run.workloads().stream()
                .flatMap(each -> each.machines().stream().map(machine -> new Spot(each.name(), machine)))
                .toList();
    }

    static List<String> on(MachineSpec machine, List<Spot> spots) {
        return spots.stream()
                .filter(each -> each.machine().equals(machine.name()))
                .map(Spot::workload)
                .sorted()
                .toList();
    }

    /** Describes each zone by its machines and their pods, without the names of either zones or machines. */
    private List<String> shape(List<Spot> spots) {
        Map<String, List<String>> zones = new TreeMap<>();
        for (MachineSpec machine : trials().getFirst().machines()) {
            Map<String, String> labels = new TreeMap<>(machine.labels());
            labels.values().removeAll(List.of(machine.name(), machine.zone()));
            zones.computeIfAbsent(machine.zone(), any -> new ArrayList<>())
                    .add(List.of(machine.capacity(), labels, machine.taints(), on(machine, spots))
                            .toString());
        }
        return zones.values().stream()
                .map(zone -> zone.stream().sorted().toList().toString())
                .sorted()
                .toList();
    }

    /** Adds both placements to a screen, and ends with the answer. */
    public void describe(Screen screen) {
        new PlaceComparisonText(this).describe(screen);
    }

    /** Returns the model's JSON with the real runs, and the answer that follows from both. */
    public PlaceJson.Input json() {
        PlaceJson.Input own = model.json();
        return new PlaceJson.Input(
                own.name(),
                new PlaceComparisonText(this).answer(),
                holds(),
                own.unknownNeeds(),
                own.notes(),
                Stream.concat(warnings.stream(), own.warnings().stream()).toList(),
                own.placements(),
                Optional.of(
                        new LivePlaceJson(version, simulated(), real(), agrees(), sameCounts(), sameLayout(), runs)));
    }
}
