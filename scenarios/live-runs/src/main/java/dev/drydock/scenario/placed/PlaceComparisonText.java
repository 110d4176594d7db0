package dev.drydock.scenario.placed;

import dev.drydock.manifest.place.LivePlaceJson.Run;
import dev.drydock.manifest.place.LivePlaceJson.Verdict;
import dev.drydock.manifest.place.LivePlaceJson.Workload;
import dev.drydock.manifest.place.PlaceJson;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.scenario.WorkloadNames;
import dev.drydock.scenario.text.Visible;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tables and the answer of {@code place --live}. */
record PlaceComparisonText(PlaceComparison both) {
    void describe(Screen screen) {
        PlaceJson.Input model = both.model().json();
        screen.say(
                Need.ESSENTIAL,
                "Kubernetes " + both.version() + ", " + CountText.of(both.runs().size(), "run")
                        + ": the control plane is real, the nodes are not.");
        screen.add(Need.MAIN, List.of(counts()));
        screen.add(both.sameLayout() ? Need.EXTRA : Need.USEFUL, List.of(machines()));
        Listing.ofSentences(
                screen,
                Need.MAIN,
                lacking().stream()
                        .filter(each -> !each.reason().isEmpty())
                        .map(each -> Visible.of((each.pending() > 0 ? "Pending: " : "Never created: ") + each.name()
                                + ": " + each.reason().replaceFirst("\\.?$", ".")))
                        .toList());
        if (both.simulated() != Verdict.FITS || both.model().luck().matters()) {
            screen.say(both.agrees() ? Need.USEFUL : Need.MAIN, "The model alone: " + model.answer());
        }
        Listing.ofSentences(screen, Need.USEFUL, model.notes());
        Listing.ofSentences(
                screen,
                Need.ESSENTIAL,
                Stream.concat(
                                both.warnings().stream().map(each -> "Warning: " + each),
                                model.warnings().stream().map(each -> "Warning from the model: " + each))
                        .toList());
        screen.say(Need.ESSENTIAL, answer()).last();
    }

    private Block counts() {
        List<List<Cell>> rows = new ArrayList<>();
        for (Workload workload : worst().workloads()) {
            String name = workload.name();
            Cell simulated =
                    range(both.trials().stream().mapToInt(layout -> (int) PlaceComparison.spots(layout).stream()
                            .filter(each -> each.workload().equals(name))
                            .count()));
            Cell placed = real(name, Workload::placed);
            Cell first = Cell.of(Visible.of(name));
            rows.add(List.of(
                    workload.missing() > 0 || !placed.equals(simulated) ? first.withMark() : first,
                    real(name, each -> each.placed() + each.missing()),
                    simulated,
                    placed,
                    real(name, Workload::pending),
                    real(name, Workload::neverCreated)));
        }
        Stream<Column> numbers = Stream.of("pods", "model places", "placed", "Pending", "never created")
                .map(Column::number);
        return new Block.Table(
                Stream.concat(Stream.of(Column.text("workload")), numbers).toList(), rows);
    }

    private Cell real(String name, ToIntFunction<Workload> count) {
        return range(both.runs().stream()
                .mapToInt(run -> run.workloads().stream()
                        .filter(each -> each.name().equals(name))
                        .mapToInt(count)
                        .sum()));
    }

    private static Cell range(IntStream counts) {
        IntSummaryStatistics all = counts.summaryStatistics();
        return Cell.of(all.getMin() + (all.getMin() == all.getMax() ? "" : " to " + all.getMax()));
    }

    private Block machines() {
        ContainerLayout layout = both.trials().getFirst();
        List<List<Cell>> rows = layout.machines().stream()
                .map(each -> List.of(
                        Cell.of(each.name()),
                        pods(each, PlaceComparison.spots(layout)),
                        pods(each, PlaceComparison.spots(worst()))))
                .toList();
        return new Block.Table(
                Stream.of("node", "model", "real run " + (both.runs().indexOf(worst()) + 1))
                        .map(Column::text)
                        .toList(),
                rows);
    }

    private static Cell pods(MachineSpec machine, List<PlaceComparison.Spot> spots) {
        List<String> names = PlaceComparison.on(machine, spots);
        return Cell.of(
                names.isEmpty()
                        ? "-"
                        : Visible.of(names.stream()
                                .distinct()
                                .map(name -> Collections.frequency(names, name) == 1
                                        ? name
                                        : name + " x" + Collections.frequency(names, name))
                                .collect(Collectors.joining(", "))));
    }

    private Run worst() {
        return Collections.max(both.runs(), Comparator.comparingInt(run -> sum(run, Workload::missing)));
    }

    private List<Workload> lacking() {
        return worst().workloads().stream().filter(each -> each.missing() > 0).toList();
    }

    private static int sum(Run run, ToIntFunction<Workload> count) {
        return run.workloads().stream().mapToInt(count).sum();
    }

    String answer() {
        int runs = both.runs().size();
        long failed = both.runs().stream().filter(each -> !each.fits()).count();
        int placed = sum(worst(), Workload::placed);
        int missing = sum(worst(), Workload::missing);
        String names = missing == 0
                ? ""
                : " ("
                        + Visible.of(WorkloadNames.of(
                                lacking().stream().map(Workload::name).toList())) + ")";
        if (both.real() == Verdict.UNDECIDED) {
            return "Undecided: Kubernetes was still at work on pods" + names
                    + " when the time was up. Try fewer pods, or a less busy machine.";
        }
        String often = runs == 1 ? "" : " in " + (failed == 0 ? runs : failed) + " of " + runs + " runs";
        if (failed == 0) {
            String all = switch (placed) {
                case 0 -> "had no pod to place";
                case 1 -> "placed the pod";
                case 2 -> "placed both pods";
                default -> "placed all " + CountText.grouped(placed) + " pods";
            };
            return (both.agrees() ? "" : "Failed: ") + "Kubernetes " + all + often + ". " + agreement();
        }
        boolean varies = both.runs().stream().anyMatch(run -> !run.fits() && sum(run, Workload::missing) < missing);
        String pods = (varies ? "up to " : "") + CountText.grouped(missing) + " of "
                + CountText.grouped(placed + missing, "pod") + names;
        int pending = sum(worst(), Workload::pending);
        String result = pending == missing
                ? "left " + pods + " Pending"
                : (pending == 0 ? "never created " : "did not place ") + pods;
        return "Failed: Kubernetes " + result + often + ". " + agreement();
    }

    private String agreement() {
        if (!both.agrees()) {
            return "The model disagrees: it says that "
                    + (both.simulated() == Verdict.FITS ? "all fit." : "not all fit.");
        }
        if (both.simulated() == Verdict.LUCK || both.real() == Verdict.LUCK) {
            return "The model says that whether all fit depends on luck.";
        }
        return "The model agrees"
                + (both.sameLayout()
                        ? "."
                        : both.sameCounts() ? ", but chooses other nodes." : ", but its counts differ.");
    }
}
