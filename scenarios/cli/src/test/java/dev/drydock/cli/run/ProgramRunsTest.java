package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drydock.cli.Done;
import dev.drydock.program.Programs;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: no program starts without consent, and none gets an old result. Method: the first example of docs/programs.md. */
class ProgramRunsTest {
    private static final String CONSENT = "--allow-programs";

    /** Starts much sooner than Python. */
    private static final String EMPTY_STORE = """
        answer='"type":"init_ok"'
        while read -r line; do
          from=${line#*'"src":'} id=${line#*'"msg_id":'}
          echo '{"src":"n0","dest":'"${from%%,*}"',"body":{'"$answer"',"in_reply_to":'"$id"
          answer='"type":"error","code":20'
        done
        """;

    @TempDir
    Path folder;

    private Path scenario;
    private Path out;

    @BeforeEach
    void saveTheExample() throws IOException {
        String page = Files.readString(Path.of("../../docs/programs.md"));
        Files.writeString(folder.resolve("store.py"), block(page, "python"));
        scenario = Files.writeString(folder.resolve("store.yaml"), block(page, "yaml"));
        out = folder.resolve("out");
    }

    private static String block(String page, String language) {
        int start = page.indexOf('\n', page.indexOf("```" + language)) + 1;
        return page.substring(start, page.indexOf("```", start));
    }

    private Done run(Object source, String... more) {
        return Done.drydock(Stream.concat(
                        Stream.of("run", source, CONSENT, "--out", out, "--no-report", "--jobs", "1"), Stream.of(more))
                .toArray());
    }

    @Test
    @Tag("process")
    void everyCommandRefusesAndShowsTheProgram() throws IOException {
        Files.writeString(scenario, Files.readString(scenario).replace("[python3, store.py]", "[touch, \"a\\e[2Kb\"]"));

        for (List<String> command :
                List.of(List.of("run"), List.of("run", "--trial", "1"), List.of("replay"), List.of("play"))) {
            Done done = Done.drydock(
                    Stream.concat(command.stream(), Stream.of(scenario)).toArray());
            assertThat(done.status()).as("%s", command).isEqualTo(2);
            assertThat(done.err()).as("%s", command).contains("touch 'a\\u001b[2Kb'", CONSENT);
        }
        assertThat(Done.drydock("validate", scenario).status()).isZero();
        assertThat(Done.drydock("validate", scenario, CONSENT).status()).isZero();
        assertThat(run(scenario, "--engine", "spark").err()).contains("not on Spark");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("store.py", "store.yaml");
    }

    @Test
    @Tag("process")
    void aProgramThatCannotStartGetsAdvice() {
        assertThat(run(scenario, "--set", "nodes.program.run=store.py").err()).contains("write ./store.py");
        assertThat(run(scenario, "--set", "nodes.program.run=./store.py").err()).contains("chmod +x");
        assertThat(run(scenario, "--set", "nodes.program.run=python3 store.py").err())
                .contains("run: [python3, store.py]");
        assertThat(run(scenario, "--set", "nodes.program.run=[]").err()).contains("needs the command");
        assertThat(run(scenario, "--set", "nodes.program.run=sh", "--set", "nodes.program.files=lib")
                        .err())
                .contains("there is no lib");
        assertThat(run(scenario, "--set", "nodes.program.run=sh", "--shard", "1/2")
                        .err())
                .contains("--shard needs stored trials");
    }

    @Test
    @Tag("process")
    void theExamplePassesInRealTimeAndItsFolderFindsTheProgram() {
        String[] real = {"--set", "nodes.program.time=real", "--set", "duration=500ms", "--set", "workload.timeout=10s"
        };
        assertThat(run(scenario, real).status()).isZero();
        assertThat(out.resolve(RunFolder.STORED_TRIALS)).doesNotExist();
        assertThat(Done.drydock("run", out).err()).contains("python3 store.py", CONSENT);

        Done again = run(out);

        assertThat(again.status()).as(again.err()).isZero();
        assertThat(again.out()).contains("linearizable");
        assertThat(again.err()).contains("A run in real time cannot be repeated");
    }

    @Test
    @Tag("process")
    void aCrashIsAFailedCheck() {
        Done done = run(scenario, "--set", "nodes.program.run=[sh, -c, 'echo no luck >&2; exit 7']");

        assertThat(done.status()).isEqualTo(1);
        assertThat(done.err().replaceAll("\\s+", " "))
                .containsSubsequence("Failed: trial 1 stopped at", "Node logs:", "Repeat:")
                .contains(CONSENT, "n0 exited with status 7 before it answered init", "standard error: no luck");
    }

    @Test
    @Tag("process")
    void trialsAreReusedUntilAListedFileChanges() throws IOException {
        assumeTrue(new Programs().whyOnlyRealTime().isEmpty());
        Path listed =
                Files.writeString(Files.createDirectory(folder.resolve("lib")).resolve("a.py"), "1");
        Path script = Files.writeString(folder.resolve("empty.sh"), EMPTY_STORE);
        Files.writeString(scenario, """
            scenario: Reads of an empty store
            duration: 100ms
            nodes: { group: { protocol: program, count: 1 }, program: { run: [sh, empty.sh], files: lib } }
            workload: { operations: { read: 100% } }
            measure: { trials: 1 }
            """);
        run(scenario);
        assertThat(run(scenario).err()).contains("Reusing");

        assertThat(run(out).out()).contains("The same: the one trial");

        Files.writeString(listed, "2");
        assertThat(run(scenario).err()).doesNotContain("Reusing");

        Files.writeString(script, "exit 4");
        assertThat(run(scenario).err()).contains("status 4").doesNotContain("Reusing");

        Files.writeString(script, EMPTY_STORE);
        byte[] stored = Files.readAllBytes(out.resolve(RunFolder.STORED_TRIALS));
        assertThat(run(scenario, "--set", "nodes.program.files=[]").status()).isZero();
        assertThat(out.resolve(RunFolder.STORED_TRIALS)).hasBinaryContent(stored);
    }
}
