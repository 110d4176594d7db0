package dev.drydock.cli.view;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.Host;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.program.ProgramStarter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Limits the user's consent to the programs of what the command line names. A page can send any scenario or script, such as
 * one from a link, so no command is added once pages are served.
 */
final class ViewedPrograms implements ProgramStarter {
    private final ProgramStarter starter;
    private final Set<Command> allowed;
    private final AtomicBoolean serving;

    private record Command(List<String> words, Path folder) {}

    ViewedPrograms(ProgramStarter starter) {
        this(starter, ConcurrentHashMap.newKeySet(), new AtomicBoolean());
    }

    private ViewedPrograms(ProgramStarter starter, Set<Command> allowed, AtomicBoolean serving) {
        this.starter = starter;
        this.allowed = allowed;
        this.serving = serving;
    }

    @Override
    public ProgramStarter forTrial() {
        return new ViewedPrograms(starter.forTrial(), allowed, serving);
    }

    /**
     * Allows a program before pages are served, and checks it afterwards.
     *
     * @throws InputException if it is not allowed
     */
    void admit(ProgramOptions options) {
        Command command = new Command(options.run().words(), options.directory());
        if (!serving.get()) {
            allowed.add(command);
        } else if (!allowed.contains(command)) {
            throw new InputException("a page cannot start a program of its choice, and "
                    + options.run().text() + " is not the one that drydock view was given. If you trust the scenario,"
                    + " save it and run drydock view FILE " + ProgramProvider.CONSENT);
        }
    }

    /** Admits no further programs. */
    void beginServing() {
        serving.set(true);
    }

    @Override
    public Guest boot(ProgramOptions options, Start start, Host host) {
        admit(options);
        return starter.boot(options, start, host);
    }

    @Override
    public String digest(ProgramOptions options) {
        admit(options);
        return starter.digest(options);
    }

    @Override
    public Optional<String> whyOnlyRealTime() {
        return starter.whyOnlyRealTime();
    }

    @Override
    public String describe(Object message) {
        return starter.describe(message);
    }
}
