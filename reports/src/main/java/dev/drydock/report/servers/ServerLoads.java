package dev.drydock.report.servers;

import dev.drydock.record.Json;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Load of the servers of one service under one variant: means over the trials with a recorded course.
 *
 * @param trials number of those trials
 */
public record ServerLoads(String service, int trials, List<Mean> servers) {

    /**
     * Load of one server.
     *
     * @param requests accepted per trial
     */
    @Json("Means of one server over the trials.")
    public record Mean(
            String server,
            @Json("Accepted per trial.") double requests,
            double utilisation,
            @Json("Requests that it held.") double inSystem) {}

    /** Loads of all services that list their servers. */
    public static List<ServerLoads> of(VariantRecord variant) {
        Map<String, Map<String, List<ServerLoad>>> byService = new LinkedHashMap<>();
        for (TrialRecord trial : variant.trials()) {
            for (ServerLoad load : trial.loads()) {
                byService
                        .computeIfAbsent(load.service(), name -> new LinkedHashMap<>())
                        .computeIfAbsent(load.server(), name -> new ArrayList<>())
                        .add(load);
            }
        }
        List<ServerLoads> all = new ArrayList<>();
        byService.forEach((service, servers) -> {
            int trials = (int) variant.trials().stream()
                    .filter(trial -> trial.loads().stream()
                            .anyMatch(load -> load.service().equals(service)))
                    .count();
            all.add(new ServerLoads(
                    service,
                    trials,
                    servers.values().stream().map(loads -> mean(loads, trials)).toList()));
        });
        return all;
    }

    /** Averages requests over all trials, and utilisation over the trials in which the server existed. */
    private static Mean mean(List<ServerLoad> loads, int trials) {
        return new Mean(
                loads.get(0).server(),
                loads.stream().mapToDouble(ServerLoad::requests).sum() / trials,
                loads.stream().mapToDouble(ServerLoad::utilisation).average().orElse(0),
                loads.stream().mapToDouble(ServerLoad::inSystem).average().orElse(0));
    }

    double leastUtilisation() {
        return servers.stream().mapToDouble(Mean::utilisation).min().orElse(0);
    }

    double mostUtilisation() {
        return servers.stream().mapToDouble(Mean::utilisation).max().orElse(0);
    }

    double leastRequests() {
        return servers.stream().mapToDouble(Mean::requests).min().orElse(0);
    }

    double mostRequests() {
        return servers.stream().mapToDouble(Mean::requests).max().orElse(0);
    }

    /** Largest mean number of requests that any server held. */
    double mostInSystem() {
        return servers.stream().mapToDouble(Mean::inSystem).max().orElse(0);
    }

    double leastInSystem() {
        return servers.stream().mapToDouble(Mean::inSystem).min().orElse(0);
    }
}
