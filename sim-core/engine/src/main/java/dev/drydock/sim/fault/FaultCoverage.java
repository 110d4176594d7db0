package dev.drydock.sim.fault;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.course.Miss;
import java.util.ArrayList;
import java.util.List;

/** Records which planned faults took effect in a trial. Random faults only have to be possible. */
final class FaultCoverage {
    private final List<FaultSpec> specs;
    private final long duration;
    private final List<FaultStart> starts;
    private final int[] left;

    /**
     * @param duration of the run: no fault starts at or after this time
     */
    FaultCoverage(List<FaultSpec> specs, long duration) {
        this.specs = List.copyOf(specs);
        this.duration = duration;
        this.starts = specs.stream().map(spec -> new FaultStart(duration)).toList();
        this.left = new int[specs.size()];
    }

    /** See {@link FaultStart#began}. */
    void began(int spec, long now, boolean found) {
        starts.get(spec).began(now, found);
    }

    /** See {@link FaultStart#skipped}. */
    void skipped(int spec) {
        starts.get(spec).skipped();
    }

    /** Records that a rolling restart reached a node, and how many nodes are left. */
    void rolled(int spec, long now, int nodesLeft) {
        began(spec, now, true);
        if (now < duration) {
            left[spec] = nodesLeft;
        }
    }

    /** Returns the faults that had no effect. */
    List<Miss> missing() {
        List<Miss> missing = new ArrayList<>();
        for (int i = 0; i < specs.size(); i++) {
            switch (specs.get(i)) {
                case FaultSpec.Once once
                when once.at().variance() == 0 ->
                    single(missing, i, once.fault().text(), (long) once.at().mean());
                case FaultSpec.Once once -> single(missing, i, once.fault().text(), 0);
                case FaultSpec.Repeated repeated ->
                    single(missing, i, repeated.fault().text(), repeated.fromNanos());
                case FaultSpec.RollingRestart rolling -> {
                    single(missing, i, "rolling restart", rolling.fromNanos());
                    if (left[i] > 0) {
                        missing.add(new Miss(
                                Miss.Kind.UNFINISHED,
                                "rolling restart",
                                "the rolling restart had not come to " + CountText.of(left[i], "node")
                                        + " when the trial ended"));
                    }
                }
                case FaultSpec.RandomFaults random -> single(missing, i, "random faults", random.fromNanos());
            }
        }
        return missing;
    }

    private void single(List<Miss> missing, int spec, String what, long atNanos) {
        starts.get(spec).missing(what, atNanos).ifPresent(missing::add);
    }
}
