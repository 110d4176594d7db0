package dev.drydock.cli.bench;

import dev.drydock.record.Estimate;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.decision.Clock;
import dev.drydock.regression.decision.TurnRatios;
import dev.drydock.stats.TrimmedMean;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import org.apache.commons.math3.util.FastMath;

/**
 * Markdown table with the speed of Drydock and its peers in operations per second, and how many times as fast Drydock
 * is.
 */
final class BenchPeersTable {
    private static final double CONFIDENCE = 0.95;
    private static final double NANOS_TO_MILLIONS = 1e3;

    private final BenchPeersRace race;
    private final List<String> headings = new ArrayList<>();
    private final List<List<String>> columns = new ArrayList<>();

    BenchPeersTable(BenchPeersRace race) {
        this.race = race;
    }

    /**
     * Adds a column: the results for one value of the column parameter.
     *
     * @param rounds the turns of each round; Drydock has side 0
     */
    void addColumn(String heading, List<List<ProcessTurn>> rounds) {
        headings.add(heading);
        double speed = NANOS_TO_MILLIONS / medianNanos(rounds);
        List<String> cells = new ArrayList<>(List.of(significant(speed)));
        for (int side = 1; side < race.sides().size(); side++) {
            cells.add(beside(speed, rounds, side));
        }
        columns.add(cells);
    }

    private static double medianNanos(List<List<ProcessTurn>> rounds) {
        double[] nanos = rounds.stream()
                .flatMap(List::stream)
                .filter(turn -> turn.side() == 0 && !turn.warmup())
                .mapToDouble(ProcessTurn::wallNanos)
                .sorted()
                .toArray();
        return nanos.length == 0 ? Double.NaN : nanos[nanos.length / 2];
    }

    /**
     * Formats the speed of a peer, and how many times as fast Drydock is. The ratio comes from adjacent turns, so it is
     * much more precise than any single speed. The peer's speed is derived from it, so that both belong to the same
     * moments of a shared machine.
     */
    private static String beside(double speed, List<List<ProcessTurn>> rounds, int side) {
        double[] logs = rounds.stream()
                .map(round -> TurnRatios.median(round, 0, side, Clock.WALL))
                .filter(OptionalDouble::isPresent)
                .mapToDouble(OptionalDouble::getAsDouble)
                .toArray();
        if (logs.length == 0) {
            return "–";
        }
        Estimate log = TrimmedMean.of(logs).interval(CONFIDENCE);
        double times = FastMath.exp(log.value());
        String interval = logs.length == 1
                ? ""
                : ", " + significant(FastMath.exp(log.low())) + " to " + significant(FastMath.exp(log.high()));
        return significant(speed / times) + " (" + significant(times) + " times" + interval + ")";
    }

    /** Rounds to at least two significant digits. */
    private static String significant(double value) {
        if (!Double.isFinite(value)) {
            return "–";
        }
        int decimals = value >= 20 ? 0 : value >= 1 || value == 0 ? 1 : 1 - (int) Math.floor(FastMath.log10(value));
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }

    /** Adds thousands separators to a whole number; returns anything else unchanged. */
    static String grouped(String value) {
        return value.matches("\\d{1,18}") ? String.format(Locale.ROOT, "%,d", Long.parseLong(value)) : value;
    }

    /** Renders the table, ready to be pasted into a page. */
    String render() {
        StringBuilder text = new StringBuilder("| " + race.title() + ", million " + race.unit() + " a second |");
        headings.forEach(heading -> text.append(' ').append(heading).append(" |"));
        text.append("\n|---|").append("---|".repeat(headings.size())).append('\n');
        int row = 0;
        for (String name : race.sides().values()) {
            text.append("| ").append(name).append(" |");
            for (List<String> column : columns) {
                text.append(' ').append(column.get(row)).append(" |");
            }
            text.append('\n');
            row++;
        }
        return text.toString();
    }
}
