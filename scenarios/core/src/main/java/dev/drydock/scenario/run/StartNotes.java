package dev.drydock.scenario.run;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.TrialStart;
import dev.drydock.scenario.Variant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says when the load met a system that was not at work, although the scenario does not have the key for that. */
final class StartNotes {
    private StartNotes() {}

    static Stream<String> of(List<Variant> variants, List<VariantRecord> records) {
        return Stream.concat(chosenCold(variants).stream(), gaveUp(records).stream());
    }

    private static Optional<String> chosenCold(List<Variant> variants) {
        return variants.stream().map(Variant::scenario).anyMatch(TrialStart::measuresLoadDuringStart)
                ? Optional.of(
                        "The scenario is about the start, so trials start cold, and latencies and errors include"
                                + " the start. Outages count only from the first answer. To leave the start out, set measure.start to running.")
                : Optional.empty();
    }

    private static Optional<String> gaveUp(List<VariantRecord> records) {
        List<TrialRecord> all =
                records.stream().flatMap(variant -> variant.trials().stream()).toList();
        List<String> reasons = all.stream()
                .filter(trial -> trial.beginning() != null)
                .flatMap(trial -> trial.beginning().notAtWork().stream().limit(1))
                .toList();
        if (reasons.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                all.size() == 1
                        ? "The trial began before the system was at work: " + reasons.getFirst() + "."
                        : reasons.size() + " of " + CountText.grouped(all.size(), "trial")
                                + " began before the system was at work. In the first, " + reasons.getFirst() + ".");
    }
}
