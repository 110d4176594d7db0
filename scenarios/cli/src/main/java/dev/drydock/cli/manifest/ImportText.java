package dev.drydock.cli.manifest;

import dev.drydock.cli.terminal.Console;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Omissions;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.text.Visible;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Imported files as text: a table of workloads, then notes. Errors are reported elsewhere. */
final class ImportText {
    private static final long MIB = 1 << 20;
    private static final int IMAGE = 3;
    private static final int MAX_IMAGE_LENGTH = 48;
    private static final int SHORTEST_IMAGE = 16;
    private static final List<String> HEADINGS =
            List.of("workload", "kind", "replicas", "image", "cpu", "memory", "ports");

    private ImportText() {}

    static String of(Imported imported, List<Path> files, TextStyle style) {
        StringBuilder text = new StringBuilder();
        String origin = imported.origin() == Imported.Origin.COMPOSE ? "Compose" : "Kubernetes";
        text.append(files.stream().map(Path::toString).collect(Collectors.joining(", ")))
                .append(": ")
                .append(origin)
                .append(", ")
                .append(CountText.of(imported.workloads().size(), "workload"));
        if (!imported.machines().isEmpty()) {
            text.append(", ").append(CountText.of(imported.machines().size(), "machine"));
        }
        Screen screen = new Screen(style);
        screen.add(Need.ESSENTIAL, Console.wrapped(text.toString(), "")).last();
        if (!imported.workloads().isEmpty()) {
            List<Block> table = List.of(table(imported, style), new Block.Note("cpu and memory: request / limit"));
            if (Console.wraps()) {
                screen.add(Need.MAIN, table);
            } else {
                screen.add(Need.MAIN, BlockText.withWholeTables(table, "", style));
            }
        }
        if (!imported.facts().mesh().isEmpty()) {
            String names = Omissions.listed(List.copyOf(imported.facts().mesh().keySet()));
            screen.add(
                    Need.MAIN,
                    Console.wrapped(
                            Visible.of("Istio's settings apply to requests to " + names
                                    + ". To compare policies under load, without the cluster, add --only SERVICE."),
                            ""));
        }
        List<Finding> warnings = of(imported, Finding.Kind.WARNING);
        Listing.of(
                screen,
                Need.ESSENTIAL,
                CountText.of(warnings.size(), "warning") + ":\n",
                warnings.stream().map(each -> entry(each.headline())).toList());
        Listing.of(screen, Need.MAIN, "not used:\n", ignored(of(imported, Finding.Kind.IGNORED)));
        return screen.render();
    }

    private static String entry(String words) {
        return "  " + Console.wrapped(words, "    ");
    }

    private static List<Finding> of(Imported imported, Finding.Kind kind) {
        return imported.findings().stream().filter(each -> each.kind() == kind).toList();
    }

    private static Block table(Imported imported, TextStyle style) {
        List<List<String>> rows = new ArrayList<>();
        Map<String, Set<Integer>> reached = new HashMap<>();
        imported.routes()
                .forEach(route -> route.workloads()
                        .forEach(each -> reached.computeIfAbsent(each, key -> new TreeSet<>())
                                .addAll(route.ports())));
        for (WorkloadSpec workload : imported.workloads()) {
            Set<Integer> ports = reached.getOrDefault(workload.name(), Set.of());
            boolean first = true;
            for (ContainerSpec container : workload.containers()) {
                rows.add(List.of(
                        first ? workload.name() : "",
                        first ? workload.kind().name().toLowerCase(Locale.ROOT) : "",
                        first ? workload.kind() == Kind.GLOBAL ? "on each" : Integer.toString(workload.replicas()) : "",
                        shortened(container.image().name(), MAX_IMAGE_LENGTH),
                        cpu(container.requests(), container.limits()),
                        memory(container.requests(), container.limits()),
                        first ? ports.stream().map(String::valueOf).collect(Collectors.joining(",")) : ""));
                first = false;
            }
        }
        int spare = BlockText.withWholeTables(List.of(table(rows)), "", TextStyle.PLAIN)
                        .lines()
                        .mapToInt(String::length)
                        .max()
                        .orElse(0)
                - style.width();
        if (spare > 0) {
            int longest =
                    rows.stream().mapToInt(row -> row.get(IMAGE).length()).max().orElse(0);
            rows.replaceAll(row -> {
                List<String> shorter = new ArrayList<>(row);
                shorter.set(IMAGE, shortened(row.get(IMAGE), Math.max(SHORTEST_IMAGE, longest - spare)));
                return shorter;
            });
        }
        return table(rows);
    }

    private static Block table(List<List<String>> rows) {
        return new Block.Table(
                HEADINGS.stream().map(Column::text).toList(),
                rows.stream().map(row -> row.stream().map(Cell::of).toList()).toList());
    }

    private static String shortened(String image, int longest) {
        return image.length() <= longest ? image : "..." + image.substring(image.length() - longest + 3);
    }

    private static String cpu(Resources requests, Resources limits) {
        return pair(cores(requests.cpuMillis()), cores(limits.cpuMillis()));
    }

    private static String memory(Resources requests, Resources limits) {
        return pair(bytes(requests.memoryBytes()), bytes(limits.memoryBytes()));
    }

    private static String pair(String set, String most) {
        return set.equals("-") && most.equals("-") ? "-" : set + "/" + most;
    }

    private static String cores(long millis) {
        if (millis == 0) {
            return "-";
        }
        String text = String.format(Locale.ROOT, "%.3f", millis / 1000.0);
        return text.replaceFirst("\\.?0+$", "");
    }

    /** Formats a size in the largest unit that represents it exactly; otherwise rounds to MiB. */
    static String bytes(long bytes) {
        if (bytes == 0) {
            return "-";
        }
        if (bytes % (MIB << 10) == 0) {
            return bytes / (MIB << 10) + "GiB";
        }
        return bytes < MIB ? bytes + "B" : Math.round((double) bytes / MIB) + "MiB";
    }

    /** Lists each sentence once, with all line numbers it applies to. */
    private static List<String> ignored(List<Finding> findings) {
        boolean several = findings.stream().map(Finding::file).distinct().count() > 1;
        Map<String, Set<String>> lines = new LinkedHashMap<>();
        for (Finding each : findings) {
            String line = (several ? each.file() + ":" : "") + each.line();
            lines.computeIfAbsent(each.text(), text -> new LinkedHashSet<>()).add(line);
        }
        List<String> entries = new ArrayList<>();
        lines.forEach((sentence, at) ->
                entries.add(entry(sentence + ": " + CountText.noun(at.size(), "line") + " " + String.join(", ", at))));
        return entries;
    }
}
