package dev.drydock.scenario.data;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Measured speeds of machines, in the order of the file for each machine. */
public final class MeasuredSpeeds {
    /** The default name of the column of speeds. */
    public static final String VALUE = "value";

    private static final List<String> MACHINE = List.of("VM_id", "machine");
    private static final Set<String> LIKE_MACHINE =
            Set.of("machine", "vmid", "vm", "host", "hostname", "instance", "node", "server");

    private final Map<String, List<Double>> byMachine = new LinkedHashMap<>();

    private MeasuredSpeeds() {}

    /**
     * Reads the speeds from a table.
     *
     * @param value the column of speeds, if its name is not {@link #VALUE}
     * @param machine the column that identifies the machine, if it has an unusual name
     */
    public static MeasuredSpeeds of(Table table, Optional<String> value, Optional<String> machine) {
        Column values = table.column(value.orElse(VALUE));
        Optional<Column> machines = machine.map(table::column).or(() -> usual(table));
        Durations amounts = Durations.ofAmounts(table, values);
        MeasuredSpeeds speeds = new MeasuredSpeeds();
        table.each(row -> {
            double speed = amounts.amount(row);
            if (!(speed > 0 && speed <= Double.MAX_VALUE)) {
                throw new IllegalArgumentException("a speed must be above 0, not " + Cells.shown(row.of(values)));
            }
            String name = machines.map(column -> Durations.present(row.of(column), column))
                    .orElse("");
            speeds.byMachine.computeIfAbsent(name, each -> new ArrayList<>()).add(speed);
        });
        return speeds;
    }

    private static Optional<Column> usual(Table table) {
        Optional<Column> exact = table.columns().stream()
                .filter(column -> MACHINE.contains(column.name()))
                .reduce((one, other) -> other);
        if (exact.isPresent()) {
            return exact;
        }
        List<Column> found = table.columns().stream()
                .filter(column -> LIKE_MACHINE.contains(Cells.key(column.name())))
                .toList();
        if (found.size() > 1) {
            throw table.wrong("has several columns that may identify the machine: name one of "
                    + Table.listed(found.stream().map(Column::called).toList()) + ", as in { file: " + table.file()
                    + ", machine: " + found.getFirst().inScenario() + " }");
        }
        return found.stream().findFirst();
    }

    /** The speeds of each machine, relative to the mean of that machine. */
    public List<List<Double>> relative() {
        return byMachine.values().stream().map(MeasuredSpeeds::relative).toList();
    }

    private static List<Double> relative(List<Double> values) {
        double mean = values.stream().mapToDouble(Double::doubleValue).sum() / values.size();
        return values.stream().map(each -> each / mean).toList();
    }
}
