package dev.drydock.record.files;

import java.nio.file.Path;

/** A folder with the standard error of each node in one trial. */
public final class NodeLogFolder {
    /** The folder of a run that contains these folders. */
    public static final String ALL = "node-logs";

    /** The name of that of a trial after which the run could not go on. */
    public static final String STOPPED = "stopped";

    /** The beginning of each file. */
    static final String MARK = "# Log of ";

    private final Path path;

    /**
     * @param run the files of a {@link PendingFolder}
     * @param name {@link #STOPPED}, or such as {@code trial-3} or {@code variant-2-trial-3}
     */
    public NodeLogFolder(RunFolder run, String name) {
        this.path = run.file(ALL).resolve(name);
    }

    /**
     * Writes the file of a node.
     *
     * @param whose ends the heading, such as {@code n2 in trial 1}
     * @throws RecordFileException if it cannot be written
     */
    public void write(String node, String whose, String lines) {
        PendingFile.writeText(path.resolve(node + ".log"), MARK + whose + "\n" + lines);
    }
}
