package dev.drydock.cli.given;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.FullDisk;
import dev.drydock.record.files.OwnFiles;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.run.RunInputs;
import dev.drydock.scenario.run.ScenarioRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Checks output folders before a long run starts. */
public final class RunFolders {
    private static final int PROBE = 1 << 16;

    private RunFolders() {}

    /** Throws an exception if the folder is not writable, or if files of these kinds would replace one of the user's. */
    public static void checkFree(RunFolder folder, Collection<RunFile> kinds) {
        OwnFiles.refuse(inTheWay(folder, kinds));
    }

    /** Like {@link #checkFree}, but returns the user's files. Leaves the folder unchanged. */
    public static List<Path> inTheWay(RunFolder folder, Collection<RunFile> kinds) {
        return probe(folder, own -> own.inTheWay(kinds));
    }

    private static <T> T probe(RunFolder folder, Function<OwnFiles, T> question) {
        try (PendingFolder probe = PendingFolder.in(folder, warning -> {})) {
            probe.files().write("probe", out -> out.write(new byte[PROBE]));
            return probe.inspect(question);
        } catch (RecordFileException e) {
            FullDisk.check(folder.path(), e.getCause());
            throw new InputException(e.getMessage() + "; choose another folder with --out");
        }
    }

    /**
     * Like the other method, but also refuses a scenario that reads a file which this command would replace or remove.
     *
     * @param replaced tests the names of files in the folder
     */
    public static void checkFree(
            RunFolder folder,
            Collection<RunFile> kinds,
            Predicate<String> replaced,
            GivenScenario given,
            ScenarioRun run) {
        List<Path> inputs = new ArrayList<>(RunInputs.paths(run));
        inputs.add(given.file());
        OwnFiles own = probe(folder, files -> {
            OwnFiles.refuse(files.inTheWay(kinds));
            return files;
        });
        for (String name : own.listed()) {
            // A stored run is repeated from its copies, and writes them again.
            boolean goes = replaced.test(name) && !(given.run().isPresent() && RunFile.INPUT.has(name));
            if (goes
                    && inputs.stream().anyMatch(input -> FileTree.isSame(input, folder.file(name)))
                    && own.isOwn(name)) {
                throw new InputException(folder.file(name) + " is an input of this command, which would replace it;"
                        + " use a copy with another name, or choose another folder with --out");
            }
        }
    }
}
