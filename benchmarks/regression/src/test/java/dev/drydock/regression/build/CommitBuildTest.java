package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.regression.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class CommitBuildTest {
    @TempDir
    Path place;

    private Repository repository;
    private String first;

    @BeforeEach
    void commitTwice() throws IOException {
        repository = Repository.in(place);
        first = repository.commit("one");
        repository.commit("two");
    }

    private static String version(Build build) throws IOException {
        return Jars.text(build.classPath().get(0), Build.BENCHMARK_LIST);
    }

    private Build baseline(String words) {
        return repository.builds().baseline(words).build().orElseThrow();
    }

    @Test
    void everyLeftoverIsRemovedExceptThoseOfARunningBuild() throws Exception {
        Path worktrees = place.resolve("kept/worktrees");
        // More names than locks, so that some share the lock of the new build.
        for (int name = 0; name < 200; name++) {
            Files.createDirectories(worktrees.resolve("left-" + name));
        }
        Locks locks = new Locks(place.resolve("kept/locks"));
        Worktrees checkouts = new Worktrees(worktrees, locks);
        Checkout checkout = Checkout.around(repository.folder()).orElseThrow();

        try (Locks.Held running = locks.tryTake("left-0").orElseThrow();
                Locks.Held own = locks.tryTake("left-1").orElseThrow()) {
            assertThat(own.file()).isNotEqualTo(running.file());
            checkouts.with("left-1", checkout, Extent.of(checkout.top()), first, (top, pid) -> top);
        }

        assertThat(worktrees.toFile().list()).contains("left-0").allMatch(name -> locks.isShared(name, "left-0"));
    }

    @Test
    void aCommitIsBuiltOnceHoweverItIsNamed() throws Exception {
        repository.git("tag", "v1", first);

        for (String words : List.of("HEAD~1", "v1", first, first.substring(0, 7), ":/one")) {
            Build build = baseline(words);
            assertThat(build.name())
                    .isEqualTo(first.substring(0, build.name().length()))
                    .hasSizeBetween(7, 12);
            assertThat(version(build)).isEqualTo("one");
        }

        assertThat(repository.built()).isEqualTo(1);
        assertThat(repository.git("worktree", "list").lines()).hasSize(1);
        assertThat(place.resolve("kept").resolve("worktrees")).isEmptyDirectory();
    }

    @Test
    void theBuildWithoutBenchmarksIsNamed() throws Exception {
        repository.git("rm", "--quiet", "bench.jar");
        repository.commitAll("none");
        String build = "test ! -f bench.jar || { " + Repository.BUILD + "; }";
        Builds named = new Builds(repository.options(build), repository.machine());
        Builds searched = new Builds(repository.options(repository.folder(), build, null), repository.machine());

        for (Builds builds : List.of(named, searched)) {
            assertThatThrownBy(() -> builds.baseline("main"))
                    .hasMessageContaining("The build of project did not create a jar with JMH benchmarks")
                    .hasMessageContaining("Write your first benchmark");
        }
        Repository.jar(repository.folder().resolve("bench.jar"), "first");
        for (Builds builds : List.of(named, searched)) {
            assertThatThrownBy(() -> builds.baseline("main"))
                    .isInstanceOf(InputException.class)
                    .hasMessageStartingWith("The new build has JMH benchmarks, but the build of main did not");
        }
    }

    @Test
    void aCommitCannotBeBuiltOutsideTheCheckout() throws Exception {
        Path outside = repository.folder().resolveSibling("outside.jar");
        BuildOptions options = new BuildOptions(
                repository.folder(),
                Optional.of(outside),
                Optional.of("rm -f *.jar"),
                false,
                List.of(),
                List.of(),
                _ -> {});

        assertThatThrownBy(() -> new Builds(options, repository.machine()).baseline("HEAD~1"))
                .hasMessageContaining("--jar must be inside the checkout");
    }

    @Test
    void anotherCommandBuildsItAgain() throws Exception {
        baseline("HEAD~1");
        new Builds(repository.options(Repository.BUILD + " && true"), repository.machine()).baseline("HEAD~1");

        assertThat(repository.built()).isEqualTo(2);
    }

    @Test
    void anotherJdkInTheSamePlaceBuildsItAgain() throws Exception {
        Path jdk = Files.createDirectories(place.resolve("jdk"));
        BuildHost machine =
                new BuildHost(repository.kept(), Optional.empty(), List.of(), "", Optional.of(jdk.toString()));

        for (String version : List.of("17.0.1", "25.0.1", "25.0.2", "17.0.1")) {
            Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
            new Builds(repository.options(Repository.BUILD), machine).baseline("HEAD");
        }

        assertThat(repository.built()).isEqualTo(3);
    }

    @Test
    void theCheckoutIsLeftAlone() throws Exception {
        Repository.jar(repository.folder().resolve("bench.jar"), "mine");
        Files.writeString(repository.folder().resolve(".git/hooks/post-checkout"), "#!/bin/sh\nexit 1\n");
        assertThat(repository
                        .folder()
                        .resolve(".git/hooks/post-checkout")
                        .toFile()
                        .setExecutable(true))
                .isTrue();

        assertThat(version(baseline("HEAD"))).isEqualTo("two");

        assertThat(Jars.text(repository.folder().resolve("bench.jar"), Build.BENCHMARK_LIST))
                .isEqualTo("mine");
        assertThat(repository.folder().resolve("target")).doesNotExist();
    }

    @Test
    void twoThatWantTheSameCommitBuildItOnce() throws Exception {
        List<Future<Build>> builds = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int i = 0; i < 4; i++) {
                builds.add(threads.submit(() -> baseline("HEAD~1")));
            }
        }
        for (Future<Build> build : builds) {
            assertThat(version(build.get())).isEqualTo("one");
        }
        assertThat(repository.built()).isEqualTo(1);
    }

    @Test
    void differentCommitsAtTheSameTime() throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            Future<Build> one = threads.submit(() -> baseline("HEAD~1"));
            Future<Build> two = threads.submit(() -> baseline("HEAD"));
            assertThat(version(one.get())).isEqualTo("one");
            assertThat(version(two.get())).isEqualTo("two");
        } catch (ExecutionException e) {
            throw new AssertionError(e.getCause());
        }
    }

    @Test
    void aFailedBuildShowsTheEndOfItsOutput() {
        Builds builds = new Builds(
                repository.options(
                        "seq 1000 | sed 's/^/line /'; printf '\\033[0m\\r\\n'; echo '[ERROR] Re-run Maven using the -X switch'; exit 4"),
                repository.machine());

        assertThatThrownBy(() -> builds.baseline("HEAD"))
                .isInstanceOf(EnvironmentException.class)
                .hasMessageContaining("failed with status 4")
                .hasMessageContaining("  line 976\n")
                .hasMessageContaining("  line 1000\nThe complete output is in " + place.resolve("kept/logs"))
                .hasMessageNotContaining("line 975\n")
                .hasMessageNotContaining("\n  [ERROR] Re-run");

        assertThat(place.resolve("kept").resolve("worktrees")).isEmptyDirectory();
        assertThat(place.resolve("kept").resolve("logs")).isNotEmptyDirectory();
    }

    @Test
    void aBuildThatIsInterruptedLeavesNothing() throws Exception {
        Path pid = place.resolve("pid");
        Builds builds = new Builds(
                repository.options("echo $$ >" + pid + ".new; mv " + pid + ".new " + pid + "; sleep 1000 & wait"),
                repository.machine());
        Thread building = Thread.ofPlatform()
                .start(() -> assertThatThrownBy(() -> builds.baseline("HEAD"))
                        .hasMessageStartingWith("Stopped while building"));
        while (!Files.exists(pid)) {
            Thread.sleep(10);
        }
        ProcessHandle shell =
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();

        building.interrupt();
        building.join();

        assertThat(shell.isAlive()).isFalse();
        assertThat(place.resolve("kept").resolve("worktrees")).isEmptyDirectory();
        assertThat(repository.git("worktree", "list").lines()).hasSize(1);
    }

    @Test
    void theOldestGoWhenThereAreMoreThanTen() throws Exception {
        for (int i = 0; i < 12; i++) {
            repository.commit("version " + i);
        }
        // Used by another Drydock that has ended since: what this process uses would stay.
        Path kept = Files.createDirectories(place.resolve("kept"));
        for (int i = 0; i < 12; i++) {
            Path old = Files.createDirectories(kept.resolve("commit-" + i));
            Files.writeString(old.resolve("used"), "checksum");
            Files.setLastModifiedTime(old, java.nio.file.attribute.FileTime.fromMillis(1000L * i));
        }

        baseline("HEAD");

        assertThat(kept.resolve("commit-2")).doesNotExist();
        assertThat(kept.resolve("commit-3")).isDirectory();
        assertThat(kept.toFile().list((folder, name) -> name.startsWith("commit-")))
                .hasSize(10);
    }
}
