package dev.drydock.report.matrix;

import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.SettingWords;
import java.util.List;
import java.util.stream.Collectors;

/** Answers in how many cases a group recovers, for matrices of permanent faults. */
public final class LivenessAnswer {
    private LivenessAnswer() {}

    /** Counts the variants that recover. */
    public static String of(RunRecord run) {
        int all = run.variants().size();
        List<VariantRecord> recovered = run.variants().stream()
                .filter(variant -> Liveness.of(run, variant).recovers())
                .toList();
        String group = run.variants().stream().anyMatch(Liveness::isOneOfMany)
                ? "Based on one trial per case, the group"
                : "The group";
        return recovered.size() == all
                ? group + " recovered in all " + all + " cases."
                : group + " recovered in " + recovered.size() + " of " + all + " cases"
                        + new SettingWords(run)
                                .sufficient(recovered).stream()
                                        .map(settings -> ". Every case with " + settings + " recovered")
                                        .collect(Collectors.joining())
                        + ".";
    }
}
