package dev.drydock.live.conduct;

import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.Events;
import dev.drydock.live.process.Watchdog;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Control ports without processes, which store the last body received on each path. */
final class ControlPorts implements AutoCloseable {
    private static final String TOKEN = "a token";

    final Control control = new Control(TOKEN);
    final RunLog logbook = new RunLog();
    final List<RuntimeException> failures = new CopyOnWriteArrayList<>();
    final Processes processes = new Processes(new ProcessOutput(), control, logbook, failures::add);
    private final Events events = new Events("test", new PrintStream(OutputStream.nullOutputStream()));
    private final Map<String, ControlPort> ports = new TreeMap<>();
    private final Map<String, JsonNode> lastBody = new ConcurrentHashMap<>();
    private final Map<String, List<Object>> changes = new TreeMap<>();

    /** Adds a running process that accepts commands on these paths. */
    void add(String name, List<String> paths) throws Exception {
        add(
                new IdleProcess(name) {
                    @Override
                    public void pause() {
                        changed(name + " frozen", true);
                    }

                    @Override
                    public void unpause() {
                        changed(name + " frozen", false);
                    }

                    @Override
                    public void limitProcessors(double processors) {
                        changed(name + " cpu", processors);
                    }
                },
                paths);
    }

    private synchronized void changed(String aspect, Object value) {
        List<Object> values = changes.computeIfAbsent(aspect, any -> new ArrayList<>());
        if (values.isEmpty() || !values.getLast().equals(value)) {
            values.add(value);
        }
    }

    /** Returns the values that each aspect of each process has had, without repetitions. */
    synchronized Map<String, List<Object>> changes() {
        return Map.copyOf(changes);
    }

    /** Starts this process, which accepts commands on these paths. */
    void add(FleetProcess process, List<String> paths) throws Exception {
        String name = process.name();
        Address at = TestPorts.next();
        ControlPort port = new ControlPort(at, TOKEN, new Watchdog(60_000_000_000L, () -> {}), events);
        ports.put(name, port);
        for (String path : paths) {
            port.register(path, body -> {
                lastBody.put(name + path, body == null ? NullNode.getInstance() : body);
                changed(name + path, lastBody(name, path));
                return null;
            });
        }
        processes.add(process, at, 0);
        processes.start(name);
    }

    /** Lets a process answer on a further path. */
    void register(String name, String path, ControlPort.Handler handler) {
        ports.get(name).register(path, handler);
    }

    /** Returns the last body that a process received on a path. */
    JsonNode lastBody(String name, String path) {
        return lastBody.get(name + path);
    }

    @Override
    public void close() {
        ports.values().forEach(ControlPort::close);
        control.close();
        events.close();
    }
}
