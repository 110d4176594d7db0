package dev.drydock.cli.run;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.PrintedJson;
import dev.drydock.record.Reuse;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.RunHead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Stored trials after a change to a plug-in, or to something that it reads. */
class StaleTrialsTest {
    @TempDir
    private Path folder;

    private TunedStudy study;
    private List<Path> plugin;

    @BeforeEach
    void writeStudy() throws IOException {
        study = new TunedStudy(folder);
        plugin = List.of(study.jar(0));
    }

    private Done run(String out, Object... options) {
        return study.run(out, plugin, options);
    }

    private Done merge() {
        return run("a", "--merge", folder.resolve("a"));
    }

    private void assertFresh(String out, Object... options) throws IOException {
        String fresh = Files.createTempDirectory(folder, "fresh").getFileName().toString();
        run(fresh, options);
        RunFiles.assertSameRun(folder.resolve(out), folder.resolve(fresh));
    }

    private Reuse reuse(String out) {
        return RunHead.of(new RunFolder(folder.resolve(out)))
                .flatMap(RunHead::reused)
                .orElseThrow();
    }

    private List<String> changes(String a, String b) {
        return drydock("compare", folder.resolve(a), folder.resolve(b), "--json")
                .json()
                .path("changes")
                .findValuesAsString("what");
    }

    /** The other tests rely on this to show that a change was not found by the check of the first trial. */
    @Test
    void aSubtleChangeLeavesTheFirstTrialAlone() throws IOException {
        run("a");
        study.hide(TunedStudy.SUBTLE, 3);
        run("b");

        List<String> before = Files.readAllLines(folder.resolve("a/trials.csv"));
        List<String> after = Files.readAllLines(folder.resolve("b/trials.csv"));
        assertThat(after.subList(0, 6)).isEqualTo(before.subList(0, 6));
        assertThat(after).isNotEqualTo(before);
    }

    @Test
    @Tag("simulation")
    void aResourceAnAttributeAndTheOrderOfJarsAreChanges() throws IOException {
        Path other = study.jar(3);
        Path titled = study.jar("titled.jar", 0, "Implementation-Title: Tuned");
        run("a");

        for (List<Path> jars :
                List.of(List.of(titled), List.of(other), List.of(other, study.jar(0)), List.of(study.jar(0), other))) {
            assertThat(study.run("a", jars).err()).as("%s", jars).doesNotContain("Reusing", "stored", "out of date");
        }
        study.run("b", List.of(other, study.jar(0)));
        assertThat(changes("a", "b")).containsExactly("order of plug-ins");
    }

    @Test
    void aPlugInThatWasOnlyPackedAgainIsTheSameEverywhere() throws IOException {
        List<Path> packed = List.of(study.jar("packed.jar", 0, "Created-By: another tool"));
        run("a");
        run("b");

        assertThat(study.run("b", packed).err()).contains("Reusing all 8 trials");
        assertThat(changes("a", "b")).isEmpty();
        assertThat(RunHead.of(new RunFolder(folder.resolve("b"))).map(RunHead::fingerprint))
                .isEqualTo(RunHead.of(new RunFolder(folder.resolve("a"))).map(RunHead::fingerprint));
    }

    @Test
    void aHiddenChangeToOneVariantIsFoundAndSimulated() throws IOException {
        run("a");
        study.hide(TunedStudy.PLAIN, 3);

        assertThat(run("a").err())
                .contains("out of date", "trial 1 of variant 2 now gives a different result")
                .doesNotContain("Reusing");
        assertFresh("a");
        assertThat(run("a").err()).contains("Reusing all 8 trials").doesNotContain("out of date");
    }

    @Test
    void aMergeNamesTheShardThatWasMadeBeforeAHiddenChange() throws IOException {
        run("a", "--shard", "2/2");
        study.hide(TunedStudy.PLAIN, 3);
        run("a", "--shard", "1/2");

        Done refused = merge();

        assertThat(refused.status()).isEqualTo(2);
        assertThat(refused.err()).contains("shard 2 of 2 is out of date", "--restart --shard 2/2");
        assertThat(folder.resolve("a/run.json")).doesNotExist();
        run("a", "--restart", "--shard", "2/2");
        assertThat(merge().status()).isZero();
        assertFresh("a");
    }

