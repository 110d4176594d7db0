package dev.drydock.live.conduct;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.load.LoadProcesses;
import dev.drydock.live.load.LoadResults;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.sim.node.Membership;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The load generators of a run, as seen by its controller. */
final class Generators {
    private static final int RESULT_ATTEMPTS = 5;

    private final Processes processes;
    private final Control control;
    private final RunLog runLog;
    private final List<Member> members;
    private final List<String> storeClients;

    private volatile Map<String, Object> latest = Map.of();

    /**
     * @param members of the run, the generators among them
     */
    Generators(Processes processes, Control control, RunLog runLog, List<Member> members) {
        this.processes = processes;
        this.control = control;
        this.runLog = runLog;
        this.storeClients = members.stream()
                .filter(member -> member.part() instanceof StoreLoadPart
                        || (member.part() instanceof ServerPart server
                                && server.calls().store().isPresent()))
                .map(Member::name)
                .toList();
        this.members = members.stream()
                .filter(member -> member.kind() == Member.Kind.LOAD)
                .toList();
    }

    /** Returns the names of the clients of the group of nodes, with the servers that call it. */
    List<String> storeClients() {
        return storeClients;
    }

    /** Sends the group's current members to its clients, without waiting for them. */
    void updateMembers(Membership membership) {
        List<Integer> numbers = Arrays.stream(membership.knownIndices())
                .mapToObj(index -> index + 1)
                .toList();
        latest = Map.of("members", numbers, "changing", membership.isChanging());
        storeClients()
                .forEach(name ->
                        processes.beside(() -> processes.commands().setAnew(name, "/control/members", () -> latest)));
    }

    /** Tells the group's clients the number of its leader, once: those that restart must search. */
    void tellLeader(int node) {
        processes.inParallel(
                storeClients, name -> processes.commands().send(name, "/control/leader", Map.of("node", node)));
    }

    /** Returns true if no generator has an operation in progress or will start one. */
    boolean areIdle() {
        return members.stream().allMatch(member -> {
            JsonNode progress = processes.commands().send(member.name(), "/control/progress", null);
            return progress != null && progress.path("over").asBoolean();
        });
    }

    /** Ends the load now. Returns when it ended, by {@link System#nanoTime}. */
    long end() {
        long last = System.nanoTime();
        for (Member member : members) {
            JsonNode answer = processes.commands().send(member.name(), "/control/end", Map.of());
            last = Math.max(
                    last, answer == null ? System.nanoTime() : answer.path("at").asLong());
        }
        return last;
    }

    /** Waits until the clients of a real store have connected and compiled their code. */
    void warmUp() {
        for (String name : storeClients) {
            try {
                read(name, "/control/warm-up", true).close();
            } catch (IOException | Control.ControlException e) {
                throw new FleetException(name + " did not warm up: " + e.getMessage(), e);
            }
        }
    }

    /** Makes the generators read every key that was ever written. */
    void readEverything(List<Integer> writtenByServers) {
        for (Member member : members) {
            if (!(member.part() instanceof StoreLoadPart)) {
                continue;
            }
            try {
                processes
                        .commands()
                        .call(member.name(), "/control/also-read", new LoadProcesses.Keys(writtenByServers));
                try (BufferedReader answer = read(member.name(), "/control/final-reads", true)) {
                    answer.lines().forEach(line -> {});
                }
            } catch (IOException | Control.ControlException e) {
                if (!Thread.currentThread().isInterrupted()) {
                    runLog.addNote("The durability test is incomplete: final reads by " + member.name() + " failed: "
                            + e.getMessage() + ".");
                }
            }
        }
    }

    /**
     * Fetches the results of each generator, by its name.
     *
     * @throws FleetException when the results of one cannot be fetched
     */
    SortedMap<String, LoadResults> results() {
        SortedMap<String, LoadResults> results = new TreeMap<>();
        members.forEach(member -> results.put(member.name(), LoadResults.parse(results(member.name()))));
        return results;
    }

    /** Fetches the results of one generator. They exist nowhere else, so a busy machine gets several attempts. */
    private List<String> results(String load) {
        for (int attempt = 1; ; attempt++) {
            try (BufferedReader answer = read(load, "/control/result", false)) {
                return answer.lines().toList();
            } catch (IOException | UncheckedIOException | Control.ControlException e) {
                if (attempt == RESULT_ATTEMPTS) {
                    throw new FleetException("cannot fetch the results of " + load + ": " + e.getMessage(), e);
                }
            }
        }
    }

    private BufferedReader read(String load, String path, boolean post) throws Control.ControlException {
        return new BufferedReader(
                new InputStreamReader(control.stream(processes.address(load), path, post), StandardCharsets.UTF_8));
    }
}
