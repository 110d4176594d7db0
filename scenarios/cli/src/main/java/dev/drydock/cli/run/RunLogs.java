package dev.drydock.cli.run;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.record.files.NodeLogFolder;
import dev.drydock.record.files.OwnFiles;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.run.NodeLogs;
import dev.drydock.scenario.run.Runner;
import java.nio.file.Path;
import java.util.List;

/**
 * Saves what the nodes of a run have logged, and says where.
 *
 * @param prints true to print the lines too
 */
record RunLogs(boolean prints, RunResults results) {

    /** Writes the logs among the files of a run, and returns the error if that fails. */
    List<RecordFileException> write(Runner runner, RunFolder files) {
        try {
            for (NodeLogs logs : runner.logs()) {
                NodeLogFiles trial = printed(logs, runner.variants());
                trial.write(files, trial.name());
            }
            return List.of();
        } catch (RecordFileException problem) {
            return List.of(problem);
        }
    }

    /** Says where a saved run has them, if it has any. */
    void mention(RunFolder folder) {
        if (OwnFiles.in(folder.path()).listed().stream().anyMatch(RunFile.NODE_LOG::has)) {
            results.note(where(folder.file(NodeLogFolder.ALL)));
        }
    }

    /** Writes the logs of a trial that has stopped the run, which therefore has no record. Returns what to end it with. */
    InputException stopped(InputException cause, NodeLogs logs, List<Variant> variants, RunFolder home) {
        try (PendingFolder pending = PendingFolder.in(home, results::warnAlways)) {
            printed(logs, variants).write(pending.files(), NodeLogFolder.STOPPED);
            Path folder = home.file(NodeLogFolder.ALL).resolve(NodeLogFolder.STOPPED);
            pending.commit(name -> home.file(name).startsWith(folder));
            if (GuestFailure.in(cause).isPresent()) {
                return new FailedNode(cause, folder);
            }
            results.note(where(folder));
        } catch (RecordFileException problem) {
            results.warn(problem.getMessage());
        }
        return cause;
    }

    private NodeLogFiles printed(NodeLogs logs, List<Variant> variants) {
        NodeLogFiles trial = new NodeLogFiles(logs, variants);
        if (prints) {
            trial.print(results.spec().commandLine().getErr());
        }
        return trial;
    }

    static String where(Path folder) {
        return "Node logs: " + folder;
    }
}
