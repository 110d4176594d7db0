package dev.drydock.cli;

import dev.drydock.report.text.TextStyle;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.random.Distribution;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/** Prints the latencies of a topology, narrow enough for ten regions in 80 columns. */
final class RoundTrips {
    private static final int ABBREVIATED = 3;

    private RoundTrips() {}

    /** Returns the matrix of mean round trips, and a line about those inside a region. */
    static String table(Topology.Regions topology, TextStyle style) {
        List<String> regions = topology.regions();
        String name = "  %-" + regions.stream().mapToInt(String::length).max().orElseThrow() + "s";
        StringBuilder text = new StringBuilder(style.bold("Round trips of " + topology.name() + " in ms"));
        text.append('\n').append(String.format(Locale.ROOT, name, ""));
        regions.forEach(region -> text.append(cell(region.substring(0, Math.min(ABBREVIATED, region.length())))));
        for (int from = 0; from < regions.size(); from++) {
            text.append('\n').append(String.format(Locale.ROOT, name, regions.get(from)));
            for (int to = 0; to < regions.size(); to++) {
                text.append(cell(
                        from == to
                                ? ""
                                : millis(
                                        topology.oneWay().get(from).get(to),
                                        topology.oneWay().get(to).get(from))));
            }
        }
        return text.toString().stripTrailing() + "\n  Between zones: "
                + millis(topology.betweenZones(), topology.betweenZones())
                + "; between racks: " + millis(topology.betweenRacks(), topology.betweenRacks())
                + "; inside a rack: " + millis(topology.withinRack(), topology.withinRack()) + ".\n";
    }

    private static String cell(String text) {
        return String.format(Locale.ROOT, "%6s", text);
    }

    private static String millis(Distribution there, Distribution back) {
        return BigDecimal.valueOf(Math.round(there.mean() + back.mean()), 6)
                .stripTrailingZeros()
                .toPlainString();
    }
}
