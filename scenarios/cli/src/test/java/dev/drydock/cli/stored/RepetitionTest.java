package dev.drydock.cli.stored;

import static dev.drydock.cli.Done.drydock;
import static dev.drydock.cli.stored.Lab.flat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.PrintedJson;
import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.stored.Lab.Even;
import dev.drydock.cli.stored.Lab.Lopsided;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.RunHead;
import dev.drydock.scenario.run.DrydockVersion;
import dev.drydock.scenario.run.StoredInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code drydock run FOLDER} needs nothing but the folder, and says whether the trials came out the same. */
class RepetitionTest {
    @TempDir
    private Path folder;

    private Lab lab;

    @BeforeEach
    void openLab() {
        lab = new Lab(folder);
    }

    private Done repeat(Path run, Object... options) {
        Stream<Object> usual = Stream.of("run", run, "--out", folder.resolve("again"), "--no-report");
        return drydock(Stream.concat(usual, Stream.of(options)).toArray());
    }

    private Path moved(Path run) throws IOException {
        FileTree.remove(folder.resolve("project"));
        return Files.move(
                run, Files.createDirectories(folder.resolve("other/machine")).resolve("run"));
    }

    private static Path copyIn(Path run) {
        StoredInputs inputs = StoredInputs.of(new RunFolder(run));
        return inputs.copyOf(inputs.index().files().getFirst());
    }

    @Test
    void aMovedFolderRepeatsItsRunWithItsPlugInAndItsSweptData() throws IOException {
        lab.write("work.csv", "a,b\n1,4\n2,9\n");
        Path run = moved(lab.run(
                "run",
                Even.class,
                "--trials",
                2,
                "--set",
                "services.api.work={empirical: {file: work.csv, column: a, unit: 1ms}}",
                "--set",
                "sweep={services.api.work.empirical.column: [a, b]}"));

        Done again = repeat(run);

        assertThat(again.err())
                .startsWith("Loading code from " + run + ": the plug-in mine.")
                .doesNotContain("Reusing");
        assertThat(flat(again.out())).startsWith("The same: all 4 trials came out as recorded");
        assertThat(again.status()).isZero();
        assertThat(drydock("replay", run, "--variant", 2, "--trial", 2).out()).contains("as recorded");
    }

    @Test
    void anotherBuildOfThePlugInIsNamedAndDoesNotReplaceTheOriginal() throws IOException {
        Path run = lab.run("run", Even.class);
        String record = Files.readString(run.resolve(RunFolder.RUN));

        Done again = drydock("run", run, "--plugin", lab.plugin(Lopsided.class), "--out", run, "--no-report", "--json");

        assertThat(again.status()).isEqualTo(1);
        PrintedJson.assertMatchesSchema("run", again.out());
        assertThat(again.json().at("/repetition/sentence").asString())
                .startsWith("Not the same: 8 of 8 trials differ")
                .contains("The first is trial 1, in its events", "the plug-in mine is another build")
                .doesNotContain("as recorded");
        assertThat(again.json().path("record").asString()).isEqualTo(run + "-again");
        assertThat(run.resolve(RunFolder.RUN)).hasContent(record);
    }

    @Test
    void aMeasureThatDiffersInOneLateTrialIsFoundAlthoughTheEventsAreEqual() throws IOException {
        Path run = lab.run("run", Even.class, "--trials", 25);
        Path file = run.resolve(RunFolder.RUN);
        Files.writeString(
                file, Files.readString(file).replaceFirst("(\"samples\": ?\\[(?:[^,\\]]+,){22})[^,]+", "$1123456"));

        Done again = repeat(run, "--quiet");

        assertThat(again.status()).isEqualTo(1);
        assertThat(again.err())
                .contains("Not the same: 1 of 25 trials differs", "The first is trial 23", "the record was edited");
    }

    @Test
    void aChangedCopyIsRefusedAndOnlyRepeatingCommandsLoadCode() throws IOException {
        Path run = lab.run("run", Even.class, "--trials", 1);
        Path jar = copyIn(run);

        assertThat(flat(drydock("play", run).err()))
                .contains("does not load code from a folder automatically", "--plugin " + jar);
        Files.writeString(jar, "not the jar");

        Done again = repeat(run);
        assertThat(again.status()).isEqualTo(2);
        assertThat(flat(again.err())).contains("is damaged or was changed").doesNotContain("Loading code");
        assertThat(drydock("report", run, "--quiet").status()).isZero();
    }

