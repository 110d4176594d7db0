package dev.drydock.cli.manifest;

import static dev.drydock.cli.manifest.ManifestFiles.object;
import static dev.drydock.cli.manifest.ManifestFiles.said;
import static dev.drydock.cli.manifest.ManifestFiles.web;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lint}, {@code place}, {@code place --blast} and {@code rollout} agree on whether replicas fit. */
@Tag("simulation")
class SameFitTest {
    private static final int CASES = Integer.getInteger("drydock.fits", 16);
    private static final String TAINT = "taints: [{key: k, effect: NoSchedule}]";
    private static final String OWN = "labelSelector: {matchLabels: {app: web}}, topologyKey: kubernetes.io/hostname";
    private static final String APART =
            "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{%s}]}}";
    private static final String CLAIM = object(
            "v1", "PersistentVolumeClaim", "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}");
    private static final String VOLUME = "volumes: [{name: d, persistentVolumeClaim: {claimName: team}}]";
    private static final String MACHINES = " --machines 3,cpu=4,memory=8GiB";
    private static final String BRIEFLY = " --trials 1 --no-cure";

    private final SplittableRandom random = new SplittableRandom(1);
    private ManifestFiles files;

    @BeforeEach
    void chooseFolder(@TempDir Path folder) {
        files = new ManifestFiles(folder);
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String node(int number, String disk, String spec) {
        return """
            ---
            apiVersion: v1
            kind: Node
            metadata: {name: m%1$s, labels: {kubernetes.io/hostname: m%1$s, disk: %2$s}}
            spec: {%3$s}
            status: {allocatable: {cpu: '4', memory: 8Gi, pods: '110'}}
            """.formatted(number, disk, spec);
    }

    private static String pods(int replicas, String cores, String... rules) {
        return "---\n"
                + web(
                        "replicas: " + replicas,
                        String.join("\n      ", rules),
                        "resources: {requests: {cpu: " + cores + "}}");
    }

    private static Done run(String command, Path... paths) {
        Done done = Done.drydock(Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(paths))
                .toArray());
        assertThat(done.status()).as(done.err()).isIn(0, 1);
        return done;
    }

    /** Returns whether the replicas fit, on which all commands must agree. */
    private boolean fits(Path file, String text, String orchestrator, String machines) throws IOException {
        Path none = files.write("none.yaml", text.replaceFirst("replicas: \\d", "replicas: 0"));
        boolean fits = run("place --policy " + orchestrator + machines, file).status() == 0;
        assertThat(run("lint" + machines, file).out().contains("does-not-fit"))
                .as(text)
                .isEqualTo(!fits);
        assertThat(run("rollout --orchestrator " + orchestrator + machines + BRIEFLY, none, file)
                        .status())
                .as(text)
                .isEqualTo(fits ? 0 : 1);
        return fits;
    }

    /** Returns whether any one machine can be lost, on which the drains must agree. */
    private static boolean survives(Path file, String text) {
        boolean drains = IntStream.rangeClosed(1, 3)
                .allMatch(
                        node -> run("rollout --drain m" + node + BRIEFLY, file).status() == 0);
        assertThat(run("place --policy kubernetes --blast --trials 0", file).status())
                .as(text)
                .isEqualTo(drains ? 0 : 1);
        return drains;
    }

    @Test
    void onGeneratedManifests() throws IOException {
        List<String> outcomes = new ArrayList<>();
        for (int i = 0; i < CASES; i++) {
            String text = node(1, "ssd", "")
                    + node(2, any("ssd", "hdd"), any("", TAINT))
                    + node(3, any("ssd", "hdd"), any("", TAINT, "unschedulable: true"))
                    + pods(
                            random.nextInt(1, 4),
                            any("1", "2", "3"),
                            any("", "nodeSelector: {disk: ssd}"),
                            any("", "tolerations: [{key: k, operator: Exists}]"),
                            any(
                                    "",
                                    APART.formatted(OWN),
                                    "topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: DoNotSchedule, " + OWN
                                            + "}]"));
            Path file = files.write("a.yaml", text);
            outcomes.add(!fits(file, text, "kubernetes", "") ? "pending" : survives(file, text) ? "spare" : "tight");
        }
        assertThat(outcomes).contains("pending", "spare", "tight");
    }

