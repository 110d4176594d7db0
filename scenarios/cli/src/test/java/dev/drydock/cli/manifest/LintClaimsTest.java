package dev.drydock.cli.manifest;

import static dev.drydock.cli.manifest.ManifestFiles.object;
import static dev.drydock.cli.manifest.ManifestFiles.said;
import static dev.drydock.cli.manifest.ManifestFiles.update;
import static dev.drydock.cli.manifest.ManifestFiles.web;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.lint.LintText;
import dev.drydock.manifest.lint.LintedFiles;
import dev.drydock.manifest.lint.ServerAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say about broken references, refused objects, and objects that nothing has checked. */
class LintClaimsTest {
    private static final String WEB = web("", "", "");
    private static final String SETTINGS =
            "---\n{ apiVersion: v1, kind: ConfigMap, metadata: { name: c }, data: { LOG_LEVEL: 3 } }\n";
    private static final String WRONG_KEY =
            web("", "", "env: [ { name: L, valueFrom: { configMapKeyRef: { name: c, key: LOGLEVEL } } } ]") + SETTINGS;

    private ManifestFiles files;

    @BeforeEach
    void chooseFolder(@TempDir Path folder) {
        files = new ManifestFiles(folder);
    }

    @Test
    void aMissingKeyBlocksTheUpdateButNotThePlacement() throws IOException {
        String why = "the ConfigMap 'c' has no key 'LOGLEVEL'";
        Path file = files.write("a.yaml", WRONG_KEY);
        assertThat(said(1, "lint", file)).contains("reference-broken (error)", why, "instead: key: LOG_LEVEL");
        assertThat(files.change(1, WEB, WRONG_KEY)).contains("cannot start: " + why);
        assertThat(files.change(WRONG_KEY, WEB)).doesNotContain(why);
        assertThat(files.change(WRONG_KEY.replace("LOG_", "LOG"), WRONG_KEY)).contains("Nothing is restarted", why);
        assertThat(said(0, "place", file, "--policy", "kubernetes")).contains(why);
    }

    @Test
    void aProbeWithAnUnknownPortNeverHasAResult() throws IOException {
        String text = web("", "", "readinessProbe: { tcpSocket: { port: http } }");
        Path file = files.write("a.yaml", text);
        assertThat(said(1, "lint", file)).contains("reference-broken (error)");
        assertThat(update(1, file)).contains("has no port named 'http'");
        files.write("a.yaml", text.replace("readiness", "liveness"));
        assertThat(said(1, "lint", file)).contains("reference-broken (warning)");
    }

    @Test
    void aContainerCannotRunAsRootIfItMustNot() throws IOException {
        String text = web("", "securityContext: { runAsNonRoot: true }", "securityContext: { runAsUser: 0 }");
        assertThat(said(1, "lint", files.write("a.yaml", text))).contains("runAsNonRoot forbids");
        assertThat(files.change(1, WEB, text)).contains("runAsNonRoot forbids");
        assertThat(files.change(WEB, text.replace("User: 0", "User: 0, runAsNonRoot: false")))
                .doesNotContain("forbids");
    }

    @Test
    void absentObjectsAreOneAssumption() throws IOException {
        Path file = files.write("a.yaml", web("", "serviceAccountName: a", "envFrom: [ { secretRef: { name: s } } ]"));
        String assumed = "This assumes that the cluster has the ServiceAccount 'a'";
        assertThat(said(0, "lint", file)).contains(assumed + " and the Secret 's'.");
        assertThat(said(0, "place", file, "--policy", "kubernetes")).contains(assumed + ".");
    }

    @Test
    void everyFormatNamesWhatWasNotChecked() throws IOException {
        Path web = files.write("a.yaml", WEB);
        Path others = files.write("b.yaml", SETTINGS + object("batch/v1", "Job", ""));
        Path xml = files.folder().resolve("lint.xml");
        assertThat(said(0, "lint", web, others, "--junit", xml))
                .contains("Not checked: ConfigMap/c and Job/team.", "--live");
        assertThat(Files.readString(xml))
                .contains("b.yaml Job/team", "not checked without --live", "name=\"" + web + "\"")
                .doesNotContain("name=\"" + others + "\"");
        assertThat(said(0, "lint", web, others, "--json").replace(" ", ""))
                .contains("\"unchecked\":[\"ConfigMap/c\",\"Job/team\"]", "--live");
    }

    @Test
    void aRemovedVersionIsAnErrorOnlyForTheTarget() throws IOException {
        Path file = files.write("a.yaml", WEB + object("extensions/v1beta1", "Ingress", ""));
        String why = "Kubernetes 1.22 removed Ingress from extensions/v1beta1: write networking.k8s.io/v1";
        assertThat(said(2, "lint", file, "--target", "kubernetes")).contains(why);
        assertThat(said(0, "lint", file)).containsOnlyOnce(why).doesNotContain("no problems", "Warning");
    }

    @Test
    void theAnswerOfAServerDecides() throws IOException {
        LintedFiles linted =
                LintedFiles.read(List.of(files.write("a.yaml", SETTINGS)), ImportOptions.DEFAULT, List.of());
        for (ServerAnswer.Outcome outcome : ServerAnswer.Outcome.values()) {
            LintedFiles judged = linted.judged(
                    "1.34.3", List.of(new ServerAnswer("a.yaml", 2, "ConfigMap/c", outcome, "not a text", List.of())));
            assertThat(judged.isFine()).isEqualTo(outcome == ServerAnswer.Outcome.ACCEPTED);
            assertThat(LintText.of(judged, 200))
                    .contains(
                            switch (outcome) {
                                case ACCEPTED -> "no problems found in 1 object";
                                case REFUSED -> "ConfigMap/c: not a text";
                                case UNCHECKED -> "Not checked: ConfigMap/c";
                            });
        }
    }

    @Test
    void immutableDataMayOnlyBeRewritten() throws IOException {
        String old = WEB
                + "---\n{ apiVersion: v1, kind: Secret, metadata: { name: s }, immutable: true, data: { k: YQ== } }";
        assertThat(files.change(1, old, old.replace("YQ", "Yg"))).contains("the change of Secret/s is refused");
        assertThat(files.change(old, old.replace("YQ==", "\"YQ==\\n\""))).doesNotContain("refused");
        String mutable = old.replace("immutable: true,", "");
        assertThat(files.change(1, old, mutable)).contains("is refused");
        assertThat(files.change(mutable, old.replace("YQ", "Yg"))).doesNotContain("refused");
        assertThat(files.change(old, old.replace("data: { k: YQ== }", "stringData: { k: a }")))
                .doesNotContain("refused");
    }

    @Test
    void theAddressOfAServiceIsImmutable() throws IOException {
        assertThat(files.change(1, service(""), service("clusterIP: None")))
                .contains("spec.clusterIP", "the change of Service/team is refused");
        assertThat(files.change(service("clusterIP: None"), service(""))).contains("stays headless");
        assertThat(files.change(service("clusterIP: 198.19.0.9"), service(""))).doesNotContain("Service/team");
    }

    private static String service(String key) {
        return WEB + object("v1", "Service", "selector: { app: web }, ports: [ { port: 80 } ], " + key);
    }
}
