package dev.drydock.manifest.lint;

import dev.drydock.manifest.Imported.Origin;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds groups that stop without a majority of their members: known distributed software, either as one workload with
 * several replicas, or as several workloads whose settings refer to each other.
 */
public final class QuorumGroups {
    private static final int LEAST_MEMBERS = 3;
    private static final Pattern REPLICA_SET = Pattern.compile("(?i)repl(?:ica)?_?set(?:_name)?\\W+([\\w-]+)");

    /** Software by the name of its image, with the settings that indicate a group if it also runs without one. */
    private static final List<Software> KNOWN = List.of(
            software("etcd", ""),
            software("zookeeper", ""),
            software("consul", "-server|bootstrap|CONSUL_AGENT_MODE\\W+server|\"?server\"?: ?true"),
            software("nomad", "-server|bootstrap"),
            software("vault|openbao", "raft"),
            software("cockroach|cockroachdb", "start|join"),
            software("kafka|cp-kafka|cp-server", "quorum.voters|QUORUM_VOTERS|quorum.bootstrap|CONTROLLER_QUORUM"),
            software("redpanda", "seeds|seed_servers|start"),
            software("mongo|mongodb|mongodb-community-server|percona-server-mongodb", "(?i)repl(ica)?_?set"),
            software("elasticsearch|opensearch", "seed_hosts|initial_master_nodes|initial_cluster_manager_nodes"),
            software("mariadb-galera|percona-xtradb-cluster|pxc", ""),
            software("mariadb", "wsrep"),
            software("redis-sentinel|valkey-sentinel", ""),
            software("redis|valkey", "--sentinel|redis-sentinel|valkey-sentinel"),
            software("nats", "-js|jetstream"),
            software("clickhouse-keeper|rqlite|dqlite|tikv", ""));

    private final List<WorkloadSpec> workloads;
    private final KeyLocations places;

    QuorumGroups(List<WorkloadSpec> workloads, KeyLocations places) {
        this.workloads = workloads;
        this.places = places;
    }

    /** Returns the names of each group's workloads. */
    public static Stream<List<String>> in(List<WorkloadSpec> workloads, Origin origin, List<ScenarioText> files) {
        return new QuorumGroups(workloads, new KeyLocations(origin, files))
                .all().stream()
                        .map(group -> group.stream().map(WorkloadSpec::name).toList());
    }

    private record Software(Pattern image, Pattern settings) {}

    private static Software software(String image, String settings) {
        return new Software(Pattern.compile("(^|/)(" + image + ")([:@]|$)"), Pattern.compile(settings));
    }

    /** The groups, each with its workloads. */
    List<List<WorkloadSpec>> all() {
        List<List<WorkloadSpec>> groups = new ArrayList<>();
        Map<String, List<WorkloadSpec>> single = new LinkedHashMap<>();
        for (WorkloadSpec workload : workloads) {
            Optional<String> kind = kind(workload);
            if (kind.isPresent() && workload.replicas() >= LEAST_MEMBERS) {
                groups.add(List.of(workload));
            } else if (kind.isPresent() && workload.replicas() > 0) {
                single.computeIfAbsent(kind.get(), any -> new ArrayList<>()).add(workload);
            }
        }
        single.forEach((kind, members) -> groups.addAll(related(members, kind.contains(" "))));
        groups.removeIf(group -> members(group) < LEAST_MEMBERS);
        return groups;
    }

    static int members(List<WorkloadSpec> group) {
        return group.stream().mapToInt(WorkloadSpec::replicas).sum();
    }

    /** The software of a member, with the name of its replica set if it has one; empty for all other workloads. */
    private Optional<String> kind(WorkloadSpec workload) {
        if (workload.kind() != WorkloadSpec.Kind.STATEFUL && workload.kind() != WorkloadSpec.Kind.REPLICATED) {
            return Optional.empty();
        }
        String image = workload.containers().getFirst().image().name().toLowerCase(Locale.ROOT);
        for (Software each : KNOWN) {
            Matcher matcher = each.image().matcher(image);
            if (matcher.find()) {
                String settings = settings(workload);
                if (each.settings().matcher(settings).find()) {
                    Matcher set = REPLICA_SET.matcher(settings);
                    return Optional.of(matcher.group(2) + (set.find() ? " " + set.group(1) : ""));
                }
            }
        }
        return Optional.empty();
    }

    private String settings(WorkloadSpec workload) {
        return places.textOf(workload, "pod")
                .or(() -> places.textOf(workload, ""))
                .orElse("");
    }

    /** Combines members that refer to each other, or all members if they share the name of a group. */
    private List<List<WorkloadSpec>> related(List<WorkloadSpec> members, boolean sameGroup) {
        List<List<WorkloadSpec>> groups = new ArrayList<>();
        for (WorkloadSpec member : members) {
            List<WorkloadSpec> joined = new ArrayList<>();
            groups.removeIf(group -> {
                boolean belongs = sameGroup || group.stream().anyMatch(other -> areRelated(member, other));
                return belongs && joined.addAll(group);
            });
            joined.add(member);
            groups.add(joined);
        }
        return groups;
    }

    private boolean areRelated(WorkloadSpec one, WorkloadSpec other) {
        return names(one, other) || names(other, one);
    }

    private boolean names(WorkloadSpec one, WorkloadSpec other) {
        return Pattern.compile("(?<![\\w-])" + Pattern.quote(other.name()) + "(?![\\w-])")
                .matcher(settings(one))
                .find();
    }
}