    @Test
    void onGeneratedStacks() throws IOException {
        List<Boolean> outcomes = new ArrayList<>();
        for (int i = 0; i < CASES; i++) {
            String text =
                    "services: {web: {image: 'web:1', deploy: {replicas: %s, resources: {reservations: {cpus: '%s'}}, placement: {max_replicas_per_node: %s, constraints: [%s%s]}}}}"
                            .formatted(
                                    any("1", "2", "3"),
                                    any("1", "2", "3"),
                                    any("0", "1"),
                                    any("", "node.platform.os==linux, "),
                                    any("", "node.labels.disk==ssd", "node.hostname==m2", "node.hostname!=m1"));
            Path file = files.write("a.yaml", text);
            if (fits(file, text, "swarm", MACHINES)) {
                // Swarm has no drain here, so the simulated crashes are the second opinion.
                Done blast = run("place --policy swarm --blast --trials 1" + MACHINES, file);
                boolean stuck = blast.out().lines().anyMatch(row -> row.matches(" *machine m.*not within.*"));
                assertThat(blast.status()).as(text + blast.out()).isEqualTo(stuck ? 1 : 0);
                outcomes.add(stuck);
            }
        }
        assertThat(outcomes).contains(true, false).hasSizeLessThan(CASES);
    }

    @Test
    void aLostPodMayPreemptOneThatFitsElsewhere() throws IOException {
        String likesSsd =
                "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}}]}}";
        String text = node(1, "ssd", "") + node(2, "ssd", "") + node(3, "hdd", "")
                + "---\n{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 9}\n"
                + pods(1, "3", "nodeSelector: {disk: ssd}", "priorityClassName: high")
                + pods(1, "3", likesSsd).replace("web", "low");
        assertThat(survives(files.write("a.yaml", text), text)).isTrue();
    }

    @Test
    void aVolumeIsSharedOnlyIfASecondNodeTakesItsPods() throws IOException {
        String text = node(1, "ssd", "") + CLAIM + pods(2, "1", "nodeSelector: {disk: ssd}", VOLUME);
        for (String second : List.of(node(2, "ssd", TAINT), node(2, "hdd", ""), node(2, "ssd", ""))) {
            Path file = files.write("a.yaml", text + second);
            assertThat(run("lint", file).out().contains("volume-shared"))
                    .as(second)
                    .isEqualTo(run("place --policy kubernetes", file).status() == 1);
        }
    }

    @Test
    void workloadsShareAVolumeOnlyOnOneNode() throws IOException {
        String first = "nodeSelector: {disk: ssd}";
        for (String other : List.of(first, "nodeSelector: {disk: hdd}", "")) {
            for (String cores : List.of("1", "3")) {
                String text = node(1, "ssd", "")
                        + node(2, "hdd", "")
                        + CLAIM
                        + pods(1, cores, first, VOLUME)
                        + pods(1, "2", other, VOLUME).replace("web", "job");
                Path file = files.write("a.yaml", text);
                String lint = run("lint", file).out();
                assertThat(lint.contains("volume-shared") || lint.contains("does-not-fit"))
                        .as(text)
                        .isEqualTo(run("place --policy kubernetes", file).status() == 1);
            }
        }
    }

    @Test
    void theLossOfAMachineIsPredictedAsItIsSimulated() throws IOException {
        String nodes = node(1, "ssd", "") + node(2, "ssd", "") + CLAIM;
        String blast = "place --blast --trials 1 --policy ";
        String tolerates = "tolerations: [{operator: Exists, effect: NoExecute%s}]";
        for (List<String> row : List.of(
                List.of(tolerates.formatted(", tolerationSeconds: 10"), "51.0 to 66.0 s +[56]\\d\\."),
                List.of(tolerates.formatted(""), "web not replaced *\n"),
                List.of(VOLUME, "web not replaced *\n"),
                List.of(
                        APART.formatted(OWN.replace("kubernetes.io/hostname", "disk")),
                        "if there is space +not within"))) {
            Path file = files.write("a.yaml", nodes + pods(1, "1", row.getFirst()));
            assertThat(run(blast + "kubernetes", file).out()).containsPattern(row.getLast());
        }
        Path stack = files.write("a.yaml", "services: {web: {image: w, deploy: {restart_policy: {condition: none}}}}");
        assertThat(run(blast + "swarm", stack).out()).contains("web not replaced");
    }

    @Test
    void simulatedRecoveriesLieInThePredictedRange() throws IOException {
        for (String policy : List.of(
                "kubernetes", "{kubernetes: {tolerationSeconds: 10s, nodeMonitorGrace: 20s}}", "{swarm: {grace: 9}}")) {
            Path file = files.write(
                    "a.yaml",
                    "scenario: a\nabout: a\nduration: 5m\nmachines: {count: 3, cpu: 4, memory: 8GiB}\nnodes: {containers: {a: {replicas: 3, cpu: 1}}, orchestrator: "
                            + policy + "}");
            String out = run("place --blast --trials 3", file).out();
            assertThat(Pattern.compile("([\\d.]+) to ([\\d.]+) s +([\\d.]+) ±")
                            .matcher(out)
                            .results())
                    .as(out)
                    .isNotEmpty()
                    .allSatisfy(row -> assertThat(Double.valueOf(row.group(3)))
                            .isBetween(Double.valueOf(row.group(1)), Double.valueOf(row.group(2))));
        }
    }