    @Test
    @Tag("simulation")
    void aRestartLastsAlthoughNoCheckSeesTheChange() throws IOException {
        run("a", "--shard", "1/1", "--trials", 8);
        run("a", "--trials", 8, "--merge", folder.resolve("a"));
        study.hide(TunedStudy.SUBTLE, 3);

        assertThat(run("a", "--restart", "--trials", 1).err()).contains("--restart deleted the earlier trials");

        assertThat(run("a", "--trials", 8).err()).contains("Reusing 2 of 16 trials");
        assertFresh("a", "--trials", 8);
    }

    @Test
    void aRestartLeavesTheShardsOfAnotherRun() {
        run("a", "--shard", "1/1");

        assertThat(run("a", "--restart", "--seed", 2).err()).doesNotContain("deleted");

        assertThat(merge().status()).isZero();
    }

    @Test
    @Tag("process")
    @EnabledOnOs(OS.LINUX)
    void aRestartDeletesOnlyThoseTrialsOfOlderFoldersThatItContradicts() throws Exception {
        OwnProcess.run(folder, OwnProcess.UNLIMITED, study.command(plugin, "--trials", 8));
        OwnProcess.run(folder, OwnProcess.UNLIMITED, study.command(plugin, "--restart"));
        Path older = folder.resolve("runs/x-1-trials=8");
        assertThat(older.resolve(RunFolder.STORED_TRIALS)).exists();
        study.hide(TunedStudy.SUBTLE, 3);

        Done restarted = OwnProcess.run(folder, OwnProcess.UNLIMITED, study.command(plugin, "--restart"));
        OwnProcess.run(folder, OwnProcess.UNLIMITED, study.command(plugin, "--trials", 8));

        assertThat(restarted.err()).contains("--restart deleted runs/x-1-trials=8/trials.bin");
        run("fresh", "--trials", 8);
        assertThat(older.resolve(RunFolder.TRIALS)).hasSameBinaryContentAs(folder.resolve("fresh/trials.csv"));
        assertThat(reuse("runs/x-1-trials=8").from()).containsExactly(new Reuse.Source("runs/x-1", 8));
    }

    @Test
    @Tag("simulation")
    void aSearchChecksItsPointsAndCountsWhatItReuses() throws IOException {
        Object[] search = {
            "--set", "services.api.balancer.policy=tuned", "--set", "measure.maxTrials=5",
            "--find", "sojourn.mean < 1s", "--over", "services.api.servers.count=8..9"
        };
        run("a", search);
        assertThat(RunHead.of(new RunFolder(folder.resolve("a"))).flatMap(RunHead::reused))
                .isEmpty();
        run("a", search);
        assertThat(reuse("a").trials())
                .isEqualTo(Files.readAllLines(folder.resolve("a/trials.csv")).size() - 1);
        study.hide(TunedStudy.PLAIN, 3);

        assertThat(run("a", search).err()).containsOnlyOnce("out of date");
        assertFresh("a", search);
    }

    @Test
    @Tag("simulation")
    void theRecordAndTheJsonSayHowManyTrialsWereReusedAndFromWhere() {
        assertThat(run("a", "--json").json().has("reused")).isFalse();

        Done again = drydock(
                "run", folder.resolve("a"), "--trials", 5, "--out", folder.resolve("b"), "--no-report", "--json");

        assertThat(reuse("b"))
                .isEqualTo(new Reuse(
                        8, 2, List.of(new Reuse.Source(folder.resolve("a").toString(), 8))));
        PrintedJson.assertMatchesSchema("run", again.out());
        assertThat(again.json().at("/reused/trials").intValue()).isEqualTo(8);
        assertThat(again.json().at("/reused/from/0/folder").asString())
                .isEqualTo(folder.resolve("a").toString());
        assertThat(drydock("report", folder.resolve("b"), "--json").json().path("reused"))
                .isEqualTo(again.json().path("reused"));
    }
}
