package dev.drydock.cli.given;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FullDisk;
import dev.drydock.record.files.PendingRun;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;

/** Checks output folders before a long run starts. */
public final class RunFolders {
    private static final int PROBE = 1 << 16;

    private RunFolders() {}

    /** Throws an exception if the folder is not writable. Leaves the folder unchanged. */
    public static void checkWritable(RunFolder folder) {
        try (PendingRun probe = PendingRun.in(folder)) {
            probe.files().write("probe", out -> out.write(new byte[PROBE]));
        } catch (RecordFileException e) {
            FullDisk.check(folder.path(), e.getCause());
            throw new InputException(e.getMessage() + "; choose another folder with --out");
        }
    }

    /** Throws an exception also if the run would replace files that Drydock did not write. */
    public static void checkFree(RunFolder folder) {
        checkWritable(folder);
        folder.inTheWay().ifPresent(file -> {
            throw new InputException(
                    file + " was not written by Drydock and would be replaced; choose another folder with --out");
        });
    }
}
