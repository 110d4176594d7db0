package dev.drydock.cli.manifest;

import static dev.drydock.cli.manifest.ManifestFiles.said;
import static dev.drydock.cli.manifest.ManifestFiles.web;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code rollout} and {@code place} answer in a sentence, and the exit status follows from the answer. */
class AnswerSentencesTest {
    @TempDir
    private Path folder;

    private Path write(String name, String text) throws IOException {
        return new ManifestFiles(folder).write(name, text);
    }

    private Path cores(int replicas, String cpu) throws IOException {
        return write(
                replicas + "x" + cpu + ".yaml",
                web("replicas: " + replicas, "", "resources: { requests: { cpu: " + cpu + " } }"));
    }

    private static String rollout(int status, Path file, String orchestrator, Object... more) {
        List<Object> arguments = new ArrayList<>(
                List.of("rollout", file, "--update", "web", "--orchestrator", orchestrator, "--trials", "2"));
        arguments.addAll(List.of(more));
        return said(status, arguments.toArray());
    }

    @Test
    void anUpdateThatSucceeds() throws IOException {
        assertThat(rollout(0, cores(2, "1"), "kubernetes"))
                .containsPattern("^Update of web The update of web takes [0-9.]+ s, and at least 50 % of its replicas"
                        + " stay available");
    }

    @Test
    void anUpdateWithoutRoomIsStuckUnderOneOrchestratorOnly() throws IOException {
        Path limited = write("limited.yaml", "services: { web: { image: a, scale: 4, mem_limit: 8g } }");

        assertThat(rollout(1, limited, "swarm,kubernetes", "--machines", "1"))
                .startsWith("Update of web Failed: under kubernetes, the update of web is stuck in 2 of 2 trials (pod")
                .contains(" Under swarm, the update of web takes ");
        assertThat(rollout(1, cores(3, "3"), "kubernetes", "--json"))
                .containsPattern("\"asExpected\" ?: false")
                .containsPattern("\"answer\" ?: \"Failed: the update of web is stuck")
                .containsPattern("\"state\" ?: \"stuck\"");
    }

    @Test
    @Tag("simulation")
    void aNewVersionIsWatchedUntilItCrashes() throws IOException {
        Path file = cores(2, "1");

        assertThat(rollout(1, file, "kubernetes", "--with", "exits: { after: 3h }"))
                .contains("Failed: the new version of web keeps crashing in 2 of 2 trials")
                .containsPattern(" min +2 of 2| s +2 of 2");
        assertThat(rollout(1, file, "kubernetes", "--with", "exits: { after: 3h }", "--for", "10m"))
                .contains("Undecided: the new version of web is set to fail after the trial ends");
    }

    @Test
    void aSlowUpdateIsWatchedUntilItEnds() throws IOException {
        Path file = write("slow.yaml", """
                services:
                  web: { image: web, deploy: { replicas: 4, update_config: { delay: 20m } } }
                """);

        assertThat(rollout(0, file, "swarm")).containsPattern("The update of web takes 100\\.[0-9]+ min");
    }

    @Test
    void anUpdateThatIsRolledBackOrLateFails() throws IOException {
        Path file = write("back.yaml", """
                services:
                  web: { image: web, deploy: { replicas: 2, update_config: { failure_action: rollback } } }
                """);

        assertThat(rollout(1, file, "swarm", "--with", "exits: { after: 1s }"))
                .contains("Failed: the update of web was rolled back in 2 of 2 trials (", "ended with code 1)");
        assertThat(rollout(1, cores(1, "1"), "kubernetes", "--with", "start: 11m"))
                .contains("Failed: the update of web exceeds its deadline in 2 of 2 trials");
    }

    @Test
    void aChangeOfFilesThatCannotFinishFails() throws IOException {
        assertThat(said(1, "rollout", cores(4, "1"), cores(4, "3"), "--trials", "1"))
                .contains(" Failed: the update of web is stuck");
        assertThat(said(0, "rollout", cores(4, "1"), cores(4, "500m"), "--trials", "1"))
                .contains(" The update of web takes");
    }

    @Test
    void containersFitOrDoNot() throws IOException {
        assertThat(said(0, "place", cores(3, "3"))).contains(" All 3 pods fit on the 3 machines under kubernetes. ");
        assertThat(said(1, "place", cores(5, "3")))
                .contains(" Failed: under kubernetes, 2 of 5 pods (web) fit nowhere on the 3 machines; all would"
                        + " fit on 5 machines. ");
        assertThat(said(1, "place", cores(1, "5"), "--policy", "swarm,best-fit", "--json"))
                .containsPattern("\"fits\" ?: false")
                .contains("under swarm, best-fit, 1 of 1 container (web) fits nowhere");
    }

    @Test
    void theLossOfAMachineMustLeaveRoom() throws IOException {
        assertThat(said(1, "place", cores(3, "3"), "--policy", "kubernetes", "--blast", "--trials", "0"))
                .containsPattern("Failed: all 3 pods fit .* but the loss of machine m. leaves 1 replica with"
                        + " nowhere to go\\.");
        assertThat(said(0, "place", cores(3, "2"), "--policy", "kubernetes", "--blast", "--trials", "0"))
                .contains("After the loss of any one machine, every workload still has a replica");
    }

    @Test
    @Tag("simulation")
    void theEndingIsStoredAndReachesJunitAndThePage() throws IOException {
        Path scenario = write("s.yaml", """
                scenario: a test
                duration: 3s
                nodes: { group: { protocol: raft, count: 3 } }
                faults: [{ at: 2s, crash: [n1, n2] }]
                """);
        Path run = folder.resolve("run");
        Path junit = folder.resolve("junit.xml");
        String down = "he group is down at the end, with only 1 of 3 members";

        assertThat(said(0, "run", scenario, "--trials", "1", "--out", run, "--no-report", "--junit", junit))
                .contains(down);
        assertThat(said(0, "report", run)).contains(down);
        assertThat(Files.readString(junit)).contains(down);
        assertThat(Files.readString(run.resolve("report.html"))).contains(down);
    }

    @Test
    void theReportOfAFailedRunFails() throws IOException {
        Path scenario = write("s.yaml", """
                scenario: a test
                duration: 1s
                nodes: { group: { protocol: raft, count: 3 } }
                faults: [{ at: 2s, crash: n1 }]
                """);
        Path run = folder.resolve("run");
        said(1, "run", scenario, "--trials", "1", "--out", run, "--no-report");

        assertThat(said(1, "report", run)).contains("Failed.");
        assertThat(said(0, "report", run, "--quiet")).isBlank();
    }
}