    @Test
    void aGroupThatLintKnowsNeedsItsMajority() throws IOException {
        for (String image : List.of("etcd:3", "redis:7")) {
            String member = "{image: '" + image + "', command: 'a b c', deploy: {mode: replicated}}";
            for (String text : List.of(
                    pods(4, "1").replace("web:1", image), "services: {a: %1$s, b: %1$s, c: %1$s}".formatted(member))) {
                Path file = files.write("a.yaml", text);
                String blast = "place --blast --trials 0 --machines ";
                assertThat(run(blast + 2, file).status() == 1)
                        .as(text)
                        .isEqualTo(run("lint", file).out().contains("quorum-in-one-zone"))
                        .isEqualTo(image.equals("etcd:3"));
                assertThat(run(blast + 4, file).status()).isZero();
                assertThat(said(2, "place", file, "--blast", "--groups", "typo"))
                        .contains("'typo'");
            }
        }
    }

    @Test
    void avoidingOtherPodsDoesNotLimitReplicasUnderSwarm() throws IOException {
        for (String app : List.of("web", "db")) {
            Path file = files.write("a.yaml", pods(4, "1", APART.formatted(OWN.replace("web", app))));
            assertThat(run("place --policy swarm", file).status())
                    .isEqualTo(run("place --policy kubernetes", file).status());
        }
    }

    @Test
    void allAgreeOnWhetherFilesAreForSwarm() throws IOException {
        for (List<String> row : List.of(
                List.of("compose", "image: w", ""),
                List.of("compose", "build: ., deploy: {mode: global}", ""),
                List.of("swarm", "image: w, deploy: {placement: {max_replicas_per_node: 1}}", ""),
                List.of("compose", "build: ., deploy: {mode: global}", "image: w, runtime: runc"),
                List.of("swarm", "build: .", "image: w, deploy: {mode: global}"))) {
            Path base = files.write("a.yaml", "services: {web: {restart: 'no', " + row.get(1) + "}}");
            Path more = files.write("b.yaml", "services: {web: {" + row.get(2) + "}}");
            Path scenario = base.resolveSibling("scenario.yaml");
            boolean swarm = row.getFirst().equals("swarm");
            Files.deleteIfExists(scenario);
            run("import --scenario", scenario, base, more);
            assertThat(scenario).content().contains("orchestrator: " + row.getFirst());
            assertThat(run("lint", base, more).out().contains("restart-no-under-swarm"))
                    .as("%s", row)
                    .isEqualTo(swarm);
            assertThat(run("place", base, more).out().contains("docker compose runs"))
                    .as("%s", row)
                    .isEqualTo(!swarm);
        }
    }

    @Test
    void allRefuseAConstraintThatOnlyComposeAccepts() throws IOException {
        Path file = files.write(
                "a.yaml",
                "services:\n  web:\n    image: web:1\n    deploy: {placement: {constraints: [node.labels.a/b==c]}}\n");
        assertThat(List.of(
                        said(2, "lint", file, "--machines", "3"),
                        said(2, "rollout", file, "--update", "web", "--orchestrator", "swarm")))
                .allMatch(each -> each.contains("a.yaml:4:"));
        assertThat(said(2, "place", file, "--policy", "swarm")).contains("a.yaml:4:");
        said(0, "lint", file);
        assertThat(run("lint --target compose" + MACHINES, file).err()).isEmpty();
    }

    @Test
    void placeWarnsOfAStackThatSwarmRefuses() throws IOException {
        Path file = files.write(
                "a.yaml", "services: {a: {image: 'a:1', ports: ['80:80']}, b: {image: 'b:1', ports: ['80:80']}}");
        assertThat(said(0, "place", file, "--policy", "swarm")).contains("Warning", "already in use");
    }

    @Test
    void onDeleteAllowsAnApplyButNoUpdate() throws IOException {
        String text = web("serviceName: web\nupdateStrategy: {type: OnDelete}", "", "")
                .replace("Deployment", "StatefulSet");
        assertThat(files.change(text, text.replace("web:1", "web:2"))).contains("until they are deleted");
        assertThat(ManifestFiles.update(1, files.write("a.yaml", text))).contains("OnDelete");
    }
}
