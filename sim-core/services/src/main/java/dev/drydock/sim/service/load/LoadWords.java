package dev.drydock.sim.service.load;

import dev.drydock.protocol.text.CountText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Puts the arithmetic of a load into words. */
final class LoadWords {
    private static final int MOST_SOURCES = 4;

    private LoadWords() {}

    /**
     * Returns a clause that compares the load of a tier with its capacity.
     *
     * @param arrives false if callers hold back what the tier cannot serve
     */
    static String compared(String tier, List<Flow> flows, Capacity capacity, boolean arrives) {
        Map<String, Double> bySource = new LinkedHashMap<>();
        flows.stream()
                .filter(flow -> flow.perSecond() > 0)
                .forEach(flow -> bySource.merge(flow.from(), flow.perSecond(), Double::sum));
        double all = flows.stream().mapToDouble(Flow::perSecond).sum();
        String offered = rate(all);
        String served = rate(capacity.perSecond());
        String gets = "`" + tier + (arrives ? "` receives " : "` is offered ") + offered + sources(bySource);
        String limit = capacity.limit();
        if (arrives && !capacity.parts().isEmpty()) {
            Capacity.Part weakest = capacity.parts().getFirst();
            offered = rate(all * weakest.share());
            served = rate(weakest.perSecond());
            gets += "; " + weakest.server() + " gets " + percent(weakest.share()) + " of that (" + offered + ")";
            limit = "";
        }
        boolean even = offered.equals(served);
        return gets + (even ? " and" : " but") + " can handle " + (capacity.exact() ? even ? "" : "only " : "at most ")
                + served
                + (limit.isEmpty() ? "" : " (" + limit + ")")
                + (even ? ", with nothing to spare" : "");
    }

    private static String sources(Map<String, Double> bySource) {
        if (bySource.size() == 1) {
            String only = bySource.keySet().iterator().next();
            return only.isEmpty() ? "" : " from " + only;
        }
        return bySource.size() > MOST_SOURCES
                ? " from " + bySource.size() + " sources"
                : bySource.entrySet().stream()
                        .map(each -> rate(each.getValue()) + " from "
                                + (each.getKey().isEmpty() ? "outside" : each.getKey()))
                        .collect(Collectors.joining(", ", " (", ")"));
    }

    private static String rate(double perSecond) {
        return number(perSecond) + "/s";
    }

    static String cores(double count) {
        String number = number(count);
        return number + (number.equals("1") ? " core" : " cores");
    }

    static String percent(double share) {
        return number(100 * share) + " %";
    }

    static String time(double nanos) {
        return nanos < 1e9 ? number(nanos / 1e6) + " ms" : number(nanos / 1e9) + " s";
    }

    /** Formats three significant digits, or all before the point. */
    static String number(double value) {
        if (value >= 100 || value == 0) {
            return CountText.grouped(Math.round(value));
        }
        int decimals = 0;
        for (double scaled = value; scaled < 100; scaled *= 10) {
            decimals++;
        }
        return BigDecimal.valueOf(value)
                .setScale(decimals, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}
