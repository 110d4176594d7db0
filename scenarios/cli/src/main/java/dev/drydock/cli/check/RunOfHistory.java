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
import java.util.OptionalLong;

/**
 * The run of Drydock that wrote a history, which is only that of its first trial.
 *
 * @param trials of all variants; empty if the run's record cannot be read
 * @param hiddenViolation names the first trial whose history failed its check, unless it is the one with the history
 */
record RunOfHistory(Path folder, OptionalLong trials, Optional<String> hiddenViolation) {
    /** Returns the run beside a file; empty if the file is not its history. */
    static Optional<RunOfHistory> of(Path file) {
        Path folder = file.getParent() == null ? Path.of(".") : file.getParent();
        if (!file.endsWith(RunFolder.HISTORY) || !Files.isRegularFile(folder.resolve(RunFolder.RUN))) {
            return Optional.empty();
        }
        try {
            RunRecord run = new RunFolder(folder).read();
            long trials =
                    run.variants().stream().mapToLong(VariantRecord::trialsDone).sum();
            return Optional.of(new RunOfHistory(folder, OptionalLong.of(trials), findViolation(folder, run)));
        } catch (RecordFileException e) {
            return Optional.of(new RunOfHistory(folder, OptionalLong.empty(), Optional.empty()));
        }
    }

    /** Returns false if the record cannot be read, so that another program may have written the folder. */
    boolean isReadable() {
        return trials.isPresent();
    }

    /** Says which trials the history leaves out. */
    List<String> notes() {
        if (!isReadable()) {
            return List.of("The " + RunFolder.RUN + " beside this history cannot be read. If Drydock wrote it, this is"
                    + " only the run's first trial; there may be others, which were not checked.");
        }
        return trials.getAsLong() < 2
                ? List.of()
                : List.of(String.format(
                                Locale.ROOT, "This is only the first of the run's %,d trials.", trials.getAsLong())
                        + hiddenViolation
                                .map(where -> " The history of " + where)
                                .orElse(""));
    }

    /** Throws if the first trial passed its check but a later one did not. */
    void requireTypical() {
        hiddenViolation.ifPresent(where -> {
            throw new InputException(
                    folder + ": this folder has only the history of the first trial, but that of " + where);
        });
    }

    private static Optional<String> findViolation(Path folder, RunRecord run) {
        for (int variant = 1; variant <= run.variants().size(); variant++) {
            for (TrialRecord trial : run.variants().get(variant - 1).trials()) {
                Optional<String> violation = violation(trial);
                if (violation.isPresent()) {
                    return variant == 1 && trial.number() == 1
                            ? Optional.empty()
                            : Optional.of(words(folder, run, variant, trial.number(), violation.get()));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> violation(TrialRecord trial) {
        return trial.verdicts().stream()
                .filter(each -> each.status() == Verdict.Status.BROKEN)
                .filter(each -> Checks.isOfLinearizability(each.name()) || each.anomaly() != null)
                .map(each -> "is not "
                        + (each.anomaly() == null
                                ? Checks.LINEARIZABLE
                                : each.anomaly().level().word()))
                .findFirst();
    }

    private static String words(Path folder, RunRecord run, int variant, int trial, String violation) {
        boolean sweep = run.variants().size() > 1;
        return "trial " + trial + (sweep ? " of variant " + variant : "")
                + " " + violation + "; write it with drydock replay " + CommandLineText.quoted(folder.toString())
                + (sweep ? " --variant " + variant : "") + " --trial " + trial + " --history FILE";
    }
}
