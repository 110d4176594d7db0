package dev.drydock.cli.watch;

import dev.drydock.cli.given.GivenOptions;
import dev.drydock.protocol.InputException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option {@code --watch}. */
public final class WatchOption {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--watch", description = "Rerun whenever an input file changes. Press Ctrl-C to stop.")
    private boolean watches;

    /** The work of a command, which is done once for each save. */
    public interface Work {

        /** Prints an answer, and returns its exit status. An exception is shown as usual, and watching goes on. */
        int run(Pass pass) throws Exception;
    }

    public boolean isGiven() {
        return watches;
    }

    /**
     * Refuses options that make no sense with this one, if it is given.
     *
     * @param why ends the sentence "--watch cannot be used with --shard, ..."
     */
    public void refuse(String why, String... options) {
        for (String option : options) {
            if (watches && new GivenOptions(command).names().contains(option)) {
                throw new InputException("--watch cannot be used with " + option + ", " + why + ": remove one of them");
            }
        }
    }

    /** Does the work now and after each save, until a signal arrives or the output is closed. Returns the exit status. */
    public int repeat(Work work) {
        return new WatchLoop(command, work).run();
    }
}
