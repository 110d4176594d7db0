package dev.drydock.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class YamlKindTest {

    /** In the inputs, {@code ~} ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        services:~  api:~    image: shop/api:3                                 | a Compose file
        db:~  image: postgres:16~web:~  build: .                               | a Compose file
        version: "3"~services: { api: { build: . } }                           | a Compose file
        apiVersion: v1~kind: Service~metadata: { name: api }                   | a Kubernetes manifest
        kind: Pod~apiVersion: v1~---~kind: Pod~apiVersion: v1                  | a Kubernetes manifest
        apiVersion: kustomize.config.k8s.io/v1beta1~kind: Kustomization        | a kustomization
        resources: [a.yaml]~namePrefix: test-                                  | a kustomization
        apiVersion: v2~name: shop~version: 1.2.3                               | the description of a Helm chart
        replicaCount: 2~image: { repository: shop, tag: "3" }                  | a file of values for a Helm chart
        spec:~  replicas: {{ .Values.replicas }}                               | a template with {{ }}
        name: test~on: [push]~jobs: { build: { runs-on: ubuntu-latest } }      | a workflow of GitHub Actions
        {"$schema": "http://json-schema.org/draft-07/schema#", "properties": {}} | a JSON schema
        nodes: { disk: { sync: 1ms } }                                         | a model
        # syntax=docker~FROM eclipse-temurin:21~RUN true                       | a Dockerfile
        global~  maxconn 100~backend api~  balance leastconn                   | the configuration of a proxy
        upstream api {~  least_conn;~}                                         | the configuration of a proxy
        time,work~1,2.5~2,3                                                    | a table (CSV)
        {:process 0, :type :invoke, :f :read, :value nil}                      | a history of operations
        """)
    void aFileOfAnotherKindIsNamed(String input, String kind) {
        String text = input.replace('~', '\n') + "\n";

        assertThat(wrong(text)).startsWith("x.yaml: it is " + kind).contains(", not a scenario: ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        static_resources: { clusters: [{ name: api }] }                     | the configuration of a proxy
        scenario: x~services: { api: { work: 1ms } }                        | a scenario
        kind: Kustomization~apiVersion: kustomize.config.k8s.io/v1beta1     | a kustomization
        apiVersion: v2~name: shop~version: 1.2.3                            | the description of a Helm chart
        name: test~on: [push]~jobs: {}                                      | a workflow of GitHub Actions
        """)
    void manifestsAreExpectedElsewhere(String input, String kind) {
        ScenarioText text = new ScenarioText("x.yaml", input.replace('~', '\n') + "\n");

        assertThat(YamlKind.inPlaceOfManifest(text))
                .map(found -> found.insteadOf("a Compose file or a Kubernetes manifest", "x.yaml"))
                .hasValueSatisfying(message -> assertThat(message)
                        .startsWith("it is " + kind + ", not a Compose file or a Kubernetes manifest: "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "services: { api: { image: a } }",
                "{ \"kind\": \"List\", \"apiVersion\": \"v1\" }",
                "scenario: { image: shop/scenarios }",
                "networks: { default: { external: true } }",
                "volumes: {}\nx-a: &a { script: b }",
                "include: [other.yaml]"
            })
    void whatMayBeAManifestIsAccepted(String text) {
        assertThat(YamlKind.inPlaceOfManifest(new ScenarioText("x.yaml", text))).isEmpty();
    }

    @Test
    void aScenarioWithoutATitleIsNoOtherKind() {
        assertThat(wrong("nodes: { group: { protocol: raft } }\n")).contains("required key 'scenario' is missing");
        assertThat(wrong("services: { api: { traffic: {}, work: 1ms } }\n"))
                .contains("required key 'scenario' is missing");
    }

    private static String wrong(String text) {
        Mistakes mistakes = catchThrowableOfType(Mistakes.class, () -> load(text));
        assertThat(mistakes).isNotNull();
        return mistakes.text();
    }

    private static void load(String text) throws Mistakes {
        new ScenarioLoader(Protocols.builtIn()).load(new ScenarioText("x.yaml", text), List.of());
    }
}
