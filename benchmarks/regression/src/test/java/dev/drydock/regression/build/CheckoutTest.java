package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.regression.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repositories of every shape. */
@Tag("process")
class CheckoutTest {
    @TempDir
    Path place;

    private Repository repository;

    @BeforeEach
    void create() throws IOException {
        repository = Repository.in(place);
    }

    private static String version(Build build) throws IOException {
        return Jars.text(build.classPath().get(0), Build.BENCHMARK_LIST);
    }

    @Test
    void withoutCommits() {
        assertThatThrownBy(() -> repository.builds().baseline("main"))
                .hasMessageContaining("no file or commit main. This repository has no commits yet.");
    }

    @Test
    void aShallowCloneSaysHowToGetTheRest() throws Exception {
        repository.commit("one");
        repository.commit("two");
        Path clone = place.resolve("clone");
        Repository.run(place, "clone", "--quiet", "--depth=1", "file://" + repository.folder(), clone.toString());
        Repository shallow = new Repository(clone, place.resolve("kept"), repository.notes());

        assertThatThrownBy(() -> shallow.builds().baseline("HEAD~1"))
                .hasMessageContaining("git fetch --unshallow")
                .hasMessageContaining("fetch-depth: 0");
        assertThat(version(shallow.builds().baseline("HEAD").build().orElseThrow()))
                .isEqualTo("two");
    }

    @Test
    void aCloneOfOneBranchSaysHowToGetAnother() throws Exception {
        repository.commit("one");
        repository.git("tag", "--annotate", "--message=release", "v1.0");
        repository.commit("two");
        repository.git("checkout", "--quiet", "-b", "work");
        repository.commit("three");
        Path clone = place.resolve("clone");
        Repository.run(place, "clone", "--quiet", "--depth=1", "file://" + repository.folder(), clone.toString());
        Repository shallow = new Repository(clone, place.resolve("kept"), repository.notes());

        assertAdviceWorks(shallow, "main", "main", "FETCH_HEAD", "two");
        assertAdviceWorks(shallow, "v1.0", "v1.0", "FETCH_HEAD", "one");
        shallow.git("fetch", "--quiet", "--unshallow");
        assertAdviceWorks(shallow, "origin/main~1", "main", "FETCH_HEAD~1", "one");
    }

    private static void assertAdviceWorks(Repository clone, String typed, String fetch, String against, String version)
            throws IOException {
        assertThatThrownBy(() -> clone.builds().baseline(typed))
                .hasMessageEndingWith("run git fetch origin " + fetch + ", and use --against " + against + ".");
        clone.git("fetch", "--quiet", "origin", fetch);
        assertThat(version(clone.builds().baseline(against).build().orElseThrow()))
                .isEqualTo(version);
    }

    @Test
    void aBranchThatOnlyTheRemoteHas() throws Exception {
        repository.commit("one");
        repository.git("branch", "stable");
        Path clone = place.resolve("clone");
        Repository.run(place, "clone", "--quiet", repository.folder().toString(), clone.toString());
        Repository cloned = new Repository(clone, place.resolve("kept"), repository.notes());

        assertThatThrownBy(() -> cloned.builds().baseline("stable"))
                .hasMessageEndingWith("There is origin/stable: use that name.");
    }

    @Test
    void aProjectInASubfolder() throws Exception {
        Path project = repository.folder().resolve("java").resolve("queue");
        Repository.jar(project.resolve("bench.jar"), "one");
        repository.commitAll("one");
        Repository.jar(project.resolve("bench.jar"), "two");
        BuildOptions options = repository.options(project, Repository.BUILD, "target/benchmarks.jar");
        Builds builds = new Builds(options, repository.machine());

        assertThat(version(builds.baseline("HEAD").build().orElseThrow())).isEqualTo("one");
        Build current = builds.current();
        assertThat(version(current)).isEqualTo("two");
        assertThat(current.name()).endsWith("+changes");
    }

    @Test
    void aCommitWithoutTheFolder() throws Exception {
        repository.commit("one");
        Path project = repository.folder().resolve("java");
        Repository.jar(project.resolve("bench.jar"), "two");
        repository.commitAll("two");
        BuildOptions options = repository.options(project, Repository.BUILD, "target/benchmarks.jar");

        assertThatThrownBy(() -> new Builds(options, repository.machine()).baseline("HEAD~1"))
                .hasMessageContaining("has no folder java");
    }

