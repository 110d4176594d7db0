package dev.drydock.scenario.placed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.kube.Applied;
import dev.drydock.live.kube.KubeObject;
import dev.drydock.live.kube.WorkloadId;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.manifest.place.LivePlaceJson.Run;
import dev.drydock.manifest.place.LivePlaceJson.Workload;
import dev.drydock.manifest.place.PlaceChoices;
import dev.drydock.manifest.place.PlaceInput;
import dev.drydock.manifest.place.Placements;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class PlaceComparisonTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final PlaceChoices CHOICES = new PlaceChoices(
            Optional.empty(),
            List.of("kubernetes"),
            Optional.empty(),
            false,
            false,
            List.of(),
            3,
            1,
            ImportOptions.DEFAULT);
    private static final String POD = """
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-7d-x
          labels: {app: web, pod-template-hash: 7d}
          ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7d, uid: a, controller: true}]
        spec: {containers: [{name: c, image: "a:1"}]}
        """;

    @TempDir
    Path folder;

    private static String deployment(String name, int replicas, double cpu) {
        return """
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: NAME}
            spec:
              replicas: %s
              selector: {matchLabels: {app: NAME}}
              template:
                metadata: {labels: {app: NAME}}
                spec: {containers: [{name: c, image: "a:1", resources: {requests: {cpu: %s, memory: 1Gi}}}]}
            """.formatted(replicas, cpu).replace("NAME", name);
    }

    private List<Path> write(String text) throws IOException {
        return List.of(Files.writeString(folder.resolve("k.yaml"), text));
    }

    private Placements model(String text) throws IOException {
        return Placements.of(PlaceInput.read(write(text), CHOICES, PROTOCOLS).getFirst(), CHOICES, PROTOCOLS);
    }

    private ClusterFiles files(String text) throws IOException {
        List<Path> paths = write(text);
        return ClusterFiles.of(
                KubeObjects.read(paths),
                PlaceInput.read(paths, CHOICES, PROTOCOLS)
                        .getFirst()
                        .cases()
                        .getFirst()
                        .deployment(),
                true,
                Manifests.read(paths, ImportOptions.DEFAULT).originalNames());
    }

    private static Run web(int pending, String... machines) {
        return new Run(
                pending == 0, true, List.of(new Workload("web", machines.length, pending, 0, List.of(machines), "")));
    }

    private static String answer(Placements model, Run... runs) {
        PlaceComparison both = new PlaceComparison(model, "1.34.3", List.of(runs), List.of());
        String answer = both.json().answer();
        assertThat(both.holds()).isEqualTo(answer.startsWith("Kubernetes"));
        return answer;
    }

    @Test
    void ignoresTheNamesOfEqualMachines() throws IOException {
        Placements model = model(deployment("web", 2, 1));
        for (Run run : List.of(web(0, "m1", "m2"), web(0, "m1", "m3"), web(0, "m2", "m3"))) {
            assertThat(answer(model, run)).isEqualTo("Kubernetes placed both pods. The model agrees.");
        }
        assertThat(answer(model, web(0, "m1", "m1"))).endsWith("agrees, but chooses other nodes.");
    }

    @Test
    void failsUnlessBothPlaceEverything() throws IOException {
        Placements fits = model(deployment("web", 1, 1));
        assertThat(answer(fits, web(0, "m1"), web(1)))
                .isEqualTo(
                        "Failed: Kubernetes left 1 of 1 pod (web) Pending in 1 of 2 runs. The model disagrees: it says that all fit.");
        assertThat(answer(fits, new Run(false, false, web(1).workloads()))).startsWith("Undecided");
        Placements fails = model(deployment("web", 1, 9));
        assertThat(answer(fails, web(1))).startsWith("Failed").endsWith("The model agrees.");
        assertThat(answer(fails, web(0, "m1"))).startsWith("Failed").contains("disagrees");
    }

    @Test
    void luckIsNoDisagreement() throws IOException {
        Placements model = model(deployment("web", 3, 1.5) + deployment("db", 1, 3));
        assertThat(answer(model, web(0, "m1", "m1", "m2")))
                .startsWith("Kubernetes")
                .endsWith("luck.");
        assertThat(answer(model, web(1, "m1", "m2"))).startsWith("Failed").endsWith("luck.");
    }

    @Test
    void aRefusedWorkloadLacksAllItsPods() throws IOException {
        String text = deployment("web", 2, 1);
        ClusterFiles files = files(text);
        Applied refused = new Applied(files.objects().getFirst(), Applied.Outcome.REFUSED, "invalid", List.of());
        assertThat(RealPlacements.run(files, model(text).luck().races().getFirst(), List.of(refused), List.of()))
                .isEqualTo(new Run(false, true, List.of(new Workload("web", 0, 0, 2, List.of(), "invalid"))));
    }

    @Test
    void nodesStayAsWrittenWithWhatAKubeletAdds() throws IOException {
        JsonNode node = files(deployment("web", 1, 1) + """
            ---
            apiVersion: v1
            kind: Node
            metadata: {name: a, labels: {topology.kubernetes.io/zone: z}}
            status: {allocatable: {cpu: 1500m, memory: 2Gi}, addresses: [{type: InternalIP, address: 127.0.0.1}]}
            """).nodes().getFirst();
        assertThat(node.path("status").toString())
                .isEqualTo("{\"allocatable\":{\"cpu\":\"1500m\",\"memory\":\"2Gi\",\"pods\":110}}");
        assertThat(node.at("/metadata/labels").propertyNames())
                .contains("kubernetes.io/hostname")
                .doesNotContain("failure-domain.beta.kubernetes.io/zone");
    }

    @Test
    void exportedPodsAreLeftToTheirControllers() throws IOException {
        String web = deployment("web", 1, 1);
        ClusterFiles files = files(POD + web + web.replace("{name: web}", "{name: web, namespace: shop}"));
        assertThat(files.objects()).extracting(KubeObject::kind).containsOnly("Deployment");
        assertThat(files.name(new WorkloadId("Deployment", "shop", "web")))
                .isEqualTo(files.model().workloads().getLast().name());
        assertThatThrownBy(() -> files(POD)).hasMessageContaining("needs the Deployment 'web'");
    }
}
