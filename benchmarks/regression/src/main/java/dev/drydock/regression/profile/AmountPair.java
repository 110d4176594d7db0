package dev.drydock.regression.profile;

import java.util.List;
import java.util.Locale;

/** Formats two amounts in the same unit, so that they are easy to compare. */
enum AmountPair {
    TIME,
    BYTES;

    private static final List<Unit> TIMES =
            List.of(new Unit(1, "ns"), new Unit(1e3, "µs"), new Unit(1e6, "ms"), new Unit(1e9, "s"));

    private static final List<Unit> SIZES =
            List.of(new Unit(1, "bytes"), new Unit(1 << 10, "KiB"), new Unit(1 << 20, "MiB"), new Unit(1 << 30, "GiB"));

    /** Amounts from here on are shown in a larger unit. */
    private static final double LARGE = 10_000;

    private record Unit(double size, String name) {}

    private Unit unit(double amount) {
        List<Unit> units = this == TIME ? TIMES : SIZES;
        return units.stream()
                .filter(unit -> amount / unit.size() < LARGE)
                .findFirst()
                .orElse(units.getLast());
    }

    /** Formats an amount with its unit, such as {@code 31 ns}. */
    String withUnit(double amount, double beside) {
        Unit unit = unit(Math.max(amount, beside));
        return number(amount / unit.size()) + " " + unit.name();
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 9.95 && value >= 0.05 ? "%.1f" : "%,.0f", value);
    }
}
