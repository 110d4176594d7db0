package dev.drydock.cli.play;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.terminal.Exit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A program's standard error reaches the run folder, the trace and the player. */
@Tag("process")
class ProgramLogsTest {
    private static final String NODE = """
            import json, sys
            for line in sys.stdin:
                m = json.loads(line)
                b = m["body"]
                if b["type"] == "init":
                    print("I am", b["node_id"], "\\x1b[2J", file=sys.stderr, flush=True)
                    answer = {}
                elif sys.argv[1] == "exit":
                    sys.exit("giving up")
                else:
                    print("echoing", file=sys.stderr, flush=True)
                    answer = {"echo": b["echo"]}
                answer.update(type=b["type"] + "_ok", in_reply_to=b["msg_id"])
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": answer}), flush=True)
            """;

    @TempDir
    private Path folder;

    private Path out;

    @BeforeEach
    void writeNode() throws IOException {
        Files.writeString(folder.resolve("node.py"), NODE);
        out = folder.resolve("out");
    }

    private Path scenario(String mode) throws IOException {
        return Files.writeString(folder.resolve("echo.yaml"), """
                scenario: Echo
                duration: 1s
                measure: { trials: 1 }
                nodes:
                  group: { protocol: program, count: 1 }
                  program: { run: [python3, node.py, MODE], files: [node.py] }
                workload: { kind: echo, timeout: 30s, giveUp: 30s, arrivals: { constant: 3/s } }
                """.replace("MODE", mode));
    }

    private Done run(String mode, String... more) throws IOException {
        Stream<Object> words = Stream.of("run", scenario(mode), "--allow-programs", "--no-report", "--out", out);
        return Done.drydock(Stream.concat(words, Stream.of(more)).toArray());
    }

    @Test
    void aRunKeepsTheLogsAlsoOfAStoredTrial() throws IOException {
        Path log = out.resolve("node-logs/trial-1/n0.log");
        Done first = run("echo", "--log-stderr");
        List<String> lines = Files.readAllLines(log);

        assertThat(lines.get(0)).isEqualTo("# Log of n0 in trial 1, with simulated time");
        assertThat(lines.get(1)).matches(" +[0-9.]+ s  I am n0 \\\\u001b\\[2J");
        assertThat(lines.get(2)).endsWith(" s  echoing");
        assertThat(first.err()).contains("n0  I am n0", "Node logs:").doesNotContain("\u001b");

        Path own = Files.writeString(out.resolve("node-logs/trial-1/n7.log"), "mine");
        assertThat(run("echo").err()).doesNotContain("I am n0");
        assertThat(log).content().contains("echoing");
        assertThat(log.resolveSibling("n1.log")).content().contains("a copy of n0.log", "echoing");
        assertThat(own).hasContent("mine");

        Done replayed = Done.drydock("replay", out, "--allow-programs", "--log-stderr", "--node", "n1");
        assertThat(replayed.out()).containsPattern("n0 +stderr +I am n0").doesNotContain("\u001b", "WAKE");
    }

    @Test
    void aProgramThatExitsLeavesItsLogAndCanBePlayed() throws IOException {
        assertThat(run("exit").status()).isEqualTo(Exit.FAILED);
        assertThat(out.resolve("node-logs/stopped/n0.log")).content().endsWith("giving up\n");

        byte[] typed = "next broken\nshow n0\nshow n1\n".getBytes(StandardCharsets.UTF_8);
        Done played = Done.of(
                new CommandLine(new PlayCommand(new ByteArrayInputStream(typed))),
                scenario("exit"),
                "--allow-programs");
        assertThat(played.out())
                .contains("The trial ends early", "    | I am n0 \\u001b[2J\n", " s | giving up\n", "node_id: n0")
                .doesNotContain("\u001b", "term", "WAKE", "there is no");

        run("echo");
        assertThat(out.resolve("node-logs/stopped")).doesNotExist();
    }
}
