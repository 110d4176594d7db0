package dev.drydock.bench.study;

import dev.drydock.record.RunRecord;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TrialStore;
import dev.drydock.scenario.run.Records;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.Shard;
import dev.drydock.scenario.run.StoredRun;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Compares the speed of a run that stores its trials with that of the same run without a store, in turns in one process.
 *
 * <pre>
 *   java -cp benchmarks/target/benchmarks.jar dev.drydock.bench.study.StoringRace 20 my.yaml measure.trials=500
 * </pre>
 *
 * <p>The arguments are the number of turns, the scenario, and its settings. Both sides write the record; the one that
 * stores also writes the tables and the file of all trials. One turn of each warms up first, and the times of the others
 * are added. Many short turns cancel a drift in the speed of the machine; a single long one does not.
 */
public final class StoringRace {
    /** Seconds. */
    private record Cost(double wall, double processor) {
        Cost plus(Cost other) {
            return new Cost(wall + other.wall, processor + other.processor);
        }
    }

    private StoringRace() {}

    /** Runs both. */
    public static void main(String... arguments) throws IOException {
        int turns = Integer.parseInt(arguments[0]);
        ScenarioRun run = ScenarioRun.of(
                ScenarioText.read(Path.of(arguments[1])), Arrays.copyOfRange(arguments, 2, arguments.length));
        cost(run, true);
        cost(run, false);
        Cost stored = new Cost(0, 0);
        Cost plain = stored;
        for (int turn = 0; turn < turns; turn++) {
            boolean storesFirst = turn % 2 == 0;
            Cost first = cost(run, storesFirst);
            Cost second = cost(run, !storesFirst);
            stored = stored.plus(storesFirst ? first : second);
            plain = plain.plus(storesFirst ? second : first);
        }
        print("wall time", plain.wall(), stored.wall());
        print("processor time", plain.processor(), stored.processor());
    }

    private static void print(String what, double plain, double stored) {
        System.out.println(String.format(
                Locale.ROOT,
                "%s: %.1f s without storing, %.1f s with it: %.2f of the speed",
                what,
                plain,
                stored,
                plain / stored));
    }

    private static Cost cost(ScenarioRun run, boolean stores) throws IOException {
        RunFolder folder = new RunFolder(Files.createTempDirectory("drydock-race"));
        try {
            long start = System.nanoTime();
            double used = ProcessorTime.seconds();
            if (stores) {
                runStored(run, folder);
            } else {
                folder.write(run.run());
            }
            return new Cost((System.nanoTime() - start) / 1e9, ProcessorTime.seconds() - used);
        } finally {
            FileTree.remove(folder.path());
        }
    }

    private static void runStored(ScenarioRun run, RunFolder folder) {
        try (TrialStore store = new TrialStore(folder, "run", List.of())) {
            StoredRun stored = new StoredRun(
                    run, store, Shard.WHOLE, Optional.empty(), RunProgress.SILENT, (some, all, files) -> {});
            stored.runner().run();
            RunRecord record = run.record(stored.runner());
            folder.write(record);
            Records.tables(record, stored.runner(), folder).forEach(problem -> {
                throw problem;
            });
            stored.write(folder.file(RunFolder.STORED_TRIALS));
            stored.dropUnfinished(file -> true);
        }
    }
}
