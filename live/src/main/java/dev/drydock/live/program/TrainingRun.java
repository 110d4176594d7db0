package dev.drydock.live.program;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.NodePart.ClockPlan;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPart;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs one process of each kind for a moment, all in this Java machine. It uses most classes that processes need, so
 * that the Java machine can archive them when it exits. From then on processes start faster, and their first requests
 * do not pile up while classes are loaded. It runs in a container without a network, where every port is free.
 */
public final class TrainingRun {
    private static final Address PEERS = LoopbackProcesses.local(7_001);
    private static final Address CLIENTS = LoopbackProcesses.local(7_002);
    private static final int REQUESTS = 5;

    private TrainingRun() {}

    /**
     * Runs the processes and exits.
     *
     * @param args a folder for its files
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of(args[0]));
        // Prequal also sends probes.
        List<ProcessPart> parts = List.of(
                node(folder),
                LoopbackProcesses.server(ServerPart.Manner.SLEEP),
                LoopbackProcesses.balancer("prequal", Delays.of(LoopbackProcesses.MILLI)),
                LoopbackProcesses.traffic(1));
        try (LoopbackProcesses processes = new LoopbackProcesses()) {
            for (ProcessPart part : parts) {
                Path file = folder.resolve("plan.json");
                Files.write(file, Plans.write(processes.plan(part)));
                processes.start(Plans.read(file));
            }
            for (int i = 0; i < REQUESTS; i++) {
                processes.ask(CLIENTS, "/kv/put", "{\"key\":\"k\",\"value\":\"v\"}");
                processes.ask(CLIENTS, "/kv/get", "{\"key\":\"k\"}");
                processes.ask(LoopbackProcesses.BALANCER, "/work", "");
            }
            for (Address control : processes.controls()) {
                for (String path : List.of("/control/measured", "/control/progress", "/control/result", "/metrics")) {
                    processes.ask(control, path, "");
                }
            }
        }
        System.exit(0);
    }

    private static NodePart node(Path folder) {
        return new NodePart(
                1,
                "raft",
                Plans.json().createObjectNode(),
                List.of(1),
                new TreeMap<>(Map.of(1, PEERS)),
                new TreeMap<>(Map.of(1, CLIENTS)),
                new TreeMap<>(),
                new Security(Security.Mode.PLAIN, ""),
                folder.toString(),
                0,
                ClockPlan.TRUE,
                false,
                0,
                false,
                0,
                0);
    }
}
