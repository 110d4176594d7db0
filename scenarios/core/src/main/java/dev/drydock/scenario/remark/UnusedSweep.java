package dev.drydock.scenario.remark;

import dev.drydock.record.VariantNames;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.keys.SweepForm;
import dev.drydock.sim.service.spec.TrafficSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds sweeps over keys whose values all produce the same run. */
final class UnusedSweep {
    private UnusedSweep() {}

    /** @param together the keys of the points */
    static List<Remark> remarks(Set<String> swept, List<String> together, List<Variant> variants, Protocols protocols) {
        List<Remark> remarks = new ArrayList<>();
        for (String entry : swept) {
            boolean points = entry.equals(SweepForm.POINTS);
            List<String> keys = points ? together : List.of(entry);
            List<String> labels = new ArrayList<>(keys);
            if (points) {
                labels.add(VariantNames.POINT);
            }
            if (isWithoutEffect(labels, variants, protocols)) {
                remarks.add(Remark.withoutEffect(
                        "sweep." + entry,
                        "all its values produce the same run",
                        "sweep over a key that this scenario uses"));
                continue;
            }
            for (String key : keys) {
                if (variants.stream().allMatch(variant -> isScaledRate(key, variant))) {
                    remarks.add(Remark.withoutEffect(
                            points ? key : "sweep." + key,
                            "traffic.load sets the rate",
                            "remove load, or sweep over load instead"));
                }
            }
        }
        return remarks;
    }

    private static boolean isScaledRate(String key, Variant variant) {
        return variant.scenario().services().stream()
                .anyMatch(service -> key.matches("services\\.[^.]+\\.traffic\\.arrivals\\.[a-z]+")
                        && key.startsWith("services." + service.name() + ".")
                        && variant.settings().get(key).matches("[\\d.eE+]+ ?/[smh]")
                        && service.traffic().flatMap(TrafficSpec::load).isPresent());
    }

    /** True if there are variants that differ only in these keys, and they are all equal. */
    private static boolean isWithoutEffect(List<String> keys, List<Variant> variants, Protocols protocols) {
        Map<SortedMap<String, String>, Object> firsts = new HashMap<>();
        boolean compared = false;
        for (Variant variant : variants) {
            SortedMap<String, String> others = new TreeMap<>(variant.settings());
            others.keySet().removeAll(keys);
            Object what = run(variant.scenario(), protocols);
            Object first = firsts.putIfAbsent(others, what);
            if (first != null && !first.equals(what)) {
                return false;
            }
            compared |= first != null;
        }
        return compared;
    }

    /** Everything that influences a run and its report. */
    private static Object run(Scenario scenario, Protocols protocols) {
        return List.of(
                scenario.trial(protocols), scenario.seed(), scenario.measure(), scenario.expect(), scenario.live());
    }
}
