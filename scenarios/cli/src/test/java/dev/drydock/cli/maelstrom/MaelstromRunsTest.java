package dev.drydock.cli.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drydock.cli.Done;
import dev.drydock.program.supervisor.Supervisor;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a Python node that uses the services, in a terminal of 80 by 24. */
@Tag("process")
@Isolated("the terminal is described by system properties")
final class MaelstromRunsTest {
    private static final String NODE = "../programs/src/test/resources/services/node.py";

    /** The one on the PATH may be a version manager's script, which takes long to start. */
    private static final String PYTHON =
            Files.isExecutable(Path.of("/usr/bin/python3")) ? "/usr/bin/python3" : "python3";

    @TempDir
    private Path folder;

    @BeforeAll
    static void needsVirtualTime() {
        assumeTrue(Supervisor.whyUnavailable().isEmpty());
    }

    private Done test(String line) {
        return test(NODE, line);
    }

    private Done test(String node, String line) {
        List<Object> words = new ArrayList<>(List.of("maelstrom", "test", "--bin", PYTHON, node));
        words.addAll(List.of(line.split(" ", -1)));
        words.addAll(List.of("--node-count", 2, "--time-limit", 1, "--jobs", 1, "--story-time", "0s", "--no-report"));
        words.addAll(List.of("--out", folder.resolve("run")));
        Done done = Done.inTerminal(80, 24, words.toArray());
        return new Done(done.status(), done.out().replaceAll(".*\r\u001b\\[K", ""), "");
    }

    @Test
    void aBroadcastGetsTheNumbersOfHandoutsAndCommandsThatWork() {
        Done done = test("flood -w broadcast --rate 100 --latency 100");

        assertThat(done.status()).as(done.out()).isZero();
        assertThat(done.out())
                .startsWith("Passed: broadcast on 2 nodes, seed 1.\n")
                .containsPattern("msgs-per-op +0\\.\\d\\d between servers")
                .containsPattern("stable-latencies +median [5-9]\\d ms")
                .contains("ran twice with the same")
                .doesNotContain("ok-fraction", "as n0");
        assertThat(done.out().lines())
                .hasSizeLessThan(24)
                .allMatch(line -> line.replace(folder.toString(), "@").length() <= 80);
        String repeat = done.out().replaceAll("(?s).*Repeat:\\s+drydock (.*)\nPlay:.*", "$1");
        List<Object> words = new ArrayList<>(List.of(repeat.split("[\\s\\\\]+", -1)));
        words.addAll(List.of("--trial", 1, "--out", folder.resolve("run")));
        assertThat(Done.drydock(words.toArray()).out()).contains("as recorded");
    }

    @ParameterizedTest
    @CsvSource({
        "-w kafka, 0, in order and without gaps",
        "local -w kafka, 1, Two messages at one offset",
        "-w txn-list-append, 0, Strict-serializable holds",
        "local -w txn-rw-register, 1, Not strict-serializable"
    })
    void logsAndTransactionsAreJudged(String line, int status, String how) {
        Done done = test(NODE.replace("node.py", "store.py"), line + " --rate 100 --run-once");

        assertThat(done.status()).as(done.out()).isEqualTo(status);
        assertThat(done.out().replaceAll("\\s+", " ")).contains(how);
        assertThat(done.out().contains("--at 0.")).as(done.out()).isEqualTo(status == 1);
    }

    @ParameterizedTest
    @CsvSource({"kafka, send", "txn-list-append, transaction"})
    void severalTrialsStillSayHowFewRequestsOverlapped(String workload, String unit) {
        Done done =
                test(NODE.replace("node.py", "store.py"), "-w " + workload + " --rate 10 --run-once --test-count 2");
        String caveat = "In trial 1 (and similarly in 1 other trial), no " + unit + " overlapped another on a key.";

        assertThat(done.status()).as(done.out()).isZero();
        assertThat(done.out().replaceAll("\\s+", " ")).contains(caveat);
        assertThat(Done.drydock("report", folder.resolve("run")).out().replaceAll("\\s+", " "))
                .contains(". " + caveat + " To provoke more races")
                .doesNotContain("spent in the network and in the group");
    }