    @Test
    void anotherRunReplacesTheCopiesButNoOtherFile() throws IOException {
        Path run = lab.run("run", Even.class, "--trials", 1);
        Path old = copyIn(run);
        Path own = Files.writeString(old.resolveSibling("notes.txt"), "mine");

        lab.run("run", Lopsided.class, "--trials", 1);

        assertThat(old).doesNotExist();
        assertThat(copyIn(run)).exists();
        assertThat(own).exists();
    }

    @Test
    @Tag("simulation")
    void aFolderOfAnEarlierVersionAsksForItsPlugInAndIsComparedByItsRecord() throws IOException {
        Path run = lab.run("run", Even.class, "--trials", 25);
        Lab.asOfEarlierVersion(run);

        assertThat(flat(repeat(run).err()))
                .contains("was made with the plug-in", "Give it with --plugin JAR")
                .doesNotContain(".yaml:");
        assertThat(flat(repeat(run, "--plugin", lab.plugin(Even.class)).out())).startsWith("The same: all 25 trials");

        Done other = repeat(run, "--plugin", lab.plugin(Lopsided.class));
        assertThat(flat(other.out()))
                .startsWith("Not the same: 25 of 25")
                .contains("may be another build", "an earlier build of Drydock");
        assertThat(other.status())
                .as("as before, for scripts that repeat old runs")
                .isZero();
    }

    @Test
    void anotherBuildOfTheSameVersionIsNamed() throws IOException {
        Path run = lab.run("run", Even.class, "--trials", 2);
        assertThat(RunHead.of(new RunFolder(run)).flatMap(RunHead::build)).contains(DrydockVersion.build());
        Path json = run.resolve(RunFolder.RUN);
        Files.writeString(
                json,
                Files.readString(json)
                        .replaceFirst("\"build\": \\{[^}]*}", "\"build\": {\"code\": \"0123\", \"commit\": \"abcd\"}"));

        assertThat(flat(repeat(run).out())).startsWith("The same").doesNotContain("0123 of");
        assertThat(flat(drydock("compare", run, folder.resolve("again")).out())).contains("build 0123", "commit abcd");

        Done other = repeat(run, "--plugin", lab.plugin(Lopsided.class));
        assertThat(flat(other.out())).contains("the build 0123 of commit abcd made the original, and this is");
        assertThat(other.status()).isEqualTo(1);
    }

    @Test
    void theBuildIsRuledOutOnlyIfTheRunNamesIt() {
        assertThat(new Causes(List.of(), false, true).sentence()).doesNotContain("another build");
        assertThat(new Causes(List.of(), false, false).sentence()).contains("another build");
    }

    @Test
    void withoutATableADifferenceInTheEventsOfALateTrialStillShows() throws IOException {
        Path run = lab.run("run", Even.class, "--trials", 25);
        Lab.asOfEarlierVersion(run);
        RunRecord record = new RunFolder(run).read();
        VariantRecord was = record.variants().getFirst();
        VariantRecord other = new VariantRecord(
                was.settings(),
                "0".repeat(16),
                was.trialsDone(),
                was.summary(),
                was.verdicts(),
                was.expectations(),
                was.trials(),
                was.latencies());
        new RunFolder(run).write(record.withVariants(List.of(other)));

        assertThat(flat(repeat(run, "--plugin", lab.plugin(Even.class)).out()))
                .startsWith("Not the same: at least 1 of 25 trials differs")
                .contains("The record does not show which", "All measures and verdicts are as recorded");
    }

    @Test
    void trialsThatWereNotRepeatedAreNotTheSame() throws IOException {
        GivenRun original = GivenRun.at(lab.run("run", Even.class));
        GivenRun fewer = GivenRun.at(lab.run("fewer", Even.class, "--trials", 3));

        Repetition some = Repetition.of(original, fewer.record(), fewer.folder());
        Repetition none = Repetition.of(original, fewer.record().withVariants(List.of()), fewer.folder());

        assertThat(some.sentence()).startsWith("Not checked").contains("only 3 of its 8 trials");
        assertThat(none.sentence()).startsWith("Not checked").contains("none of its 8 trials");
        assertThat(List.of(some, none)).allMatch(Repetition::fails);
    }

    @Test
    void aChangedScenarioIsNoRepetition() throws IOException {
        assertThat(repeat(lab.run("run", Even.class, "--trials", 1), "--seed", 7, "--json")
                        .json()
                        .has("repetition"))
                .isFalse();
    }
}
