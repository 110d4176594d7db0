package dev.drydock.live.system;

import dev.drydock.live.fleet.Installation;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.live.transport.StreamProxy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the program of a real system as a child process, and gives it what every process of a run has: a control port,
 * events and a watchdog. The controller can kill and restart the program alone. Its address then refuses connections,
 * as a machine does whose process has crashed; that of a killed container would be silent.
 */
public final class SystemProcess implements AutoCloseable {
    /** Path that kills the program with SIGKILL. The answer's {@code at} says when. */
    public static final String KILL = "/control/kill";

    /** Path that starts the program again. */
    public static final String START = "/control/start";

    /** Path whose answer has the program's {@code version}; empty if it is not known. */
    public static final String VERSION = "/control/version";

    private final ProcessContext context;
    private final SystemPart part;
    private final RealSystem system;
    private final List<String> command;
    private volatile ProgramLife life;
    private Optional<StreamProxy> links = Optional.empty();
    private boolean closed;

    private SystemProcess(ProcessContext context, SystemPart part) throws IOException {
        this.context = context;
        this.part = part;
        this.system = Systems.of(part.system());
        this.command = system.command(part, Installation.folder());
    }

    /**
     * Starts the program, and waits until it is ready.
     *
     * @throws IOException when it cannot be started, or ends
     */
    public static SystemProcess start(ProcessContext context, SystemPart part) throws IOException {
        SystemProcess process = new SystemProcess(context, part);
        Runtime.getRuntime().addShutdownHook(new Thread(process::close));
        if (part.links().isPresent()) {
            process.links =
                    Optional.of(StreamProxy.start(part.number(), part.links().get()));
        }
        process.startProgram().awaitReady();
        ControlPort control = context.control();
        control.register(KILL, body -> Map.of("at", process.killProgram()));
        control.register(START, body -> {
            process.startProgram().reportReady();
            return null;
        });
        control.register("/control/begin", body -> null);
        control.register("/control/forget", body -> null);
        control.register("/control/measured", body -> process.measured());
        control.register(ControlPort.ALIVE, body -> true);
        control.register(
                VERSION,
                body -> Map.of("version", process.system.version(part.at().client())));
        process.links.ifPresent(links -> LinkControl.register(control, links));
        return process;
    }

    private Map<String, Object> measured() {
        return Map.of(
                "sampled",
                links.map(StreamProxy::sampled).orElse(List.of()),
                "counters",
                part.system() instanceof StorePlan ? life.counters() : Map.of());
    }

    private synchronized ProgramLife startProgram() throws IOException {
        if (closed) {
            throw new IOException(system.name() + " was stopped");
        }
        killProgram();
        life = ProgramLife.start(context, part, system, command);
        return life;
    }

    private synchronized long killProgram() {
        return life == null ? System.nanoTime() : life.kill();
    }

    @Override
    public synchronized void close() {
        closed = true;
        killProgram();
        links.ifPresent(StreamProxy::close);
    }
}
