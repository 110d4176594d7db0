package dev.drydock.scenario.remark;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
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

    static List<Remark> remarks(Set<String> swept, List<Variant> variants, Protocols protocols) {
        List<Remark> remarks = new ArrayList<>();
        for (String key : swept) {
            if (isWithoutEffect(key, variants, protocols)) {
                remarks.add(Remark.withoutEffect(
                        "sweep." + key,
                        "all its values produce the same run",
                        "sweep over a key that this scenario uses"));
            } else if (variants.stream().allMatch(variant -> isScaledRate(key, variant))) {
                remarks.add(Remark.withoutEffect(
                        "sweep." + key, "traffic.load sets the rate", "remove load, or sweep over load instead"));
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

    /** True if there are variants that differ only in this key, and they are all equal. */
    private static boolean isWithoutEffect(String key, List<Variant> variants, Protocols protocols) {
        Map<SortedMap<String, String>, Object> firsts = new HashMap<>();
        boolean compared = false;
        for (Variant variant : variants) {
            SortedMap<String, String> others = new TreeMap<>(variant.settings());
            others.remove(key);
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
