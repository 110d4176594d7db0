package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Setting;
import dev.drydock.verdict.Ruling;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Derives runs from a scenario by further settings, for a host that chooses the points of a sweep one after the other. */
public final class PointRuns {
    private final ScenarioRun base;
    private final ScenarioLoader loader;

    public PointRuns(ScenarioRun base) {
        this.base = base;
        this.loader = new ScenarioLoader(base.protocols());
    }

    /** Returns the scenario as it is written, with its settings and these. */
    public Document document(List<Setting> more) {
        return base.text().document(all(more));
    }

    /**
     * Reads the scenario with further settings.
     *
     * @throws Mistakes if it is invalid with them
     */
    public Loaded load(List<Setting> more) {
        return loader.loadWithWholeKeys(base.text(), all(more));
    }

    /** Completes a short key as {@code --set} does; one that fits no place or several stays as it is. */
    public String wholeKey(String key) {
        try {
            return loader.completed(base.text(), all(List.of(Setting.parse(key + "=1"))))
                    .getLast()
                    .path();
        } catch (InputException unclear) {
            return key;
        }
    }

    /** Returns a scenario as maps, lists and values, with every key. */
    public Object printed(Scenario scenario) {
        return ScenarioKeys.form(base.protocols()).print(scenario);
    }

    /**
     * Returns the run with further settings. If a pilot determines the warm-up, each variant gets its own, so that its
     * trials do not depend on the other variants.
     *
     * @param change may name the variants differently and replace expectations and remarks, but must not change a trial
     */
    public ScenarioRun of(List<Setting> more, UnaryOperator<Loaded> change) {
        return base.ofPoints(all(more), change.apply(load(more)));
    }

    /** Settings are parsed anew, because a later one can change the value of an earlier one in place. */
    private List<Setting> all(List<Setting> more) {
        return Stream.concat(base.settings().stream().map(setting -> Setting.parse(setting.text())), more.stream())
                .toList();
    }

    /** Returns what the judge says about a bound of the last variant of a run. */
    public static List<Ruling> rulings(Run run, Expect.Bound bound) {
        return run.rulings(bound.rule());
    }

    /** Returns the record of a run whose trials began earlier than it did. */
    public static RunRecord record(ScenarioRun asked, Run run, Instant startedAt) {
        return asked.record(run, RunRecords.machine(startedAt));
    }
}
