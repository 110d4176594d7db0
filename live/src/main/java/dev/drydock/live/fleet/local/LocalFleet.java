package dev.drydock.live.fleet.local;

import dev.drydock.live.fleet.Capabilities;
import dev.drydock.live.fleet.Capabilities.Feature;
import dev.drydock.live.fleet.Capabilities.Kind;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.fleet.FleetProcessSpec;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.ProcessFleet;
import dev.drydock.live.fleet.ShutdownGuard;
import dev.drydock.live.fleet.TemporaryFolders;
import dev.drydock.live.fleet.image.ProcessClassPath;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.program.Main;
import dev.drydock.protocol.memory.ChildOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs processes as child processes of this program, on the loopback interface: for machines without an engine, and for
 * tests. They can be killed and paused, but neither limited nor disconnected from the network. One fleet runs one run.
 */
public final class LocalFleet implements ProcessFleet {

    private final List<Path> plugins;
    private final Consumer<String> notes;
    private final String program;
    private final List<LocalProcess> processes = new ArrayList<>();
    private final ReservedPorts reserved = new ReservedPorts();
    private final Map<String, Address> addresses = new TreeMap<>();
    private final ShutdownGuard guard = new ShutdownGuard(this::remove, 0);
    private Path folder;

    /**
     * Creates a fleet of local processes.
     *
     * @param plugins additional jars for the class path of every process
     * @param notes receives sentences about leftovers that were removed
     */
    public LocalFleet(List<Path> plugins, Consumer<String> notes) {
        this(plugins, notes, Main.class.getName());
    }

    LocalFleet(List<Path> plugins, Consumer<String> notes, String program) {
        this.plugins = List.copyOf(plugins);
        this.notes = notes;
        this.program = program;
    }

    @Override
    public Capabilities capabilities() {
        boolean signals = LocalProcess.canSignal();
        return new Capabilities(
                "processes of this machine",
                List.of(
                        new Feature(Kind.PAUSE, signals, signals ? "by SIGSTOP" : "requires the shell 'sh'"),
                        cannot(Kind.DISCONNECT, "processes share the machine's network"),
                        cannot(Kind.PROCESSOR_LIMIT, "processes share the machine's CPUs"),
                        cannot(Kind.MEMORY_LIMIT, "only the heap is limited"),
                        cannot(Kind.DISK_THROTTLE, "processes share the machine's disk"),
                        new Feature(Kind.INTERNAL_NETWORK, true, "loopback"),
                        cannot(Kind.SWARM, "requires a Docker engine")));
    }

    private static Feature cannot(Kind kind, String why) {
        return new Feature(kind, false, why);
    }

    @Override
    public synchronized void open(String run) {
        if (folder != null) {
            throw new FleetException("this fleet already has a run");
        }
        TemporaryFolders folders = TemporaryFolders.ofSystem();
        folders.removeLeftovers(notes);
        folder = folders.create(run);
        guard.watch();
    }

    /** Returns an address whose port is reserved until the fleet is closed, also while its process is down. */
    @Override
    public synchronized Address address(int index, Port port) {
        return addresses.computeIfAbsent(index + " " + port, name -> reserve());
    }

    private Address reserve() {
        try {
            return reserved.next();
        } catch (IOException e) {
            throw new FleetException("cannot find a free port: " + e.getMessage(), e);
        }
    }

    @Override
    public String folder(int index) {
        return opened().resolve(String.valueOf(index)).resolve("data").toString();
    }

    @Override
    public synchronized FleetProcess create(FleetProcessSpec spec) {
        Path own = opened().resolve(String.valueOf(spec.index()));
        Path plan = own.resolve("plan.json");
        try {
            Files.createDirectories(own.resolve("data"));
            Files.createFile(plan, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.write(plan, Plans.write(spec.plan()));
        } catch (IOException e) {
            throw new FleetException("cannot write the plan of " + spec.name() + ": " + e.getMessage(), e);
        }
        List<String> command = new ArrayList<>(ChildOptions.fitted(command(spec, plan), System.getenv()));
        spec.programs()
                .ifPresent(programs -> command.addAll(
                        1, Installation.javaOptions(link(programs, own).toString())));
        LocalProcess process = new LocalProcess(
                spec.name(),
                command,
                own,
                spec.plan().part() instanceof SystemPart || spec.plan().part() instanceof ProxyPart);
        processes.add(process);
        return process;
    }

    /** Returns a new folder with links to the files of a program. */
    private static Path link(Installation program, Path parent) {
        if (program.image().isPresent()) {
            throw new FleetException("a program in an image needs Docker");
        }
        try {
            Path links = Files.createDirectory(parent.resolve("programs"));
            for (Path file : program.files()) {
                Files.createSymbolicLink(links.resolve(file.getFileName()), file);
            }
            return links;
        } catch (IOException e) {
            throw new FleetException("cannot link the files of " + program.name() + ": " + e.getMessage(), e);
        }
    }

    private List<String> command(FleetProcessSpec spec, Path plan) {
        String classPath = ProcessClassPath.of(plugins).stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xlog:disable",
                "-Xlog:all=error:stderr",
                "-XX:+DisplayVMOutputToStderr",
                "-XX:+UseSerialGC",
                // The first compiler only, as in containers: see Main.
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-XX:+ExitOnOutOfMemoryError",
                "-Xmx" + spec.heapBytes(),
                "-cp",
                classPath,
                program,
                plan.toString());
    }

    private Path opened() {
        if (folder == null) {
            throw new FleetException("the run is not open yet");
        }
        return folder;
    }

    /** Kills all processes, releases their ports and removes their files. */
    @Override
    public void close() {
        guard.remove();
    }

    private synchronized void remove() {
        processes.forEach(LocalProcess::kill);
        processes.forEach(LocalProcess::forget);
        reserved.close();
        if (folder != null) {
            TemporaryFolders.remove(folder);
            folder = null;
        }
    }
}
