package dev.drydock.scenario.cure;

import dev.drydock.protocol.KeyRole;
import dev.drydock.record.Amount;
import dev.drydock.record.Cures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.SweptSettings;
import dev.drydock.scenario.run.PointRuns;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the cure in a sweep: a variant that met the same expectations, and differs only in settings or capacity. */
final class PassingVariant {
    /** A value probably has a margin if it is a fifth beyond another one that passes. */
    private static final double MARGIN = 1.2;

    private PassingVariant() {}

    /** Adds such variants to the findings, first those that differ in the fewest keys, and of these the nearest with a margin. */
    static void find(ScenarioRun run, RunRecord record, Failure failure, Reruns reruns, Findings findings) {
        List<Variant> variants = run.loaded().variants();
        if (variants.size() == 1) {
            return;
        }
        List<List<Setting>> swept = SweptSettings.of(new PointRuns(run).document(List.of()));
        List<Setting> failed = swept.get(failure.index());
        VariantKeys keys = reruns.keys();
        List<Integer> passing = new ArrayList<>();
        for (int i = 0; i < variants.size(); i++) {
            if (failure.isCuredIn(record.variants().get(i))
                    && variants.get(i).refused().isEmpty()
                    && variants.get(i)
                            .expectations()
                            .containsAll(variants.get(failure.index()).expectations())
                    && paths(swept.get(i)).containsAll(paths(failed))) {
                passing.add(i);
            }
        }
        List<List<Setting>> changes =
                passing.stream().map(i -> differences(swept.get(i), failed)).toList();
        passing.sort(Comparator.comparing(
                i -> differences(swept.get(i), failed),
                Comparator.<List<Setting>>comparingInt(List::size)
                        .thenComparing(own -> changes.stream()
                                .noneMatch(other -> paths(other).equals(paths(own))
                                        && distance(other, failed) * MARGIN <= distance(own, failed)))
                        .thenComparingDouble(own -> distance(own, failed))));
        for (int i : passing) {
            List<Setting> changed = differences(swept.get(i), failed);
            List<KeyRole> roles = paths(changed).stream().map(keys::role).toList();
            List<String> set = swept.get(i).stream().map(Setting::text).toList();
            List<String> change = changed.stream().map(Setting::text).toList();
            VariantRecord other = record.variants().get(i);
            Rerun result = new Rerun(other, List.of(), true);
            if (List.of(KeyRole.SETTING, KeyRole.CAPACITY).containsAll(roles)
                    && !SideEffects.losesMany(failure, result)
                    && reruns.appliesExactly(set)) {
                findings.cured(
                        new Cures.Cure(
                                reruns.selected(set),
                                roles.contains(KeyRole.CAPACITY),
                                failure.shiftTo(result),
                                SideEffects.of(failure, result),
                                reruns.proxyLines(set),
                                new Changes(keys).caveats(change)),
                        Approach.TUNES.with(change));
            }
        }
    }

    /** Returns the factor by which numbers have moved. */
    private static double distance(List<Setting> changed, List<Setting> failed) {
        return changed.stream()
                .flatMap(own -> failed.stream()
                        .filter(old -> old.path().equals(own.path()))
                        .map(old -> size(own) / size(old)))
                .reduce(1.0, (all, ratio) -> all * Math.max(ratio, 1 / ratio));
    }

    /** Words and zero count as very small. */
    private static double size(Setting setting) {
        return Amount.parse(setting.value().inline().split("\\.\\.", 2)[0])
                .map(Amount::value)
                .filter(value -> value > 0)
                .orElse(1e-9);
    }

    private static List<String> paths(List<Setting> settings) {
        return settings.stream().map(Setting::path).toList();
    }

    private static List<Setting> differences(List<Setting> own, List<Setting> others) {
        return own.stream()
                .filter(each -> others.stream().noneMatch(other -> other.text().equals(each.text())))
                .toList();
    }
}