    @Test
    void submodulesComeFromTheCheckout() throws Exception {
        Repository library = Repository.in(place.resolve("library"));
        library.commit("library one");
        repository.commit("one");
        repository.git("submodule", "--quiet", "add", library.folder().toString(), "libs/the queue");
        repository.commitAll("with a submodule");
        library.commit("library two");
        repository.git("submodule", "--quiet", "update", "--remote");
        repository.commitAll("newer submodule");
        // The submodule's own repository is out of reach now.
        Files.move(library.folder(), place.resolve("gone"));
        String build = Repository.BUILD.replace("bench.jar", "'libs/the queue/bench.jar'");
        Builds builds = new Builds(repository.options(build), repository.machine());

        assertThat(version(builds.baseline("HEAD~1").build().orElseThrow())).isEqualTo("library one");
        assertThat(version(builds.baseline("HEAD").build().orElseThrow())).isEqualTo("library two");
        assertThat(repository.git("status", "--porcelain")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void aSourceInASubmoduleIsASource(String active) throws Exception {
        Repository library = Repository.in(place.resolve("library"));
        Files.writeString(library.folder().resolve("Queue.java"), "fast");
        library.commit("one");
        repository.git("submodule", "--quiet", "add", library.folder().toString(), "lib");
        repository.git("config", "--file", ".gitmodules", "submodule.lib.ignore", "dirty");
        repository.git("config", "submodule.lib.active", active);
        repository.commit("one");
        Path jar = Files.setLastModifiedTime(repository.folder().resolve("bench.jar"), FileTime.fromMillis(0));
        Checkout checkout = Checkout.around(repository.folder()).orElseThrow();

        for (String name : List.of("lib/Stack.java", "lib/Queue.java")) {
            Files.setLastModifiedTime(repository.folder().resolve("lib/Queue.java"), FileTime.fromMillis(0));
            assertThat(checkout.changes().any()).isFalse();
            Path source = Files.writeString(repository.folder().resolve(name), "slower");

            assertThat(checkout.changes().any()).as(name).isTrue();
            assertThat(Checkout.sourceNewerThan(jar)).contains(name);
            Files.delete(source);
        }
        repository.git("submodule", "--quiet", "deinit", "--force", "lib");
        assertThat(checkout.changes().any()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--no-assume-unchanged", "--assume-unchanged", "--skip-worktree"})
    void anEditIsBuiltHoweverItsFileIsMarked(String mark) throws Exception {
        Repository library = Repository.in(place.resolve("library"));
        library.commit("library");
        repository.git("submodule", "--quiet", "add", library.folder().toString(), "lib");
        Path text = Files.writeString(repository.folder().resolve("-Ä b.txt"), "text\r\n");
        Path link = Files.createSymbolicLink(repository.folder().resolve("link"), Path.of("lib"));
        repository.commit("one");
        repository.git("config", "core.autocrlf", "input");
        repository.git("update-index", mark, "--", "bench.jar", "-Ä b.txt", "link", "lib");
        Build baseline = repository.builds().baseline("HEAD").build().orElseThrow();
        Checkout checkout = Checkout.around(repository.folder()).orElseThrow();

        for (Path file : List.of(text, link, repository.folder().resolve("lib/bench.jar"))) {
            assertThat(repository.builds().current()).isEqualTo(baseline);
            Path away = Files.move(file, place.resolve("away"));
            assertThat(checkout.changes().any()).as("without %s", file).isTrue();
            Files.createSymbolicLink(file, Path.of("other"));
            assertThat(checkout.changes().any()).as("another %s", file).isTrue();
            Files.move(away, file, StandardCopyOption.REPLACE_EXISTING);
        }
        Repository.jar(repository.folder().resolve("bench.jar"), "two");
        Build current = repository.builds().current();
        assertThat(version(current)).isEqualTo("two");
        assertThat(current.name()).endsWith("+changes");
    }

    @Test
    void aSparseCheckoutIsItsCommit() throws Exception {
        Files.writeString(
                Files.createDirectory(repository.folder().resolve("docs")).resolve("a.txt"), "text");
        repository.commit("one");
        repository.git("sparse-checkout", "set", "--cone", "src");

        assertThat(repository.folder().resolve("docs")).doesNotExist();
        assertThat(Checkout.around(repository.folder()).orElseThrow().changes().any())
                .isFalse();

        repository.builds().baseline("HEAD");
        repository.git("sparse-checkout", "disable");
        repository.builds().baseline("HEAD");
        assertThat(repository.built()).as("once for each set of files").isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--shallow-submodules", "--filter=blob:none --also-filter-submodules"})
    void aSubmoduleThatLacksAnOlderCommitsFilesSaysHowToGetThem(String options) throws Exception {
        Repository library = Repository.in(place.resolve("library"));
        library.commit("library one");
        repository.git("submodule", "--quiet", "add", "file://" + library.folder(), "lib");
        String first = repository.commit("one");
        library.commit("library two");
        repository.git("submodule", "--quiet", "update", "--remote");
        repository.commitAll("newer submodule");
        library.git("config", "uploadpack.allowFilter", "true");
        repository.git("config", "uploadpack.allowFilter", "true");
        Repository.run(
                place,
                Stream.concat(
                                Stream.of(("clone --quiet --recurse-submodules " + options).split(" ", -1)),
                                Stream.of("file://" + repository.folder(), "clone"))
                        .toArray(String[]::new));
        Repository user = new Repository(place.resolve("clone"), place.resolve("kept"), repository.notes());
        Builds builds =
                new Builds(user.options(Repository.BUILD.replace("bench.jar", "lib/bench.jar")), user.machine());

        assertThatThrownBy(() -> builds.baseline("HEAD~1"))
                .hasMessageEndingWith("check out " + first.substring(0, 7)
                        + " once and run git submodule update --init --recursive.");
        for (String commit : List.of(first, "-")) {
            user.git("checkout", "--quiet", commit);
            user.git("submodule", "--quiet", "update", "--init", "--recursive");
        }
        assertThat(version(builds.baseline("HEAD~1").build().orElseThrow())).isEqualTo("library one");
    }

    /** The build uses the submodule if it is there. */
    @ParameterizedTest
    @ValueSource(strings = {"clone", "worktree"})
    void aBaselineHasTheSubmodulesThatTheCheckoutHas(String kind) throws Exception {
        Repository library = Repository.in(place.resolve("library"));
        library.commit("library");
        repository.git("submodule", "--quiet", "add", library.folder().toString(), "lib");
        repository.commit("own");
        Path clone = place.resolve("clone");
        Repository.run(place, "clone", "--quiet", repository.folder().toString(), clone.toString());
        Repository.run(clone, "worktree", "add", "--quiet", "--detach", "../worktree");
        Repository user = new Repository(place.resolve(kind), place.resolve("kept"), repository.notes());
        String build = Repository.BUILD + "; test ! -f lib/bench.jar || cp lib/bench.jar target/benchmarks.jar";
        Callable<String> first = () -> version(new Builds(user.options(build), user.machine())
                .baseline(repository.git("rev-parse", "HEAD").strip())
                .build()
                .orElseThrow());

        assertThat(first.call()).isEqualTo("own");
        assertThat(user.notes()).noneMatch(note -> note.contains("never fetched"));
        user.git("rm", "--quiet", "lib");
        assertThat(first.call()).isEqualTo("own");
        assertThat(user.notes()).anyMatch(note -> note.contains("without submodules that were never fetched (lib)"));
        user.git("reset", "--quiet", "--hard");
        user.git("submodule", "--quiet", "update", "--init");
        assertThat(first.call()).isEqualTo("library");
        user.git("submodule", "--quiet", "deinit", "lib");
        assertThat(first.call()).isEqualTo("own");
    }

    @Test
    void changesShowInTheName() throws Exception {
        String commit = repository.commit("one");
        Files.writeString(repository.folder().resolve("results.jsonl"), "{}");
        Build clean = repository.builds().current();
        assertThat(commit).startsWith(clean.name());

        Files.createDirectories(repository.folder().resolve("src"));
        Files.writeString(repository.folder().resolve("src/Ä new.txt"), "");
        assertThat(repository.builds().current().name())
                .startsWith(clean.name())
                .endsWith("+changes");
    }

    @Test
    void aCommitThatWasBuiltIsNotBuiltAgainAsTheCurrentOne() throws Exception {
        repository.commit("one");
        Build baseline = repository.builds().baseline("HEAD").build().orElseThrow();

        assertThat(repository.builds().current()).isEqualTo(baseline);
        assertThat(repository.built()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"src/new.jar", "resources/new.jar", "new.jar"})
    void aNewFileIsBuiltWhateverTheCacheHolds(String name) throws Exception {
        repository.commit("one");
        String build = Repository.BUILD + "; test ! -f " + name + " || cp " + name + " target/benchmarks.jar";
        Builds builds = new Builds(repository.options(build), repository.machine());
        Repository.jar(repository.folder().resolve(name), "new");
        Build cold = builds.current();

        builds.baseline("HEAD");

        assertThat(version(cold)).isEqualTo("new");
        assertThat(builds.current()).isEqualTo(cold);
    }

    @Test
    void theOutputsOfAComparisonAreNoPartOfABuild() throws Exception {
        repository.commit("one");
        Build baseline = repository.builds().baseline("HEAD").build().orElseThrow();
        Path folder = repository.folder();
        Files.writeString(folder.resolve("history.jsonl"), """
                {"benchmark":"A.a","verdict":"faster","old":"a","new":"b"}
                """);
        Files.copy(folder.resolve("history.jsonl"), folder.resolve("results.txt"));
        Files.writeString(
                folder.resolve("results.html"), "<!DOCTYPE html>\n<html><title>results.txt – Drydock</title>");
        Files.writeString(folder.resolve("counts.json"), "{\"jdk\": 25, \"counts\": [\n]}\n");
        Files.writeString(folder.resolve("bench.log"), "Building ...");

        assertThat(repository.builds().current()).isEqualTo(baseline);
        assertThat(repository.built()).isEqualTo(1);

        Files.writeString(folder.resolve("output.txt"), "Building ...");
        assertThat(repository.builds().current().name()).isEqualTo(baseline.name());

        repository.commitAll("with results");
        for (String name : List.of("history.jsonl", "results.html", "counts.json")) {
            Files.writeString(folder.resolve(name), Files.readString(folder.resolve(name)) + "\n");
        }
        assertThat(repository.builds().current().name()).doesNotContain("+changes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"src/table.csv", "resources/table.csv", "table.csv", ".mvn/extensions.xml", ".m2/settings.xml"})
    void aNewFileChangesTheBuildOrIsNamed(String name) throws Exception {
        repository.commit("one");
        repository.builds().current();
        for (String old : List.of("bench.jar", ".gitignore", "target/benchmarks.jar")) {
            Files.setLastModifiedTime(repository.folder().resolve(old), FileTime.fromMillis(0));
        }
        Builds named = new Builds(repository.options(null), repository.machine());
        // The shell has just created one output, and this command has written to another.
        writtenEarlier("out.txt", "");
        Files.writeString(repository.folder().resolve("err.txt"), "Building ...");
        writtenEarlier("old.jar", "the baseline");
        writtenEarlier("bench.log", "Building ...");
        named.current();
        assertThat(repository.notes()).noneMatch(note -> note.startsWith("warning"));

        writtenEarlier(name, "1,2");
        named.current();
        assertThat(repository.notes().getLast()).startsWith("warning: target/benchmarks.jar is older than " + name);

        repository.notes().clear();
        boolean renamed = repository.builds().current().name().endsWith("+changes");
        assertThat(repository.notes())
                .filteredOn(note -> note.contains("untracked files (" + name + ")"))
                .hasSize(1);
        assertThat(renamed).isEqualTo(name.startsWith("src/") || name.startsWith(".mvn/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"data/table.csv", "data/sample.log"})
    void anyTrackedInputOutdatesAJar(String name) throws Exception {
        writtenEarlier(name, "1,2");
        repository.commit("one");
        Path jar = repository.folder().resolve("bench.jar");
        FileTime built = FileTime.from(Instant.now().plusSeconds(60));
        Files.setLastModifiedTime(jar, built);
        assertThat(Checkout.sourceNewerThan(jar)).isEmpty();

        Files.setLastModifiedTime(repository.folder().resolve(name), FileTime.fromMillis(built.toMillis() + 60_000));
        assertThat(Checkout.sourceNewerThan(jar)).contains(name);
    }

    private void writtenEarlier(String name, String text) throws IOException {
        Path file = repository.folder().resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(1_000_000_000_000L));
    }

    @Test
    void aFolderWithoutGit() throws Exception {
        Path project = place.resolve("plain");
        Repository.jar(project.resolve("bench.jar"), "one");
        Builds builds = new Builds(
                repository.options(project, Repository.BUILD, "target/benchmarks.jar"), repository.machine());

        assertThat(builds.current().name()).startsWith("plain@");
        assertThatThrownBy(() -> builds.baseline("main")).hasMessageContaining("is not in a git repository");
    }
}
