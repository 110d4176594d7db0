package dev.drydock.manifest.place;

import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.orchestrator.placement.Packing;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.report.text.TextTable;
import dev.drydock.sim.orchestration.Decision;
import dev.drydock.sim.orchestration.Decision.Look;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/** Text output of placements. */
final class PlaceText {
    /** Maximum number of machines shown for a decision; the others are only counted. */
    private static final int MAX_LOOKS = 12;

    private PlaceText() {}

    /** One row for each policy; omits the last columns on narrow terminals. */
    static String matrix(List<PlaceResult> results, int width) {
        boolean costs = results.stream().anyMatch(result -> result.packing().costPerHour() > 0);
        List<String> headings = new ArrayList<>(List.of(
                "policy", "placed", "pending", "used", "needed", "bound", "cpu", "memory", "fragmented", "imbalance"));
        int kept = headings.size() - (width >= 100 ? 0 : width >= 90 ? 1 : 2);
        headings = new ArrayList<>(headings.subList(0, kept));
        if (costs) {
            headings.add("cost/h");
        }
        TextTable columns = new TextTable(headings.toArray(String[]::new));
        for (PlaceResult result : results) {
            Packing packing = result.packing();
            List<String> row = new ArrayList<>(List.of(
                    result.policy(),
                    String.valueOf(packing.placed()),
                    String.valueOf(packing.pending()),
                    packing.machinesUsed() + "",
                    result.needed().isPresent() ? String.valueOf(result.needed().getAsInt()) : "-",
                    String.valueOf(result.lowerBound()),
                    percent(packing.cpuUse()),
                    percent(packing.memoryUse()),
                    percent(packing.fragmentation()),
                    percent(packing.imbalance())));
            row = new ArrayList<>(row.subList(0, kept));
            if (costs) {
                row.add(String.format(Locale.ROOT, "%.2f", packing.costPerHour()));
            }
            columns.add(row.toArray(String[]::new));
        }
        return columns.render("  ");
    }

    static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f %%", 100 * share);
    }

    /** One row for each machine, and what is pending. */
    static String layout(ContainerLayout layout, int width) {
        TextTable columns = new TextTable("machine", "cpu", "memory", "containers");
        for (int machine = 0; machine < layout.machines().size(); machine++) {
            MachineSpec spec = layout.machines().get(machine);
            Resources used = Resources.NONE;
            List<PlacedReplica> replicas = layout.on(machine);
            for (PlacedReplica replica : replicas) {
                used = used.plus(replica.demand().requests());
            }
            columns.add(
                    spec.name(),
                    share(used.cpuMillis(), spec.capacity().cpuMillis()),
                    share(used.memoryBytes(), spec.capacity().memoryBytes()),
                    counted(replicas));
        }
        List<PlacedReplica> pending = layout.on(ContainerLayout.NOWHERE);
        if (!pending.isEmpty()) {
            columns.add("pending", "", "", counted(pending));
        }
        return columns.render("  ", width);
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
    static String decisions(PlaceResult result) {
        StringBuilder text = new StringBuilder();
        for (Decision decision : result.decisions()) {
            String where = decision.machine().isPresent()
                    ? " -> " + machine(result, decision.machine().getAsInt())
                    : " pending";
            text.append("  ").append(decision.replica()).append(where);
            text.append(decision.text().isEmpty() ? "" : ": " + decision.text()).append('\n');
            if (!decision.looks().isEmpty()) {
                text.append(looks(result, decision));
            }
        }
        return text.toString();
    }

    private static String machine(PlaceResult result, int number) {
        return result.layout().machines().get(number).name();
    }

    private static String looks(PlaceResult result, Decision decision) {
        TreeSet<String> plugins = new TreeSet<>();
        decision.looks().forEach(look -> plugins.addAll(look.scores().keySet()));
        List<String> headings = new ArrayList<>(List.of("machine"));
        headings.addAll(plugins);
        if (plugins.size() > 1) {
            headings.add("total");
        }
        headings.add("rejected by");
        TextTable columns = new TextTable(headings.toArray(String[]::new));
        List<Look> ordered = new ArrayList<>(decision.looks());
        ordered.sort(Comparator.comparing((Look look) -> !look.refusedBy().isEmpty())
                .thenComparingDouble(look -> -look.total())
                .thenComparingInt(Look::machine));
        for (Look look : ordered.subList(0, Math.min(MAX_LOOKS, ordered.size()))) {
            List<String> row = new ArrayList<>(List.of(machine(result, look.machine())));
            plugins.forEach(plugin -> row.add(number(look.scores().get(plugin))));
            if (plugins.size() > 1) {
                row.add(look.refusedBy().isEmpty() ? number(look.total()) : "");
            }
            row.add(look.refusedBy());
            columns.add(row.toArray(String[]::new));
        }
        int more = ordered.size() - MAX_LOOKS;
        return columns.render("      ") + (more > 0 ? "      and " + more + " more machines\n" : "");
    }

    private static String number(Double value) {
        if (value == null) {
            return "";
        }
        String text = String.format(Locale.ROOT, "%.3f", value + 0.0);
        return text.contains(".") ? text.replaceAll("0+$", "").replaceAll("\\.$", "") : text;
    }
}
