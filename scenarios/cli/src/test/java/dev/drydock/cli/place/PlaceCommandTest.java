package dev.drydock.cli.place;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code drydock place} tells of a Compose file and of a scenario. */
class PlaceCommandTest {
    @TempDir
    private Path folder;

    private Path shop;
    private Done done;

    @BeforeEach
    void write() throws IOException {
        shop = folder.resolve("shop.yaml");
        Files.writeString(shop, """
            services:
              web:
                image: nginx
                deploy: { replicas: 6, resources: { reservations: { cpus: '0.5', memory: 512M } } }
              db:
                image: postgres
                deploy: { replicas: 3, resources: { reservations: { cpus: '2', memory: 6G } } }
            """);
    }

    private int drydock(Object... arguments) {
        done = Done.drydock(arguments);
        return done.status();
    }

    /** Returns the lines from the first policy of the table on. */
    private Stream<String> rows() {
        return done.out()
                .lines()
                .dropWhile(line -> !line.strip().startsWith("policy "))
                .skip(1);
    }

    @Test
    void aMatrixOfPoliciesBesideTheLowerBound() {
        int status = drydock("place", shop.toString(), "--machines", "5,cpu=4,memory=8GiB");
        assertThat(done.err()).isEmpty();
        assertThat(status).isZero();
        assertThat(done.out())
                .containsPattern("policy +placed +pending +used +needed +bound")
                .containsPattern("best-fit +9 +0 +4 +4 +3 ")
                .containsPattern("swarm +");
    }

    @Test
    void onePolicyTellsWhereEverythingGoesAndWhyNot() {
        int status = drydock(
                "place", shop.toString(), "--machines", "2,cpu=4,memory=8GiB", "--policy", "first-fit", "--explain");
        assertThat(done.err()).isEmpty();
        assertThat(status).isOne();
        assertThat(done.out())
                .containsPattern("m1 +.* web x6")
                .containsPattern("pending +db x2")
                .containsPattern("db.1 -> m2: db.1 goes to m2")
                .contains("memory: needs 6 GiB, free 2 GiB");
    }

    /** Compose knows one machine and reserves nothing on it, so its row shows more than 100 %. */
    @Test
    void composeStartsWhatHasNoRoom() {
        assertThat(drydock("place", shop.toString(), "--machines", "2,cpu=4,memory=8GiB", "--policy", "compose,swarm"))
                .isOne();
        assertThat(done.out())
                .containsPattern("compose +9 +0 +1 +- +3 +225.0 % ")
                .contains("compose starts everything on m1 whether it fits or not")
                .containsPattern("swarm +\\d");
    }

    /** Fifteen rows of 0 % would say nothing: how much each container may need does. */
    @Test
    void aFileThatSaysNothingOfNeedsGetsNoComparison() throws IOException {
        Files.writeString(shop, "services: { web: { image: a, scale: 3 }, db: { build: . } }");
        assertThat(drydock("place", shop.toString(), "--machines", "2,cpu=4,memory=8GiB"))
                .isZero();
        assertThat(done.out())
                .contains(shop + ": 4 containers on 2 machines, each with 4 cores, 8 GiB")
                .contains("The files do not state how much CPU or memory they need")
                .containsPattern("m1 +2 cores, 4 GiB +")
                .contains("each can use 1 core, 2 GiB")
                .contains("--each 0.25,256MiB")
                .doesNotContain("0.0 %");
        assertThat(drydock("place", shop.toString(), "--json")).isZero();
        assertThat(done.out())
                .contains("\"unknownNeeds\" : [ \"web\", \"db\" ]")
                .contains("\"best-fit\"");
    }

    @Test
    void manifestsWithoutRequestsGoWhereKubernetesPutsThem() throws IOException {
        Files.writeString(
                shop,
                "{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: { containers: [ { name: a, image: b } ] }"
                        + " }");
        assertThat(drydock("place", shop)).isZero();
        assertThat(done.out())
                .contains("Placement by kubernetes")
                .contains("or write resources.requests into the file")
                .doesNotContain("docker compose");
    }

    @Test
    void amountsCanBeAssumed() throws IOException {
        Files.writeString(shop, """
            services:
              web: { image: a, scale: 3, mem_limit: 512m }
              db: { image: b, deploy: { resources: { reservations: { cpus: '2', memory: 2G } } } }
            """);
        assertThat(drydock(
                        "place", shop, "--machines", "1,cpu=4,memory=8GiB", "--each", "0.5,1GiB", "--policy", "swarm"))
                .isZero();
        assertThat(done.out())
                .contains("Assumed: each container of web needs 0.5 cores, 1 GiB (--each), or its limits")
                .containsPattern("m1 +87.5 % +43.8 % +");
        for (String wrong : List.of("1GiB", "0,0B", "1,2", "x,1GiB", "1,1GiB,3")) {
            assertThat(drydock("place", shop, "--each", wrong)).as(wrong).isEqualTo(2);
            assertThat(done.err()).contains("--each " + wrong);
        }
    }

