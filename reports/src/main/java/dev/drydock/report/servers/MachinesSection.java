package dev.drydock.report.servers;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.MachineReplicas;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.SectionProvider;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Section with the replicas on each machine in the first trial, at the end and before the first change, and how busy the cores were. */
public final class MachinesSection implements SectionProvider {
    /** Of more machines, only their number with each number of replicas is shown. */
    private static final int MAX_MACHINES = 16;

    @Override
    public String name() {
        return "machines";
    }

    @Override
    public String title() {
        return "Replicas on machines in trial 1";
    }

    @Override
    public int rank() {
        return 460;
    }

    @Override
    public List<Block> blocks(RunRecord run) {
        return ByVariant.of(run, MachinesSection::blocks);
    }

    /** Returns the section for one variant. */
    public static Section of(VariantRecord variant) {
        MachinesSection section = new MachinesSection();
        return new Section(section.name(), section.title(), section.rank(), blocks(variant));
    }

    private static List<Block> blocks(VariantRecord variant) {
        if (variant.trials().isEmpty()) {
            return List.of();
        }
        TrialRecord trial = variant.trials().getFirst();
        boolean measured = Stream.of(Measures.MACHINES_CPU_MEAN, Measures.MACHINES_CPU_MAX)
                .allMatch(name -> Variants.summary(variant, name)
                        .filter(summary -> Measures.catalogue().declares(summary.measure()))
                        .isPresent());
        double mean = measured ? trial.measures().getOrDefault(Measures.MACHINES_CPU_MEAN, 0.0) : 0;
        List<Block> blocks = new ArrayList<>(replicas(trial.machines(), mean > 0 ? 1 : 2));
        if (mean > 0) {
            String all = Quantities.format(mean, Measure.Unit.SHARE);
            String busiest = Quantities.format(trial.measures().get(Measures.MACHINES_CPU_MAX), Measure.Unit.SHARE);
            blocks.add(new Block.Sentence("Containers used " + all + " of all CPU capacity"
                    + (busiest.equals(all) ? "." : " (" + busiest + " on the busiest machine).")));
        }
        return blocks;
    }

    private static List<Block> replicas(List<MachineReplicas> all, int fewestMachines) {
        List<String> machines =
                all.stream().map(MachineReplicas::machine).distinct().toList();
        if (machines.size() < fewestMachines) {
            return List.of();
        }
        Map<String, List<MachineReplicas>> byWorkload = new LinkedHashMap<>();
        all.forEach(each -> byWorkload
                .computeIfAbsent(each.workload(), name -> new ArrayList<>())
                .add(each));
        if (machines.size() > MAX_MACHINES) {
            return List.of(summary(byWorkload));
        }
        Block table = table(byWorkload, machines);
        return all.stream().allMatch(each -> each.before() == each.after())
                ? List.of(table)
                : List.of(table, new Block.Note("Arrows show how the replica count changed from start to end."));
    }

    private static Block table(Map<String, List<MachineReplicas>> byWorkload, List<String> machines) {
        List<Column> columns = new ArrayList<>(List.of(Column.text("workload")));
        machines.forEach(machine -> columns.add(Column.numberOf(machine)));
        List<List<Cell>> rows = new ArrayList<>();
        byWorkload.forEach((workload, replicas) -> {
            List<Cell> row = new ArrayList<>(List.of(Cell.of(workload)));
            machines.forEach(machine -> row.add(cell(replicas, machine)));
            rows.add(row);
        });
        return new Block.Table(columns, rows);
    }

    private static Cell cell(List<MachineReplicas> replicas, String machine) {
        return replicas.stream()
                .filter(each -> each.machine().equals(machine))
                .findFirst()
                .map(each -> Cell.of(each.after(), Measure.Unit.COUNT)
                        .shownAs((each.before() == each.after() ? "" : each.before() + " → ") + each.after()))
                .orElse(Cell.of(""));
    }

    private static Block summary(Map<String, List<MachineReplicas>> byWorkload) {
        List<List<Cell>> rows = new ArrayList<>();
        byWorkload.forEach((workload, replicas) -> {
            SortedMap<Integer, Integer> counts = new TreeMap<>();
            replicas.stream()
                    .filter(each -> each.after() > 0)
                    .forEach(each -> counts.merge(each.after(), 1, Integer::sum));
            List<String> parts = new ArrayList<>();
            counts.forEach((number, machines) -> parts.add(machines + " with " + number));
            rows.add(List.of(Cell.of(workload), Cell.of(String.join(", ", parts))));
        });
        return new Block.Table(List.of(Column.text("workload"), Column.text("machines by number of replicas")), rows);
    }
}
