package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.regression.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drydock's own checkout, with a stand-in for Maven. */
class DrydockItselfTest {
    @TempDir
    Path place;

    private Repository repository;
    private Path home;

    @BeforeEach
    void create() throws IOException {
        repository = Repository.in(place);
        home = repository.folder();
        for (String file :
                List.of("drydock", "pom.xml", "benchmarks/src/main/java/Some.java", "raft/src/main/java/Raft.java")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.writeString(home.resolve(file), "");
        }
        Files.writeString(home.resolve("benchmarks/pom.xml"), "<groupId>dev.drydock</groupId>");
        Files.writeString(home.resolve("raft/pom.xml"), "");
        Files.writeString(home.resolve("mvnw"), """
                #!/bin/sh
                echo "$JAVA_HOME" >>'%s'
                [ -d scenarios/target/app.lock ] || [ -f .git ] || exit 5
                mkdir -p benchmarks/target && cp bench.jar benchmarks/target/benchmarks.jar
                """.formatted(home.resolveSibling("log")));
        assertThat(home.resolve("mvnw").toFile().setExecutable(true)).isTrue();
        repository.commit("one");
        age(home);
    }

    /** Makes everything older than what is built from now on, however coarse the clock of the file system is. */
    private static void age(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (Path each : files.toList()) {
                Files.setLastModifiedTime(each, FileTime.fromMillis(1_000_000_000_000L));
            }
        }
    }

    private Builds builds(Path here) {
        BuildHost machine = new BuildHost(
                place.resolve("kept"), Optional.of(home), List.of(), "/the/jdk", Optional.of("/the/user's/jdk"));
        return new Builds(repository.options(here, null, null), machine);
    }

    @Test
    void itIsBuiltWhenASourceIsNewer() throws Exception {
        Repository.jar(home.resolve("bench.jar"), "changed");
        Build build = builds(home).current();

        assertThat(build.name()).endsWith("+changes");
        assertThat(builds(home.resolve("raft/src")).current()).isEqualTo(build);
        assertThat(repository.built()).isEqualTo(1);
        assertThat(home.resolveSibling("log")).hasContent("/the/jdk");
        assertThat(home.resolve("scenarios/target/app.lock")).doesNotExist();

        Files.delete(home.resolve("raft/src/main/java/Raft.java"));
        Files.setLastModifiedTime(
                home.resolve("raft/src/main/java"), FileTime.fromMillis(System.currentTimeMillis() + 60_000));
        builds(home).current();
        assertThat(repository.built()).isEqualTo(2);
    }

    @Test
    void itIsMeasuredFromAnywhere() throws Exception {
        Path elsewhere = Files.createDirectories(place.resolve("elsewhere"));

        Build baseline = builds(elsewhere).baseline("main").build().orElseThrow();

        assertThat(builds(elsewhere).current()).isEqualTo(baseline);
        assertThat(builds(elsewhere).fallsBackOnDrydock()).isTrue();
        assertThat(builds(home.resolve("raft")).fallsBackOnDrydock()).isFalse();
        assertThat(repository.built()).isEqualTo(1);
    }

    @Test
    void aLockOfALauncherThatWasKilledIsTaken() throws Exception {
        Path lock = Files.createDirectories(home.resolve("scenarios/target/app.lock"));
        Process ended = new ProcessBuilder("true").start();
        ended.waitFor();
        Files.writeString(lock.resolve("pid"), ended.pid() + "\n");
        Repository.jar(home.resolve("bench.jar"), "changed");

        assertThat(builds(home).current().classPath()).hasSize(1);
        assertThat(lock).doesNotExist();
    }

    @Test
    void itDoesNotStandInForAnotherRepositoryThatHasTheCommit() throws Exception {
        Repository other = Repository.in(Files.createDirectories(place.resolve("other")));
        other.commit("one");

        assertThatThrownBy(() -> builds(other.folder()).baseline("HEAD"))
                .hasMessageContaining("has no pom.xml or build.gradle");
        assertThat(repository.built()).isZero();
    }

    @Test
    void itDoesNotStandInForTheRepositoryOfAPlugin() throws Exception {
        Repository other = Repository.in(Files.createDirectories(place.resolve("other")));
        other.commit("one");
        Builds builds = new Builds(
                new BuildOptions(
                        other.folder(),
                        Optional.empty(),
                        Optional.empty(),
                        true,
                        List.of(Path.of("bench.jar")),
                        List.of(),
                        note -> {}),
                new BuildHost(place.resolve("kept"), Optional.of(home), List.of(), "/the/jdk", Optional.empty()));
        assertThatThrownBy(() -> builds.baseline("main")).hasMessageContaining("has no pom.xml or build.gradle");

        other.git("remote", "add", "origin", ".");
        other.git("update-ref", "refs/remotes/origin/main", "main");
        other.git("branch", "--move", "work");
        assertThatThrownBy(() -> builds.baseline("main")).hasMessageContaining("There is origin/main");
        assertThat(repository.built()).isZero();
    }
}
