package dev.drydock.scenario.program;

import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.Host;
import java.util.Optional;

/** Starts the programs of scenarios. It is never found on the class path: only a host with its user's consent passes one. */
public interface ProgramStarter {

    /** Starts the program of one node. */
    Guest boot(ProgramOptions options, Start start, Host host);

    /** Returns the starter for the nodes of one trial, which may share some state. */
    default ProgramStarter forTrial() {
        return this;
    }

    /** Returns why programs can only run in real time on this machine, as a clause; empty if there is virtual time. */
    Optional<String> whyOnlyRealTime();

    /** Returns a hash of the files that the command names and of those that are listed, as they were at the first call. */
    String digest(ProgramOptions options);

    /** Returns a message between two programs in a few words. */
    String describe(Object message);

    /** Returns true if a seed repeats this program's trials on this machine. */
    default boolean isRepeatable(ProgramOptions options) {
        return options.time() == ProgramOptions.Time.VIRTUAL
                && whyOnlyRealTime().isEmpty();
    }

    /** Returns true if a trial may be stored in place of running the program again. */
    default boolean isStorable(ProgramOptions options) {
        return !options.files().isEmpty() && isRepeatable(options);
    }
}
