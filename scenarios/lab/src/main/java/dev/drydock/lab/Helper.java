package dev.drydock.lab;

import dev.drydock.lab.wire.TrialWire;
import dev.drydock.record.CheckedTrial;
import dev.drydock.scenario.run.LentTrials;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.SlicedTrial;
import java.util.Optional;

/** Simulates the trials that the {@link LabRun} of another worker lends, one after the other. */
final class Helper {
    private final LentTrials trials;
    private SlicedTrial trial;

    Helper(ScenarioRun run) {
        this.trials = new LentTrials(run);
    }

    /** Simulates this trial for about this long, and returns its result if it has ended. Until then, the id must stay the same. */
    Optional<byte[]> advance(String id, double millis) {
        double end = System.currentTimeMillis() + millis;
        if (trial == null) {
            trial = trials.start(TrialWire.id(id));
        }
        do {
            Optional<CheckedTrial> result = trial.advance();
            if (result.isPresent()) {
                trial = null;
                return Optional.of(TrialWire.of(result.get()));
            }
        } while (System.currentTimeMillis() < end);
        return Optional.empty();
    }

    /** The part of the unfinished trial that is done. */
    double share() {
        return trial.share();
    }
}
