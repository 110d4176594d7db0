package dev.drydock.scenario.cure;

import dev.drydock.protocol.KeyRole;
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
import java.util.stream.Stream;

/** Finds the cure in a sweep: a variant that met the same expectations, and differs only in settings or capacity. */
final class PassingVariant {
    private PassingVariant() {}

    /** Adds such variants to the findings, those that differ least first. */
    static void find(ScenarioRun run, RunRecord record, Failure failure, Findings findings) {
        List<Variant> variants = run.loaded().variants();
        if (variants.size() == 1) {
            return;
        }
        List<List<Setting>> swept = SweptSettings.of(new PointRuns(run).document(List.of()));
        List<Setting> failed = swept.get(failure.index());
        VariantKeys keys = failure.keys(run);
        List<String> selection = failure.selection(run);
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
        passing.sort(
                Comparator.comparingInt(i -> differences(swept.get(i), failed).size()));
        for (int i : passing) {
            List<Setting> changed = differences(swept.get(i), failed);
            List<KeyRole> roles = paths(changed).stream().map(keys::role).toList();
            VariantRecord other = record.variants().get(i);
            Rerun result = new Rerun(other, List.of(), true);
            if (List.of(KeyRole.SETTING, KeyRole.CAPACITY).containsAll(roles)
                    && !SideEffects.losesMany(failure, result)) {
                findings.cured(
                        new Cures.Cure(
                                Stream.concat(
                                                selection.stream(),
                                                swept.get(i).stream().map(Setting::text))
                                        .toList(),
                                roles.contains(KeyRole.CAPACITY),
                                failure.shiftTo(result),
                                SideEffects.of(failure, result)),
                        Approach.of(changed.stream().map(Setting::text).toList()));
            }
        }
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
