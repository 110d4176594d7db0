package dev.drydock.manifest.place;

import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.orchestrator.placement.Packing;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.scenario.WorkloadNames;
import dev.drydock.sim.orchestration.Decision;
import dev.drydock.sim.orchestration.Decision.Look;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Tables of placements. */
final class PlaceText {
    /** Maximum number of machines shown for a decision; the others are only counted. */
    private static final int MAX_LOOKS = 12;

    private PlaceText() {}

    /**
     * One row for each policy. Those that ignore hard rules follow in tables of their own, below the rules.
     *
     * @param judged those whose rows a short screen keeps
     * @param isShort true if columns may be left out, and policies that ignore rules are only named
     */
    static List<Block> matrices(List<PlaceResult> results, List<PlaceResult> judged, boolean isShort) {
        Map<String, List<PlaceResult>> byIgnored = new LinkedHashMap<>();
        byIgnored.put("", new ArrayList<>());
        results.forEach(each -> byIgnored
                .computeIfAbsent(each.ignored().isEmpty() ? "" : each.ignoredRules(), any -> new ArrayList<>())
                .add(each));
        List<Block> blocks = new ArrayList<>();
        byIgnored.forEach((rules, some) -> {
            boolean listed = rules.isEmpty() || !isShort || some.stream().anyMatch(judged::contains);
            // If all ignore the same rules, the answer says so.
            if (!rules.isEmpty() && some.size() < results.size()) {
                int count = some.size();
                String who = count == 1
                        ? some.getFirst().policy()
                        : (listed ? "These " + count : count + " other") + " policies";
                blocks.add(new Block.Sentence(
                        who + CountText.form(count, " ignores ", " ignore ") + rules + ", so do not plan with "
                                + CountText.form(count, "its", "their") + " numbers" + (listed ? ":" : ".")));
            }
            if (listed && !some.isEmpty()) {
                blocks.add(matrix(some, judged, isShort));
            }
        });
        return blocks;
    }

    private static Block matrix(List<PlaceResult> results, List<PlaceResult> judged, boolean isShort) {
        List<Column> columns = new ArrayList<>(List.of(Column.text("policy")));
        Stream.of("placed", "pending", "used", "needed", "bound", "cpu", "memory")
                .forEach(heading -> columns.add(Column.number(heading)));
        Stream.of("fragmented", "imbalance")
                .forEach(heading -> columns.add(new Column(heading, Column.Kind.NUMBER, isShort)));
        if (results.stream().anyMatch(result -> result.packing().costPerHour() > 0)) {
            columns.add(Column.number("cost/h"));
        }
        return new Block.Table(
                columns,
                results.stream()
                        .map(result ->
                                row(result, isShort && judged.contains(result)).subList(0, columns.size()))
                        .toList());
    }

    private static List<Cell> row(PlaceResult result, boolean marked) {
        Packing packing = result.packing();
        List<Cell> row = new ArrayList<>(cells(
                result.policy(),
                String.valueOf(packing.placed()),
                String.valueOf(packing.pending()),
                String.valueOf(packing.machinesUsed()),
                result.needed().isPresent() ? String.valueOf(result.needed().getAsInt()) : "-",
                String.valueOf(result.lowerBound()),
                percent(packing.cpuUse()),
                percent(packing.memoryUse()),
                percent(packing.fragmentation()),
                percent(packing.imbalance()),
                String.format(Locale.ROOT, "%.2f", packing.costPerHour())));
        if (marked) {
            row.set(0, row.getFirst().withMark());
        }
        return row;
    }

    static List<Cell> cells(String... texts) {
        return Stream.of(texts).map(Cell::of).toList();
    }

