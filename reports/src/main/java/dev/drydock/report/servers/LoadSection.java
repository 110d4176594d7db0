package dev.drydock.report.servers;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SectionProvider;
import dev.drydock.record.VariantNames;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.SweepMatrix;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.commons.math3.util.FastMath;

/** Section with the load of the servers of each service: one row for each variant. */
public final class LoadSection implements SectionProvider {
    private static final int MAX_VARIANTS = 60;
    private static final double MAX_LINEAR = 20;

    /** Limits of the table that has a number for each server and variant. */
    private static final int MAX_COLUMNS = 16;

    private static final int MAX_ROWS = 12;

    /** A server is marked if it accepts more than this multiple of an even share. */
    private static final double UNEVEN = 2;

    private record Line(String label, ServerLoads loads) {}

    @Override
    public String name() {
        return "servers";
    }

    @Override
    public String title() {
        return "Server load";
    }

    @Override
    public int rank() {
        return 500;
    }

    @Override
    public List<Block> blocks(RunRecord run) {
        Map<String, List<Line>> byService = byService(run);
        if (byService.isEmpty()) {
            return List.of();
        }
        List<Block> drawn = new ArrayList<>(List.of(explanation(run, byService)));
        List<Block> shares = new ArrayList<>();
        byService.forEach((service, lines) -> {
            if (byService.size() > 1) {
                drawn.add(new Block.Heading("Service " + service));
            }
            drawn.add(bars(run, lines));
            shares(run, lines).ifPresent(table -> {
                String of = byService.size() == 1 ? "" : " of " + service;
                shares.addAll(List.of(
                        new Block.Heading(things(run, service) + " accepted by server" + of + ", in %"), table));
            });
        });
        List<Block> blocks = new ArrayList<>(List.of(new Block.More(drawn)));
        // A ranking or a matrix fills the terminal already.
        boolean isCrowded = run.comparing() != null || SweepMatrix.of(run).isPresent();
        blocks.addAll(isCrowded ? List.of(new Block.More(shares)) : shares);
        return blocks;
    }

    private static Map<String, List<Line>> byService(RunRecord run) {
        Map<String, List<Line>> byService = new LinkedHashMap<>();
        List<String> labels = VariantNames.labels(run);
        for (int i = 0; i < Math.min(MAX_VARIANTS, labels.size()); i++) {
            for (ServerLoads loads : ServerLoads.of(run.variants().get(i))) {
                byService
                        .computeIfAbsent(loads.service(), name -> new ArrayList<>())
                        .add(new Line(labels.size() == 1 ? loads.service() : labels.get(i), loads));
            }
        }
        return byService;
    }

    private static Block explanation(RunRecord run, Map<String, List<Line>> byService) {
        int trials = byService.values().iterator().next().get(0).loads().trials();
        return new Block.Note("One bar for each server: its utilisation, with 100 % at the top line, and the number of"
                + " requests it held, waiting and in service, with the maximum of all servers at the top line."
                + " Means over " + (trials == 1 ? "one trial" : Quantities.count(trials) + " trials")
                + (run.variants().size() > MAX_VARIANTS ? ", for the first " + MAX_VARIANTS + " variants" : "")
                + "; hover over a bar for details.");
    }

    private static String rowName(RunRecord run) {
        return run.variants().size() == 1 ? "service" : "variant";
    }

    private static Block bars(RunRecord run, List<Line> lines) {
        double most = lines.stream()
                .mapToDouble(line -> line.loads().mostInSystem())
                .max()
                .orElse(1);
        return new Block.Table(
                List.of(
                        Column.text(rowName(run)),
                        Column.number("utilisation"),
                        Column.number("requests held" + (most > MAX_LINEAR ? " (logarithmic)" : "")),
                        Column.number("requests per trial")),
                lines.stream().map(line -> row(line, most)).toList());
    }

