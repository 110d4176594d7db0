package dev.drydock.report.course;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Track;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.course.MachineLoads;
import java.util.List;
import java.util.Optional;

/** Finds the time series of a trial that shows a measure, for reports and terminals alike. */
public final class MeasureSources {
    private static final List<String> OF_REPLICAS =
            List.of("serving", "available", Measures.REPLICAS, Measures.DEGRADED, Measures.ROLLOUT);

    private MeasureSources() {}

    /** Returns true if a measure is a quantity or a statistic of it, as {@code lag.max} is of {@code lag}. */
    public static boolean isAbout(Measure measure, String quantity) {
        return (measure.plainName() + ".").startsWith(quantity + ".");
    }

    public static boolean isAboutReplicas(Measure measure) {
        return OF_REPLICAS.stream().anyMatch(name -> isAbout(measure, name));
    }

    /** Returns the measure's own track, if it has one. */
    public static Optional<Track> track(Measure measure, TrialRecord trial) {
        return trial.tracks().stream()
                .filter(track -> isAbout(measure, track.name()) && isOf(measure, track.owner()))
                .filter(track -> !MachineLoads.owns(track))
                .findFirst();
    }

    static boolean isOf(Measure measure, String owner) {
        return measure.owner().isEmpty() || measure.owner().equals(owner);
    }
}