    static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f %%", 100 * share);
    }

    /** One row for each machine that is used, and what is pending. */
    static List<Block> layout(ContainerLayout layout, String unit) {
        List<List<Cell>> rows = new ArrayList<>();
        List<String> empty = new ArrayList<>();
        List<List<PlacedReplica>> byMachine = layout.byMachine();
        for (int machine = 0; machine < byMachine.size(); machine++) {
            MachineSpec spec = layout.machines().get(machine);
            Resources used = Resources.NONE;
            List<PlacedReplica> replicas = byMachine.get(machine);
            if (replicas.isEmpty()) {
                empty.add(spec.name());
                continue;
            }
            for (PlacedReplica replica : replicas) {
                used = used.plus(replica.demand().requests());
            }
            rows.add(cells(
                    spec.name(),
                    share(used.cpuMillis(), spec.capacity().cpuMillis()),
                    share(used.memoryBytes(), spec.capacity().memoryBytes()),
                    counted(replicas)));
        }
        List<PlacedReplica> pending = layout.on(ContainerLayout.NOWHERE);
        if (!pending.isEmpty()) {
            rows.add(List.of(Cell.of("pending").withMark(), Cell.of(""), Cell.of(""), Cell.of(counted(pending))));
        }
        Block table = new Block.Table(
                List.of(Column.text("machine"), Column.number("cpu"), Column.number("memory"), Column.text(unit + "s")),
                rows);
        return empty.isEmpty()
                ? List.of(table)
                : List.of(table, new Block.Note("Empty: " + WorkloadNames.of(empty) + "."));
    }

    private static String share(long part, long whole) {
        return whole == 0 ? "-" : percent((double) part / whole);
    }

    static String counted(List<PlacedReplica> replicas) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        replicas.forEach(replica -> counts.merge(replica.demand().group(), 1, Integer::sum));
        List<String> texts = new ArrayList<>();
        counts.forEach((group, count) -> texts.add(count == 1 ? group : group + " x" + count));
        return String.join(", ", texts);
    }

    /** One table for each decision. */
    static List<Block> decisions(PlaceResult result) {
        List<Block> items = new ArrayList<>();
        for (Decision decision : result.decisions()) {
            String where = decision.machine().isPresent()
                    ? " -> " + result.machineName(decision.machine().getAsInt())
                    : " pending";
            items.add(new Block.Item(
                    decision.replica() + where + (decision.text().isEmpty() ? "" : ": " + decision.text()),
                    decision.machine().isPresent() ? Block.Item.Level.PLAIN : Block.Item.Level.WARNING,
                    decision.looks().isEmpty() ? List.of() : looks(result, decision)));
        }
        return items;
    }

    private static List<Block> looks(PlaceResult result, Decision decision) {
        TreeSet<String> plugins = new TreeSet<>();
        decision.looks().forEach(look -> plugins.addAll(look.scores().keySet()));
        List<Column> columns = new ArrayList<>(List.of(Column.text("machine")));
        plugins.forEach(plugin -> columns.add(Column.numberOf(plugin)));
        if (plugins.size() > 1) {
            columns.add(Column.number("total"));
        }
        if (decision.looks().stream().anyMatch(look -> !look.refusedBy().isEmpty())) {
            columns.add(Column.text("rejected by"));
        }
        List<List<Cell>> rows = new ArrayList<>();
        List<Look> ordered = new ArrayList<>(decision.looks());
        ordered.sort(Comparator.comparing((Look look) -> !look.refusedBy().isEmpty())
                .thenComparingDouble(look -> -look.total())
                .thenComparingInt(Look::machine));
        for (Look look : ordered.subList(0, Math.min(MAX_LOOKS, ordered.size()))) {
            List<String> row = new ArrayList<>(List.of(result.machineName(look.machine())));
            plugins.forEach(plugin -> row.add(number(look.scores().get(plugin))));
            if (plugins.size() > 1) {
                row.add(look.refusedBy().isEmpty() ? number(look.total()) : "");
            }
            row.add(look.refusedBy());
            rows.add(cells(row.toArray(String[]::new)).subList(0, columns.size()));
        }
        int more = ordered.size() - MAX_LOOKS;
        Block table = new Block.Table(columns, rows);
        return more > 0 ? List.of(table, new Block.Note("and " + more + " more machines")) : List.of(table);
    }

    private static String number(Double value) {
        if (value == null) {
            return "";
        }
        String text = String.format(Locale.ROOT, "%.3f", value + 0.0);
        return text.contains(".") ? text.replaceAll("0+$", "").replaceAll("\\.$", "") : text;
    }
}