    private static List<Cell> row(Line line, double most) {
        ServerLoads loads = line.loads();
        return List.of(
                Cell.of(line.label()),
                Cell.of(Quantities.range(loads.leastUtilisation(), loads.mostUtilisation(), Unit.SHARE))
                        .withBars(each(loads, LoadSection::work)),
                Cell.of(Quantities.range(loads.leastInSystem(), loads.mostInSystem(), Unit.COUNT))
                        .withBars(each(loads, server -> held(server, most))),
                Cell.of(Quantities.range(
                        Math.rint(loads.leastRequests()), Math.rint(loads.mostRequests()), Unit.COUNT)));
    }

    private static List<Cell.Bar> each(ServerLoads loads, Function<ServerLoads.Mean, Cell.Bar> bar) {
        return loads.servers().stream().map(bar).toList();
    }

    private static Cell.Bar work(ServerLoads.Mean server) {
        return new Cell.Bar(
                String.format(
                        Locale.ROOT,
                        "%s: %.1f %%, %,.0f requests",
                        server.server(),
                        100 * server.utilisation(),
                        server.requests()),
                server.utilisation());
    }

    /** The height is logarithmic if some servers hold very many requests, so that small values remain visible. */
    private static Cell.Bar held(ServerLoads.Mean server, double top) {
        double held = server.inSystem();
        return new Cell.Bar(
                String.format(Locale.ROOT, "%s: %.2f held", server.server(), held),
                top > MAX_LINEAR ? FastMath.log1p(held) / FastMath.log1p(top) : held / top);
    }

    /** Returns the share of the requests that each server accepted; empty for one server, or too many to list. */
    private static Optional<Block> shares(RunRecord run, List<Line> lines) {
        List<ServerLoads.Mean> all =
                lines.stream().flatMap(line -> line.loads().servers().stream()).toList();
        boolean few = all.stream().map(ServerLoads.Mean::server).distinct().count() <= MAX_COLUMNS;
        List<String> used = all.stream()
                .filter(server -> few || server.requests() > 0)
                .map(ServerLoads.Mean::server)
                .distinct()
                .toList();
        if (all.stream().noneMatch(server -> server.requests() > 0)
                || used.size() < 2
                || used.size() > MAX_COLUMNS
                || run.variants().size() > MAX_ROWS) {
            return Optional.empty();
        }
        List<Column> columns = new ArrayList<>(List.of(Column.text(rowName(run))));
        used.forEach(server -> columns.add(Column.numberOf(server)));
        return Optional.of(new Block.Table(
                columns, lines.stream().map(line -> shares(line, used)).toList()));
    }

    private static List<Cell> shares(Line line, List<String> servers) {
        List<ServerLoads.Mean> means = line.loads().servers();
        double all = means.stream().mapToDouble(ServerLoads.Mean::requests).sum();
        List<Cell> cells = new ArrayList<>(List.of(Cell.of(line.label())));
        for (String server : servers) {
            double part = means.stream()
                    .filter(each -> each.server().equals(server))
                    .mapToDouble(ServerLoads.Mean::requests)
                    .sum();
            boolean exists = means.stream().anyMatch(each -> each.server().equals(server));
            Cell share = Cell.of(part / all, Unit.SHARE).shownAs(String.format(Locale.ROOT, "%.1f", 100 * part / all));
            cells.add(
                    all == 0 || !exists ? Cell.of("–") : part * means.size() > UNEVEN * all ? share.withMark() : share);
        }
        return cells;
    }

    /** Returns {@code Requests} or {@code Messages}. The measures of the first service have no prefix. */
    private static String things(RunRecord run, String service) {
        String noun = Variants.summary(run.variants().getFirst(), service + "." + Measures.ARRIVALS)
                .map(summary -> summary.measure().noun())
                .orElse(Variants.isOfServices(run) ? Variants.noun(run) : "request");
        return RunOutcome.capital(noun) + "s";
    }
}
