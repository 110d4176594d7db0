package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.CommandLineText;
import dev.drydock.record.files.FileTree;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Maven builds a working tree as it would build its commit, and the user's files in target survive. */
@Tag("process")
class CleanBuildTest {
    private static final String COUNTS = "{\"jdk\": 25, \"counts\": {}}";
    private static final String LIST = "maven-status/maven-compiler-plugin/compile/default-compile/createdFiles.lst";
    private static final String PACK = "mkdir -p target; cp bench.jar target/benchmarks.jar\n";

    private Repository repository;

    @BeforeEach
    void create(@TempDir Path place) throws IOException {
        repository = Repository.in(place);
        write(".gitignore", "target/");
        write("pom.xml", "<module>lib</module>");
        write("lib/pom.xml", "");
        Repository.jar(file("bench.jar"), "one");
    }

    private Path file(String name) {
        return repository.folder().resolve(name);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(file(name).getParent());
        return Files.writeString(file(name), text);
    }

    private Builds maven(String script) throws IOException {
        assertThat(write("mvnw", "#!/bin/sh\n" + script).toFile().setExecutable(true))
                .isTrue();
        BuildOptions options = new BuildOptions(
                repository.folder(),
                Optional.empty(),
                Optional.empty(),
                false,
                List.of(),
                List.of(Path.of("target/saved/new.jsonl"), Path.of("target/old.jar")),
                repository.notes()::add);
        return new Builds(options, repository.machine());
    }

    private List<String> filesIn(String folder) throws IOException {
        return FileTree.find(file(folder), Integer.MAX_VALUE, (_, kind) -> !kind.isDirectory()).stream()
                .map(each -> file(folder).relativize(each).toString())
                .toList();
    }

    /** Runs the Maven and the plugins that build Drydock, offline. */
    @Test
    void theWorkingTreeGivesTheFilesOfItsCommit() throws IOException {
        Files.delete(file("bench.jar"));
        Path drydock = Path.of("../..").toRealPath();
        String plugins = Pattern.compile("<artifactId>maven-\\w+-plugin</artifactId>\\s*<version>[^<]+</version>")
                .matcher(Files.readString(drydock.resolve("pom.xml")))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("</plugin><plugin>", "<plugin>", "</plugin>"));
        write("pom.xml", """
                <project><modelVersion>4.0.0</modelVersion>
                <groupId>org.example</groupId><artifactId>app</artifactId><version>1</version>
                <build><pluginManagement><plugins>%s</plugins></pluginManagement></build></project>
                """.formatted(plugins));
        write("src/main/resources/" + Build.BENCHMARK_LIST, "");
        write("src/main/resources/" + ClassPath.JMH, "");
        write("src/main/resources/deleted.txt", "");
        write("src/main/java/Work.java", "class Work { int steps = 1; }");
        Builds builds = maven("exec %s -o %s \"$@\""
                .formatted(
                        CommandLineText.quoted(drydock.resolve("mvnw").toString()),
                        CommandLineText.quoted("-Dmaven.repo.local=" + System.getProperty("localRepository"))));
        BuildFiles first = new BuildFiles(builds.current());

        Files.delete(file("src/main/resources/deleted.txt"));
        Files.setLastModifiedTime(
                write("src/main/java/Work.java", "class Work { int steps = 2; }"), FileTime.fromMillis(0));
        BuildFiles second = new BuildFiles(builds.current());
        repository.commitAll("two");
        BuildFiles commit = new BuildFiles(builds.baseline("HEAD").build().orElseThrow());

