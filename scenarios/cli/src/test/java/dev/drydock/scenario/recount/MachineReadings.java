package dev.drydock.scenario.recount;

import dev.drydock.sim.shard.ShardView;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The readings of the machines of shards, and their comparison in the periods that {@code docs/systems.md} describes. */
final class MachineReadings {

    private final Counted counted;
    private final ShardView view;
    private final long step;
    private final Map<String, double[][]> areas = new HashMap<>();

    MachineReadings(Counted counted, ShardView view) {
        this.counted = counted;
        this.view = view;
        step = Math.min(250_000_000, Math.ceilDiv(counted.end, 40));
    }

    private double[] row(String what, int machine) {
        return areas.computeIfAbsent(what, any -> new double[view.machines()][(int) Math.ceilDiv(counted.end, step)])[
                machine];
    }

    void add(String what, int machine, double value, long from, long until) {
        for (long at = from / step; value > 0 && at * step < Math.min(until, counted.end); at++) {
            row(what, machine)[(int) at] += value * overlap(at, from, until);
        }
    }

    void answered(int machine, long time) {
        row("load", machine)[(int) (Math.max(0, time - 1) / step)] += 1e9;
    }

    private double overlap(long reading, long from, long until) {
        return (double) Math.max(
                0, Math.min(Math.min(until, counted.end), (reading + 1) * step) - Math.max(from, reading * step));
    }

    void count(boolean hasOperations, boolean hasLeaders) {
        for (String resource : List.of("cpu", "disk", "card")) {
            for (int machine = 0; areas.containsKey(resource) && machine < view.machines(); machine++) {
                double[] busy = row("busy", machine);
                double[] used = row(resource, machine);
                Arrays.setAll(busy, at -> Math.max(busy[at], used[at]));
            }
        }
        boolean hasLoad = hasOperations || areas.containsKey("load");
        double rate = running("load", counted.warmup, counted.end).getAverage();
        double seconds = rate > 0 ? Math.max(1, 100 / rate) : 1;
        if (hasLoad) {
            compare("load", seconds);
        }
        if (areas.containsKey("busy")) {
            compare("busy", seconds);
        }
        if (hasLeaders) {
            compare("leaders", 1);
        }
    }

    private void compare(String what, double leastSeconds) {
        int count = Math.max(1, (int) (counted.span() / 1e9 / leastSeconds));
        long length = (counted.end - counted.warmup) / count;
        List<DoubleSummaryStatistics> periods = IntStream.range(0, count)
                .mapToObj(at -> running(what, counted.warmup + at * length, counted.warmup + (at + 1) * length))
                .filter(period -> period.getCount() > 0)
                .toList();
        double max = periods.stream().collect(Collectors.averagingDouble(DoubleSummaryStatistics::getMax));
        double min = periods.stream().collect(Collectors.averagingDouble(DoubleSummaryStatistics::getMin));
        double mean = periods.stream().collect(Collectors.averagingDouble(DoubleSummaryStatistics::getAverage));
        double slack = what.equals("busy") ? UtilisationRecount.ROUNDING : 0;
        counted.within("shards." + what + ".max", max, slack);
        counted.within("shards." + what + ".min", min, slack);
        if (mean > 0) {
            counted.within("shards." + what + ".imbalance", max / mean, slack / mean);
        }
        for (int machine = 0; machine < view.machines(); machine++) {
            counted.within(
                    "machine." + view.name(machine) + "." + what,
                    mean(what, machine, counted.warmup, counted.end),
                    slack);
        }
    }

    private DoubleSummaryStatistics running(String what, long from, long until) {
        return IntStream.range(0, view.machines())
                .filter(machine -> mean("down", machine, from, until) < 0.5)
                .mapToDouble(machine -> mean(what, machine, from, until))
                .summaryStatistics();
    }

    private double mean(String what, int machine, long from, long until) {
        double[] row = row(what, machine);
        double sum = 0;
        for (int at = 0; at < row.length; at++) {
            sum += row[at] / overlap(at, 0, counted.end) * overlap(at, from, until);
        }
        return sum / (double) (until - from);
    }
}
