package dev.drydock.player;

import dev.drydock.player.queues.MessageName;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** What the player opens. */
public sealed interface Situation {

    /**
     * A trial of a scenario. Nothing of it needs to be stored: the same scenario, seed and version give the same trial.
     *
     * @param name as a command names the scenario: that of a ready-made one, or a path
     * @param settings in place of values in the file, each {@code key=value}
     * @param variant of a sweep, from 1
     * @param trial from 1
     * @param atNanos the moment of interest
     * @param message of a queue, whose way is shown first
     * @param shard whose nodes are shown, from 1; empty for that of a violation, or else the first
     */
    record OfTrial(
            String name,
            ScenarioText scenario,
            List<String> settings,
            int variant,
            int trial,
            OptionalLong atNanos,
            Optional<MessageName> message,
            OptionalInt shard)
            implements Situation {
        public OfTrial {
            settings = List.copyOf(settings);
        }
    }

    /**
     * A script or a story.
     *
     * @param name of a ready-made story or of a file; empty for other scripts
     * @param scenario of the trial that the script continues, if it does and the scenario is not a file
     * @param chapter from 1
     */
    record OfScript(String name, String text, Optional<ScenarioText> scenario, int chapter) implements Situation {

        /** The first chapter of a script. */
        public OfScript(String name, String text, Optional<ScenarioText> scenario) {
            this(name, text, scenario, 1);
        }

        /** A script that continues no trial, or one of a scenario file. */
        public OfScript(String name, String text) {
            this(name, text, Optional.empty());
        }
    }
}
