package dev.drydock.scenario.program;

import dev.drydock.engine.node.guest.ProgramSettings;
import dev.drydock.protocol.About;
import dev.drydock.record.NodeNaming;
import java.nio.file.Path;
import java.util.List;

/** The keys under {@code nodes.program}. */
public record ProgramOptions(
        @About("The command that starts one node, such as [python3, raft.py] or [./echo]. No shell reads it.")
        ProgramCommand run,

        @About("The folder in which it runs, relative to the scenario file.")
        String folder,

        @About("virtual: the program's clocks and random numbers come from the simulation, and a seed repeats every"
                + " message; real: it runs by the wall clock, and no trial can be repeated.")
        Time time,

        @About(
                "All files and folders that the program consists of. Without them, trials are neither stored nor reused.")
        List<String> files,

        @About("The name of the first node, for the program and in results. Maelstrom counts from n0.")
        FirstId firstId,

        @About("Whether the first trial runs twice, to check that a seed repeats it.")
        boolean runTwice)
        implements ProgramSettings {

    public static final ProgramOptions DEFAULTS = new ProgramOptions(
            new ProgramCommand(List.of(), Path.of("")), ".", Time.VIRTUAL, List.of(), FirstId.N0, true);

    /** The clock by which a program runs. */
    @About("a kind of time")
    public enum Time {
        VIRTUAL,
        REAL
    }

    /** The lowest node id that a program sees. */
    @About("a first node id")
    public enum FirstId {
        N0,
        N1;

        /** Returns the names of the nodes of a group of this size. */
        public NodeNaming naming(int count) {
            return this == N0 ? new NodeNaming(count) : NodeNaming.FROM_ONE;
        }
    }

    public ProgramOptions {
        files = List.copyOf(files);
    }

    /** Returns the working directory, against which the command and {@link #files} are resolved. */
    public Path directory() {
        return run.base().resolve(folder).toAbsolutePath().normalize();
    }

    @Override
    public NodeNaming naming(int count) {
        return firstId.naming(count);
    }
}