        assertThat(second.checksum()).isEqualTo(commit.checksum()).isNotEqualTo(first.checksum());
        assertThat(repository.notes()).noneMatch(note -> note.startsWith("warning"));
    }

    /** A killed Drydock leaves the files aside. */
    @ParameterizedTest
    @ValueSource(strings = {"", CleanBuild.ASIDE + "/"})
    void theBuildSeesOnlyWhatOthersMayUseAndLeavesWhatMavenWould(String place) throws IOException {
        List<String> staying = List.of("old.jar", "run.log", "reports/counts.json");
        List<String> returning = List.of(
                "stamp", "reports/notes.txt", "saved/a.txt", "lib.jar", "classes/Unpacked.class", "classes/a.log");
        for (String name : staying) {
            write("target/" + name, name.endsWith(".json") ? COUNTS : name);
        }
        for (String name : returning) {
            write("target/" + place + name, name);
        }
        write("target/" + place + "classes/A.class", "old");
        write("target/" + place + "classes/gone/B.class", "old");
        write("target/" + place + LIST, "A.class\ngone/B.class\n");
        write("lib/target/classes/C.class", "old");
        write("other/pom.xml", "");
        write("other/target/input.txt", "");

        maven("find target/* lib/target/* -type f >seen; test -d target/saved -a -f other/target/input.txt || exit 1\n"
                        + "mkdir target/classes; printf new >target/classes/A.class\n"
                        + "mkdir -p $(dirname target/" + LIST + "); echo A.class >target/" + LIST + "\n" + PACK)
                .current();

        assertThat(Files.readAllLines(file("seen")))
                .map(line -> line.substring("target/".length()))
                .containsExactlyInAnyOrderElementsOf(staying);
        assertThat(filesIn("target"))
                .containsAll(staying)
                .containsAll(returning)
                .contains("classes/A.class", "benchmarks.jar", LIST)
                .hasSize(staying.size() + returning.size() + 3);
        assertThat(file("target/classes/A.class")).hasContent("new");
        assertThat(returning)
                .allSatisfy(name -> assertThat(file("target/" + name)).hasContent(name));
        assertThat(filesIn("lib/target")).containsExactly("classes/C.class");
        assertThat(repository.notes()).noneMatch(note -> note.startsWith("warning"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/lib", "${basedir}/a/lib", "${any}/pom.xml", "a\\lib"})
    void aModuleIsBuiltFromScratchHoweverItIsNamed(String name) throws IOException {
        write("pom.xml", "<module>" + name + "</module>");
        write("a/lib/pom.xml", "");
        write("a/lib/target/checkout/pom.xml", "");
        write("a/lib/target/checkout/target/old.txt", "");

        assertThatThrownBy(maven("ls a/lib/target >>seen; exit 1")::current).hasMessageContaining("failed");

        assertThat(file("seen")).as("only the repeat sees it").hasContent("checkout");
        assertThat(file("a/lib/target/checkout/target/old.txt")).exists();
    }

    @Test
    void aBuildThatNeedsAnEarlierStepGetsItsFilesWithAWarning() throws IOException {
        write("target/input.txt", "");

        maven("test -f target/input.txt || { echo no input; exit 1; }\n" + PACK).current();

        assertThat(repository.notes())
                .filteredOn(note -> note.startsWith("warning"))
                .singleElement()
                .asString()
                .contains("cannot be built from scratch", "no input");
    }

    /** The build writes files in the place of old ones, of an old folder, and of nothing. */
    @Test
    void aFailedBuildLeavesTargetAsItWas() throws IOException {
        List<String> names = List.of("classes/A.class", "download.bin", "notes/a.txt", "old.jar", "saved/a.txt", LIST);
        for (String name : names) {
            write("target/" + name, "A.class");
        }
        Builds builds = maven("cd target; [ -f download.bin ] || { mkdir -p classes $(dirname " + LIST
                + "); touch download.bin notes marker saved/marker classes/B.class " + LIST
                + "; }; echo broken; exit 1");

        assertThatThrownBy(builds::current).hasMessageContaining("broken");

        assertThat(filesIn("target"))
                .containsExactlyInAnyOrderElementsOf(names)
                .allSatisfy(name -> assertThat(file("target/" + name)).hasContent("A.class"));
    }
}
