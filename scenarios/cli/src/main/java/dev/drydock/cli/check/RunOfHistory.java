package dev.drydock.cli.check;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Checks;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The run of Drydock that wrote a history, which is only that of its first trial. */
record RunOfHistory(Path folder, RunRecord run) {
    /** Returns the run beside a file; empty if the file is not its history, or its record cannot be read. */
    static Optional<RunOfHistory> of(Path file) {
        Path folder = file.getParent() == null ? Path.of(".") : file.getParent();
        if (!file.endsWith(RunFolder.HISTORY) || !Files.isRegularFile(folder.resolve(RunFolder.RUN))) {
            return Optional.empty();
        }
        try {
            return Optional.of(new RunOfHistory(folder, new RunFolder(folder).read()));
        } catch (RecordFileException e) {
            return Optional.empty();
        }
    }

    /** Says which trials the history leaves out. */
    List<String> notes() {
        long trials =
                run.variants().stream().mapToLong(VariantRecord::trialsDone).sum();
        return trials < 2
                ? List.of()
                : List.of(String.format(Locale.ROOT, "This is only the first of the run's %,d trials.", trials)
                        + hiddenViolation()
                                .map(where -> " The history of " + where)
                                .orElse(""));
    }

    /** Refuses to let the history stand for the whole run if only other trials are not linearizable. */
    void requireTypical() {
        hiddenViolation().ifPresent(where -> {
            throw new InputException(
                    folder + ": this folder has only the history of the first trial, but that of " + where);
        });
    }

    /** Names the first trial that is not linearizable, unless it is the one with the history. */
    private Optional<String> hiddenViolation() {
        for (int variant = 1; variant <= run.variants().size(); variant++) {
            for (TrialRecord trial : run.variants().get(variant - 1).trials()) {
                if (isViolated(trial)) {
                    return variant == 1 && trial.number() == 1
                            ? Optional.empty()
                            : Optional.of(words(variant, trial.number()));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isViolated(TrialRecord trial) {
        return trial.verdicts().stream()
                .anyMatch(each -> each.name().equals(Checks.LINEARIZABLE) && each.status() == Verdict.Status.BROKEN);
    }

    private String words(int variant, int trial) {
        boolean sweep = run.variants().size() > 1;
        return "trial " + trial + (sweep ? " of variant " + variant : "")
                + " is not linearizable; write it with drydock replay " + CommandLineText.quoted(folder.toString())
                + (sweep ? " --variant " + variant : "") + " --trial " + trial + " --history FILE";
    }
}
