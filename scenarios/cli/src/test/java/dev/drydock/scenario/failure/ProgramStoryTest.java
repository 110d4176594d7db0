package dev.drydock.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drydock.cli.Done;
import dev.drydock.program.supervisor.Supervisor;
import dev.drydock.record.ShortStory;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: a program gets a story that runs from the folder of its run, or the reason why it gets none. */
@Tag("process")
class ProgramStoryTest {
    /** Every node counts ids for itself. */
    private static final String NODE = """
        import json, sys
        ids = 0
        for line in sys.stdin:
            message = json.loads(line)
            body = message["body"]
            reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "id": ids}
            ids += 1
            print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
        """;

    @SuppressWarnings("InlineFormatString") // It is easier to read as a whole.
    private static final String SCENARIO = """
        scenario: A
        duration: 1s
        nodes: { group: { protocol: program, count: 2 }, program: { run: [python3, ids.py], time: %s } }
        workload: { kind: unique-ids, arrivals: { constant: 20/s }, timeout: 60s, giveUp: 60s }
        measure: { trials: 1 }
        """;

    @TempDir
    Path folder;

    @Test
    void theStoryFindsTheProgramFromTheFolderOfTheRun() throws IOException {
        assumeTrue(Supervisor.whyUnavailable().isEmpty());

        assertThat(story("virtual").summary()).contains("2 nodes, 2 requests and 0 faults");

        Done again = run(folder.resolve("out/failure.yaml"), "again", "0s");
        assertThat(again.status()).as(again.err()).isEqualTo(1);
        assertThat(again.out()).contains("gave the id 1");
    }

    @Test
    void inRealTimeThereIsNone() throws IOException {
        assertThat(story("real").summary()).startsWith("No counterexample is shown because the nodes ran in real time");
    }

    @Test
    void inRealTimeNothingIsPromised() throws IOException {
        Files.writeString(folder.resolve("ids.py"), NODE);

        Done done = run(Files.writeString(folder.resolve("s.yaml"), SCENARIO.formatted("real")), "out", "1h");

        assertThat(done.out() + done.err())
                .contains("gave the id")
                .doesNotContain("Repeat trial", "See it happen", "Reducing");
    }

    @Test
    void aCallOfAServiceIsToldWithItsReplyAndBeforeItsEffect() {
        assumeTrue(Supervisor.whyUnavailable().isEmpty());

        assertThat(maelstrom("trusting -w g-counter --test-count 3"))
                .containsPattern("asks seq-kv \"read key=sum\" and gets \"[^\"]+\"; seq-kv served an older version,"
                        + " which is legal: the newest value was \\d+\\..* The final reads get");
    }

    /** Returns the result on one line. */
    private String maelstrom(String line) {
        String python = Files.isExecutable(Path.of("/usr/bin/python3")) ? "/usr/bin/python3" : "python3";
        String words = "maelstrom test --bin " + python + " ../programs/src/test/resources/services/node.py " + line
                + " --node-count 2 --time-limit 1 --rate 50 --run-once --no-report --story-time 1h --out";
        return Done.drydock(Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(folder.resolve("out")))
                        .toArray())
                .out()
                .replaceAll("\\s+", " ");
    }

    @Test
    void inRealTimeTheVerdictComesFirstAndOurDelayIsNotTheNodes() throws IOException {
        Files.writeString(folder.resolve("ids.py"), NODE);
        String alone = SCENARIO.formatted("real").replace("count: 2", "count: 1");

        Done done = run(Files.writeString(folder.resolve("s.yaml"), alone), "out", "0s");

        assertThat(done.out()).startsWith("A\nEvery id was unique").doesNotContain("The p99", "in the protocol");
    }

    private ShortStory story(String time) throws IOException {
        Files.writeString(folder.resolve("ids.py"), NODE);
        Done done = run(Files.writeString(folder.resolve("s.yaml"), SCENARIO.formatted(time)), "out", "1h");
        assertThat(done.status()).as(done.err()).isEqualTo(1);
        return ShortStory.of(RunFolder.open(folder.resolve("out")).read()).orElseThrow();
    }

    private Done run(Path file, String out, String limit) {
        return Done.drydock(
                "run", file, "--allow-programs", "--out", folder.resolve(out), "--no-report", "--story-time", limit);
    }
}