    @ParameterizedTest
    @CsvSource({"--log-net-recv, deliver +<- lin-tso", "--log-net-send, send +-> lin-tso"})
    void theLogOfMessagesHasTheirJsonAndTheirSenders(String option, String ofService) {
        Done done = test("stamps -w unique-ids --rate 5 --run-once " + option);

        assertThat(done.out())
                .containsPattern("n1 +deliver +<- c0 +\\{\"type\":\"init\"")
                .containsPattern("deliver +<- c\\d +\\{\"type\":\"generate\"")
                .containsPattern("send +-> c\\d +\\{.*\"generate_ok\"")
                .containsPattern(ofService)
                .doesNotContain("ClientRequest[", "Answered[", "<- service");
        if (option.endsWith("send")) {
            assertThat(Done.drydock("replay", folder.resolve("run"), "--allow-programs", "--until", "1s")
                            .out())
                    .containsPattern("request +-> n\\d +generate")
                    .doesNotContain("ClientRequest[", "Answered[");
        }
    }

    @ParameterizedTest
    @CsvSource({"kafka, logged is broken: two messages", "txn-rw-register, consistent is broken"})
    void thePrintedMomentShowsTheWrongAnswerWithItsVerdict(String workload, String verdict) {
        Done done = test(NODE.replace("node.py", "store.py"), "local -w " + workload + " --rate 100 --run-once");
        String play = done.out().replaceAll("(?s).*Play:\\s+drydock (.*)\nRecord:.*", "$1");

        InputStream keyboard = System.in;
        System.setIn(InputStream.nullInputStream());
        try {
            assertThat(Done.drydock((Object[]) play.split("[\\s\\\\]+", -1))
                            .out()
                            .replaceAll("\\s+", " "))
                    .contains("answers the client", verdict);
        } finally {
            System.setIn(keyboard);
        }
    }

    @Test
    void aBroadcastWithoutRetriesFailsAfterAPartition() {
        Done done = test("flood -w broadcast --rate 50 --nemesis partition");

        assertThat(done.status()).as(done.out()).isEqualTo(1);
        assertThat(done.out())
                .contains("Failed: broadcast on 2 nodes", "is missing in the final read", "n0")
                .doesNotContain("stable-latencies", "n2");
        assertThat(done.err() + done.out()).containsOnlyOnce("Failed:");
    }

    @Test
    void aCounterThatTrustsSeqKvFailsWhereACarefulOnePasses() {
        Done trusting = test("trusting -w g-counter --rate 50 --test-count 3");
        Done careful = test("careful -w g-counter --rate 50 --nemesis partition --availability total");

        assertThat(trusting.status()).as(trusting.out()).isEqualTo(1);
        assertThat(trusting.out()).contains("final read");
        assertThat(careful.status()).as(careful.out()).isZero();
        assertThat(careful.out()).containsPattern("ok-fraction +1.000");
    }

    @Test
    void aServiceRepliesToTheClientWhoseRequestWasForwarded() {
        assertThat(test("forward lin-kv --rate 50 --latency 10").status()).isZero();
        assertThat(test("forward lww-kv --rate 50 --latency 10").status()).isEqualTo(1);
    }

    @Test
    void aCrashKeepsTheLogOfMessages() {
        // It lacks the argument that says where to forward.
        Done done = test("forward --rate 20 --log-net-send");

        assertThat(done.status()).isEqualTo(1);
        assertThat(done.out())
                .containsSubsequence("Messages of trial 1:", "init_ok", "Failed:", "IndexError")
                .doesNotContain("differed");
    }

    @Test
    void servicesAreAsFarAwayAsNodes() {
        Done done = test("stamps -w unique-ids --rate 20 --latency 3000 --availability 0.5 --log-net-send");

        assertThat(done.status()).as(done.out()).isEqualTo(1);
        assertThat(done.out())
                .contains("Fewer requests succeeded than --availability demands")
                .containsPattern("(?m)^ *3\\.\\d+ s +lin-tso +send +-> n\\d .*ts_ok");
    }

    @Test
    void faultsDoNotExcuseANodeThatRefusesEverything() {
        Done done = test("forward lin-tso --rate 20 --nemesis partition");

        assertThat(done.status()).as(done.out()).isEqualTo(1);
        assertThat(done.out()).contains("No request succeeded");
    }

    @Test
    void aTestWithoutRequestsIsUndecided() {
        Done done = test("flood --rate 0");

        assertThat(done.status()).as(done.out()).isEqualTo(2);
        assertThat(done.out()).contains("Undecided: lin-kv on 2 nodes");
    }
}
