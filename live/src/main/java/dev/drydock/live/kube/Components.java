package dev.drydock.live.kube;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.OwnSession;
import dev.drydock.live.fleet.ShutdownGuard;
import dev.drydock.live.fleet.TemporaryFolders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** The private folder of a control plane and the processes in it. Neither outlives this program, however it ends. */
final class Components implements AutoCloseable {
    static final String INSTALL =
            "micromamba create -n kubernetes -c conda-forge kubernetes-server=1.34 kubernetes-client=1.34 etcd";

    /** Each line of its input lists the living processes. The input ends with this program, also after kill -9. */
    private static final String JANITOR = """
            trap '' HUP INT TERM
            living=
            while read -r line; do living=$line; done
            [ -z "$living" ] || { kill -9 $living; sleep 1; }
            rm -rf "$1"
            """;

    private final ShutdownGuard guard = new ShutdownGuard(this::remove, 0);
    private final List<Process> living = new CopyOnWriteArrayList<>();
    private final Map<String, Process> servers = new ConcurrentHashMap<>();
    private final Path folder;
    private final Process janitor;
    private volatile boolean removing;

    /** Finds programs on the PATH; fails with the command that installs them. */
    static List<Path> find(List<String> programs) {
        String remedy = "install it with '" + INSTALL + "', then 'micromamba activate kubernetes'";
        return programs.stream()
                .map(each -> Installation.onPath(each, remedy).files().getFirst())
                .toList();
    }

    Components(List<Path> programs) {
        TemporaryFolders folders = TemporaryFolders.ofSystem();
        folders.removeLeftovers(note -> {});
        folder = folders.create("kubernetes").toAbsolutePath();
        // So that it survives when the whole process group is killed.
        List<String> command = OwnSession.of(List.of("/bin/sh", "-c", JANITOR, "drydock", folder.toString()));
        try {
            // Should the janitor be killed too, TemporaryFolders recognises the processes by these links.
            for (Path program : programs) {
                Files.createSymbolicLink(folder.resolve(program.getFileName()), program);
            }
            janitor = builder(command, "janitor").start();
        } catch (IOException e) {
            TemporaryFolders.remove(folder);
            throw new FleetException("cannot prepare the control plane: " + e.getMessage(), e);
        }
        guard.watch();
    }

    /** Passes on none of the user's variables: they would bring a kubeconfig, a proxy or options of etcd. */
    private ProcessBuilder builder(List<String> command, String log) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(folder.resolve(log + ".out").toFile())
                .redirectError(folder.resolve(log + ".err").toFile());
        Map<String, String> variables = builder.environment();
        variables.keySet().retainAll(Set.of("PATH"));
        variables.merge("PATH", "/usr/bin:/bin", (users, usual) -> usual + ":" + users);
        variables.put("HOME", folder.toString());
        variables.put("TMPDIR", folder.toString());
        // Before 3.5, etcd starts on ARM only with this.
        variables.put("ETCD_UNSUPPORTED_ARCH", "arm64");
        return builder;
    }

    /** Starts a program whose output goes to the files {@code log.out} and {@code log.err}. */
    Process start(String program, List<String> arguments, String log) {
        List<String> command = new ArrayList<>(arguments);
        command.addFirst(folder.resolve(program).toString());
        return guard.make(() -> {
            try {
                Process process = builder(command, log).start();
                living.add(process);
                tellJanitor();
                var unused = process.onExit().thenRun(this::tellJanitor);
                process.getOutputStream().close();
                return process;
            } catch (IOException e) {
                throw new FleetException("cannot start " + program + ": " + e.getMessage(), e);
            }
        });
    }

    /**
     * Starts a program that must keep running.
     *
     * @param flags separated by white space
     */
    Process serve(String program, String flags) {
        Process process = start(program, List.of(flags.strip().split("\\s+", -1)), program);
        servers.put(program, process);
        return process;
    }

    private synchronized void tellJanitor() {
        living.removeIf(each -> !each.isAlive());
        String line =
                living.stream().map(each -> String.valueOf(each.pid())).collect(Collectors.joining(" ", "", "\n"));
        try {
            janitor.getOutputStream().write(line.getBytes(StandardCharsets.US_ASCII));
            janitor.getOutputStream().flush();
        } catch (IOException e) {
            // It has ended; the next live run removes what is left.
        }
    }

    /** Fails if a server has ended, with the last line of its log. */
    void check() {
        if (removing) {
            throw new FleetException("the control plane was stopped");
        }
        servers.forEach((name, process) -> {
            if (!process.isAlive()) {
                throw new FleetException(name + " ended with status " + process.exitValue() + lastWords(name));
            }
        });
    }

    /** Returns the last line of a server's log as the end of a sentence; empty if there is none. */
    String lastWords(String name) {
        return read(name + ".err")
                .strip()
                .lines()
                .reduce((first, second) -> second)
                .map(line -> "; its log ends with: " + line)
                .orElse("");
    }

    boolean has(String file) {
        return Files.exists(folder.resolve(file));
    }

    String read(String file) {
        return guard.make(() -> {
            try {
                return new String(Files.readAllBytes(folder.resolve(file)), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new FleetException("cannot read " + folder.resolve(file), e);
            }
        });
    }

    void write(String file, String text) {
        guard.make(() -> {
            try {
                return Files.writeString(folder.resolve(file), text);
            } catch (IOException e) {
                throw new FleetException("cannot write " + folder.resolve(file) + ": " + e.getMessage(), e);
            }
        });
    }

    static FleetException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new FleetException("the live run was interrupted", cause);
    }

    private void remove() {
        removing = true;
        living.forEach(Process::destroyForcibly);
        living.forEach(each -> each.onExit().join());
        TemporaryFolders.remove(folder);
        janitor.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        guard.remove();
    }
}
