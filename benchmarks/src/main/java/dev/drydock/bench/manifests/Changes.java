package dev.drydock.bench.manifests;

import static dev.drydock.bench.manifests.Manifest.HOST;
import static dev.drydock.bench.manifests.Manifest.ZONE;
import static dev.drydock.bench.manifests.Workload.DAEMON_SET;
import static dev.drydock.bench.manifests.Workload.DEPLOYMENT;
import static dev.drydock.bench.manifests.Workload.STATEFUL_SET;

import java.util.ArrayList;
import java.util.List;

/**
 * Generates an update or a drain in a cluster whose pods all run. The number of the case chooses the obstacle or the
 * budgets, so that a few cases cover all of them; the rest is random.
 */
final class Changes {
    private static final int MILLICORES = 2000;

    private final Dice dice;
    private final int nodes;
    private final Manifest cluster = new Manifest("default");
    private final List<String> options = new ArrayList<>();

    private Changes(String name, String... ownOptions) {
        this.dice = new Dice(name);
        this.nodes = dice.between(2, 4);
        for (int number = 1; number <= nodes; number++) {
            cluster.node(number, 2, MILLICORES, 110, "ssd", "");
        }
        options.addAll(List.of("--orchestrator", "kubernetes", "--trials", "10"));
        options.addAll(List.of(ownOptions));
        options.addAll(List.of("--now", "start: " + dice.between(1, 2) + "s", "--now", "ready: 1s"));
        options.addAll(List.of("--now", "stop: " + dice.between(1, 2) + "s"));
    }

    private enum Obstacle {
        NONE,
        FULL_NODES,
        ONE_PER_NODE,
        QUOTA,
        NEVER_READY,
        LARGER_PODS
    }

    static Case update(String name, int number) {
        Changes change = new Changes(name, "--for", "4m", "--no-cure");
        List<String> files = change.updated(Obstacle.values()[number % Obstacle.values().length]);
        return new Case(name, Question.UPDATE, files, change.options);
    }

    private List<String> updated(Obstacle obstacle) {
        String kind = dice.pick(DEPLOYMENT, DEPLOYMENT, DEPLOYMENT, DEPLOYMENT, STATEFUL_SET, DAEMON_SET);
        int replicas = kind.equals(DAEMON_SET) || obstacle == Obstacle.ONE_PER_NODE
                ? nodes
                : obstacle == Obstacle.FULL_NODES ? nodes * dice.between(1, 2) : dice.between(2, 6);
        Workload web = workload(kind, "web", replicas);
        strategy(web);
        switch (obstacle) {
            case FULL_NODES -> web.request(MILLICORES * nodes / replicas - 100, 256);
            case ONE_PER_NODE -> onePerNode(web);
            case QUOTA -> cluster.quota("pods: '" + (replicas + dice.between(0, 1)) + "'");
            case NONE, NEVER_READY, LARGER_PODS ->
                web.spread(dice.pick(HOST, ZONE), dice.pick("DoNotSchedule", "ScheduleAnyway"));
        }
        String before = with(web);
        if (obstacle == Obstacle.LARGER_PODS) {
            web.request(dice.pick(List.of(600, 900, 1500)), 512);
        } else if (obstacle == Obstacle.NEVER_READY) {
            web.container.replaceAll(entry -> entry.replace("port: 8080", "port: missing"));
        } else if (dice.chance(75)) {
            options.addAll(List.of("--update", "web"));
            return List.of(before);
        }
        web.version++;
        return List.of(before, with(web));
    }

    private String with(Workload workload) {
        Manifest own = new Manifest("default");
        own.add(workload);
        return cluster.text() + "---\n" + own.text();
    }

    private void strategy(Workload web) {
        if (web.is(DEPLOYMENT)) {
            web.spec.add("progressDeadlineSeconds: 40");
            web.spec.add("strategy: {%s}"
                    .formatted(dice.pick(
                            "type: RollingUpdate",
                            "type: RollingUpdate",
                            "type: Recreate",
                            rolling("1", "0"),
                            rolling("0", "1"),
                            rolling("2", "1"),
                            rolling("50%", "50%"),
                            rolling("100%", "0"))));
        } else if (web.is(DAEMON_SET)) {
            web.spec.add(
                    "updateStrategy: {" + dice.pick(rolling("0", "1"), rolling("0", "50%"), rolling("1", "0")) + "}");
        }
        if (dice.chance(25)) {
            web.spec.add("minReadySeconds: 2");
        }
    }

    private static String rolling(String surge, String unavailable) {
        return "rollingUpdate: {maxSurge: " + surge + ", maxUnavailable: " + unavailable + "}";
    }

    private void onePerNode(Workload workload) {
        if (dice.chance(60)) {
            workload.avoid(workload, HOST);
        } else {
            workload.hostPort(8080);
        }
    }

    private Workload workload(String kind, String name, int replicas) {
        Workload workload = new Workload(kind, name, replicas);
        workload.request(dice.pick(List.of(100, 200, 300)), 256);
        workload.container.add(
                "readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: " + dice.between(1, 2) + "}");
        return workload;
    }

    static Case drain(String name, int number) {
        Changes change = new Changes(name);
        return new Case(name, Question.DRAIN, List.of(change.drained(number)), change.options);
    }

    private String drained(int number) {
        Workload web = workload(DEPLOYMENT, "web", nodes * dice.between(1, 2));
        Workload db = workload(dice.pick(DEPLOYMENT, STATEFUL_SET), "db", nodes);
        if (dice.chance(30)) {
            web.request(1400 * nodes / web.replicas, 256);
        }
        if (dice.chance(30)) {
            onePerNode(db);
        }
        cluster.add(web);
        cluster.add(db);
        if (dice.chance(40)) {
            cluster.add(workload(DAEMON_SET, "agent", nodes));
        }
        List<String> selected = List.of(
                        List.<String>of(),
                        List.of("app: web"),
                        List.of("tier: shop"),
                        List.of("app: web", "app: db"),
                        List.of("tier: shop"),
                        List.of("app: web", "tier: shop"))
                .get(number % 6);
        for (String label : selected) {
            int pods = (label.equals("app: db") ? 0 : web.replicas) + (label.equals("app: web") ? 0 : db.replicas);
            cluster.budget("budget-" + selected.indexOf(label), label, rule(pods));
        }
        options.addAll(List.of("--drain", "node-" + dice.between(1, nodes)));
        return cluster.text();
    }

    private String rule(int pods) {
        return dice.pick(
                "maxUnavailable: 1",
                "maxUnavailable: 1",
                "maxUnavailable: 25%",
                "minAvailable: 50%",
                "minAvailable: 80%",
                "minAvailable: " + (pods - 1),
                "minAvailable: " + pods);
    }
}
