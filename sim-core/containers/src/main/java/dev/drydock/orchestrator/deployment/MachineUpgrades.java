package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** All planned upgrades of machines and their measures. */
final class MachineUpgrades {
    private final List<MachineUpgrade> all;
    private final Map<String, Double> measures = new TreeMap<>();
    private boolean open;
    private boolean blocked;

    MachineUpgrades(List<MachineUpgrade> all) {
        this.all = List.copyOf(all);
    }

    void start() {
        all.forEach(MachineUpgrade::start);
    }

    /** Measures, at the end of the load, the longest upgrade and the time for which drains were blocked. */
    void markEnd() {
        long longest = -1;
        long held = 0;
        for (MachineUpgrade each : all) {
            longest = Math.max(longest, each.lasted());
            open |= each.lasted() >= 0 && !each.isOver();
            held += each.held().total();
            blocked |= each.held().isOpen();
        }
        if (longest >= 0) {
            measures.put(Measures.UPGRADE, (double) longest);
            measures.put(Measures.UPGRADE_HELD, (double) held);
        }
    }

    /** Adds the times that were still growing at the end of the load. */
    void censored(Map<String, Double> times) {
        if (open) {
            times.put(Measures.UPGRADE, measures.get(Measures.UPGRADE));
        }
        if (blocked) {
            times.put(Measures.UPGRADE_HELD, measures.get(Measures.UPGRADE_HELD));
        }
    }

    void measure(Map<String, Double> to) {
        if (open) {
            to.put(Measures.UPGRADE_HELD, measures.get(Measures.UPGRADE_HELD));
        } else {
            to.putAll(measures);
        }
    }

    /** Describes each unfinished upgrade. */
    List<String> missing() {
        return all.stream().flatMap(each -> each.missing().stream()).toList();
    }

    /** Declares what this measures. */
    static List<Measure> measures() {
        return Measure.group(
                "Machines",
                Measure.period(
                                Measures.UPGRADE,
                                "Machine upgrade",
                                "Time from the request to upgrade machines until all of them were in use again; the longest, including the warm-up.")
                        .phrased("machine upgrade time")
                        .stated("upgrading all machines took %s")
                        .with(traits -> traits.ifUnended("the longest upgrade took %s or more, and one did not end"))
                        .ranked(10),
                Measure.time(
                                Measures.UPGRADE_HELD,
                                "Blocked drains",
                                "Total time for which drains of machines to upgrade were blocked, for example by "
                                        + "disruption budgets; checked once a second, and summed over machines.")
                        .phrased("time for which drains were blocked")
                        .ranked(20));
    }
}
