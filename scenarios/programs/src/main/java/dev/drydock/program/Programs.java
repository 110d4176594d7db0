package dev.drydock.program;

import dev.drydock.program.child.Child;
import dev.drydock.program.child.LateInput;
import dev.drydock.program.child.Launch;
import dev.drydock.program.node.Envelope;
import dev.drydock.program.node.MessageIds;
import dev.drydock.program.node.NodeNames;
import dev.drydock.program.node.ProgramGuest;
import dev.drydock.program.real.RealChild;
import dev.drydock.program.supervisor.Supervisor;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.Host;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.scenario.program.ProgramStarter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Starts programs as nodes: in virtual time, unless the scenario asks for real time or this machine has no other. */
public final class Programs implements ProgramStarter {
    private final Function<Launch, Child> virtual;
    private final Supplier<Optional<String>> whyNotVirtual;
    private final Map<ProgramOptions, ProgramFiles> hashed;
    private final MessageIds messageIds = new MessageIds();

    /** Creates the starter for this machine. */
    public Programs() {
        this(launch -> new LateInput(Supervisor.start(launch), launch.seed()), Supervisor::whyUnavailable);
    }

    /** Creates a starter for a machine on which virtual time may be unavailable. */
    public Programs(Function<Launch, Child> virtual, Supplier<Optional<String>> whyNotVirtual) {
        this(virtual, whyNotVirtual, new ConcurrentHashMap<>());
    }

    private Programs(
            Function<Launch, Child> virtual,
            Supplier<Optional<String>> whyNotVirtual,
            Map<ProgramOptions, ProgramFiles> hashed) {
        this.virtual = virtual;
        this.whyNotVirtual = whyNotVirtual;
        this.hashed = hashed;
    }

    @Override
    public ProgramStarter forTrial() {
        return new Programs(virtual, whyNotVirtual, hashed);
    }

    @Override
    public Guest boot(ProgramOptions options, Start start, Host host) {
        if (hashed.containsKey(options) && isStorable(options)) {
            hashed.get(options).requireUnchanged();
        }
        Launch launch = new Launch(Executable.command(options), options.directory(), host.seed());
        Child child = isRepeatable(options) ? virtual.apply(launch) : RealChild.start(launch);
        return new ProgramGuest(
                start.self(),
                new NodeNames(
                        start.members().size(), options.naming(start.members().size())),
                messageIds,
                child,
                host);
    }

    @Override
    public Optional<String> whyOnlyRealTime() {
        return whyNotVirtual.get();
    }

    @Override
    public String digest(ProgramOptions options) {
        return hashed.computeIfAbsent(options, ProgramFiles::new).digest();
    }

    @Override
    public String describe(Object message) {
        return message instanceof Envelope envelope ? envelope.brief() : message.toString();
    }
}
