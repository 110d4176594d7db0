package dev.drydock.scenario.program;

import dev.drydock.engine.node.guest.PerTrial;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.protocol.guest.Host;
import dev.drydock.scenario.text.Visible;
import java.util.Optional;

/**
 * The protocol whose nodes are programs.
 *
 * @param starter empty without the user's consent; scenarios can then be read, but no node boots
 */
public record ProgramProvider(Optional<ProgramStarter> starter) implements PerTrial<ProgramOptions> {
    public static final String NAME = "program";

    /** The option with which the user consents. */
    public static final String CONSENT = "--allow-programs";

    public static final ProgramProvider REFUSING = new ProgramProvider(Optional.empty());

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String summary() {
        return "Your own program, in any language, that speaks Maelstrom's protocol; needs " + CONSENT + ".";
    }

    @Override
    public ProgramOptions defaults() {
        return ProgramOptions.DEFAULTS;
    }

    @Override
    public void check(ProgramOptions options, int members) {
        if (options.run().words().isEmpty()) {
            throw new IllegalArgumentException("the protocol program needs the command that starts a node: add"
                    + " nodes.program, such as program: { run: [python3, node.py] }");
        }
    }

    /**
     * Returns what may start a program.
     *
     * @throws InputException without the user's consent; the message shows the command
     */
    public ProgramStarter starterOf(ProgramOptions options) {
        return starter.orElseThrow(() -> new InputException("the scenario wants to start this program, in "
                + Visible.of(options.directory().toString()) + ":\n\n    "
                + options.run().text()
                + "\n\nIt would run with all your rights. If you trust it, run the scenario on the command line with "
                + CONSENT + "."));
    }

    @Override
    public GuestProvider<ProgramOptions> forTrial() {
        return new ProgramProvider(starter.map(ProgramStarter::forTrial));
    }

    @Override
    public Guest boot(ProgramOptions options, Start start, Host host) {
        return starterOf(options).boot(options, start, host);
    }

    @Override
    public Optional<String> whyNotRepeatable(ProgramOptions options) {
        return starter.filter(each -> !each.isRepeatable(options)).map(any -> "the programs run in real time");
    }

    @Override
    public boolean storesIntegers() {
        return true;
    }

    @Override
    public boolean servesAnywhere() {
        return true;
    }

    @Override
    public String describe(Object message) {
        return starter.map(each -> each.describe(message)).orElseGet(message::toString);
    }
}