    @Test
    void kubernetesSetsLimitsAside() throws IOException {
        Files.writeString(shop, """
            services:
              web: { image: a, deploy: { replicas: 5, resources: { limits: { cpus: '2' } } } }
              db: { image: b, cpus: 1, deploy: { resources: { reservations: { cpus: '0.5' } } } }
            """);
        assertThat(drydock("place", shop, "--machines", "2,cpu=4,memory=8GiB", "--policy", "kubernetes,swarm"))
                .isOne();
        assertThat(done.out())
                .containsPattern("kubernetes +[45] +[12] ")
                .containsPattern("swarm +6 +0 ")
                .contains("Kubernetes uses the limits of web as requests, because they state no requests; all others")
                .contains("add --policy kubernetes --explain");
    }

    @Test
    void theBlastRadiusTellsTheWorstFirst() {
        int status = drydock(
                "place",
                shop.toString(),
                "--machines",
                "5,cpu=4,memory=8GiB",
                "--policy",
                "best-fit{decreasing: true}",
                "--blast",
                "--trials",
                "1");
        assertThat(done.err()).isEmpty();
        assertThat(status).isZero();
        assertThat(done.out()).contains("machine m1").contains("11.1 s").doesNotContain("if there is space");
    }

    @Test
    void aPredictionForReplicasThatFitNowhereHasACondition() {
        int status = drydock(
                "place",
                shop.toString(),
                "--machines",
                "3,cpu=4,memory=8GiB",
                "--policy",
                "worst-fit",
                "--blast",
                "--trials",
                "1");
        assertThat(status).isOne();
        assertThat(done.out()).containsPattern("machine m1 .* s if there is space");
    }

    @Test
    void aScenarioHasMachinesAndAnOrchestratorOfItsOwn() throws IOException {
        Path scenario = folder.resolve("placed.yaml");
        Files.writeString(scenario, """
            scenario: Placed
            about: Where does it go?
            duration: 60s
            machines: { count: 4, cpu: 4, memory: 8GiB, cost: 0.5 }
            nodes:
              compose: shop.yaml
              orchestrator: { placement: worst-fit }
            """);
        int status = drydock("place", scenario.toString(), "--json");
        assertThat(done.err()).isEmpty();
        assertThat(status).isZero();
        assertThat(done.out()).contains("\"policy\" : \"worst-fit\"").contains("\"costPerHour\" : 2.0");
    }

    @Test
    void wrongPoliciesAndFilesAreToldInASentence() throws IOException {
        assertThat(drydock("place", shop.toString(), "--policy", "best-fitt")).isEqualTo(2);
        assertThat(done.err()).contains("did you mean 'best-fit'?");
        Files.writeString(shop, "services: { web: { imag: nginx } }\n");
        assertThat(drydock("place", shop.toString())).isEqualTo(2);
        assertThat(drydock("place", folder.resolve("none.yaml").toString())).isEqualTo(2);
    }

    @Test
    void placementPoliciesAreListedWithTheirSources() {
        assertThat(drydock("list", "placements", "--sources")).isZero();
        assertThat(done.out()).contains("min-cost-flow").contains("Quincy");
        assertThat(drydock("list", "placements", "best-fit")).isZero();
        assertThat(done.out()).contains("decreasing: false");
        assertThat(drydock("list", "placements", "bestfit")).isEqualTo(2);
    }

    @Test
    void manifestsUnderSeveralPoliciesAreAsUnderEachAlone() throws IOException {
        Path manifest = folder.resolve("web.yaml");
        Files.writeString(manifest, """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: web }
            spec:
              replicas: 5
              selector: { matchLabels: { app: web } }
              template:
                metadata: { labels: { app: web } }
                spec:
                  containers: [ { name: a, image: web, resources: { requests: { cpu: "1", memory: 1Gi } } } ]
            """);
        List<String> alone = new ArrayList<>();
        for (String policy : List.of("kubernetes", "best-fit{decreasing: true}", "swarm")) {
            assertThat(drydock("place", manifest, "--policy", policy)).isZero();
            alone.add(rows().findFirst().orElseThrow().strip().replaceAll(" +", " "));
        }
        assertThat(drydock("place", manifest, "--policy", "kubernetes,best-fit{decreasing: true},swarm"))
                .isZero();
        assertThat(rows().limit(3).map(line -> line.strip().replaceAll(" +", " ")))
                .containsExactlyElementsOf(alone);
        assertThat(drydock("place", manifest, "--policy", "kubernetes,best-fit{wrong: true}"))
                .isNotZero();
        assertThat(done.err()).contains("wrong");
    }
}
