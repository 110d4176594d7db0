package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildFiles;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as builds, and jars that a build has made. */
@Tag("process")
class BuildsTest {
    @TempDir
    Path place;

    private Repository repository;

    @BeforeEach
    void create() throws IOException {
        repository = Repository.in(place);
    }

    private Builds builds(String build, String jar) {
        return new Builds(repository.options(repository.folder(), build, jar), repository.machine());
    }

    private Builds here() {
        return builds(null, null);
    }

    private Path file(String name) {
        return repository.folder().resolve(name);
    }

    @Test
    void aJarIsMeasuredAsItWasWhenItWasNamed() throws Exception {
        Repository.jar(file("old.jar"), "one");
        Build build = here().baseline("old.jar").build().orElseThrow();

        Repository.jar(file("old.jar"), "two");

        assertThat(build.name()).matches("old\\.jar@[0-9a-f]{8}");
        assertThat(Jars.text(build.classPath().get(0), Build.BENCHMARK_LIST)).isEqualTo("one");
        assertThat(here().baseline("old.jar").build().orElseThrow().name()).isNotEqualTo(build.name());
        assertThat(here().baseline(file("old.jar").toString()).build()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*.jar", "000-*", "001-*", "used", "*"})
    void anyPartOfTheCacheMayBeDeleted(String files) throws Exception {
        Repository.jar(file("lib/a.jar"), "a");
        Repository.jar(file("lib/b.jar"), "b");
        repository.commitAll("one");
        Builds builds = builds("true", "lib");

        for (int run = 0; run < 2; run++) {
            for (String words : List.of("lib", "HEAD")) {
                Build build = builds.baseline(words).build().orElseThrow();
                assertThat(versions(build)).containsExactly("a", "b");
                try (var deleted =
                        Files.newDirectoryStream(build.classPath().getFirst().getParent(), files)) {
                    for (Path each : deleted) {
                        Files.delete(each);
                    }
                }
            }
        }
    }

    @Test
    void aNamedJarMayLieBehindALinkThatItsBuildCreates() throws Exception {
        Repository.jar(file("source.jar"), "one");
        Repository.jar(file("release.jar"), "other");
        repository.commitAll("one");
        Path outside = Files.createDirectory(place.resolve("outside"));
        Repository.jar(outside.resolve("bench.jar"), "two");
        Files.createSymbolicLink(file("out"), outside);

        Build build = builds(
                        "mkdir out && cp source.jar out/bench.jar && rm source.jar && touch release.jar",
                        "out/bench.jar")
                .baseline("HEAD")
                .build()
                .orElseThrow();

        assertThat(versions(build)).containsExactly("one");
    }

    @Test
    void aFolderOfJars() throws Exception {
        Repository.jar(file("lib/b.jar"), "b");
        Repository.jar(file("lib/a.jar"), "a");
        Files.writeString(file("lib/readme.txt"), "");

        Build build = here().baseline("lib").build().orElseThrow();

        assertThat(build.classPath())
                .extracting(jar -> jar.getFileName().toString())
                .containsExactly("000-a.jar", "001-b.jar");
        assertThatThrownBy(() -> here().baseline(".git")).hasMessageContaining("must contain jars");
    }

    @ParameterizedTest
    @CsvSource({
        "p/A.class, one, 0",
        "p/A.class, two, 2",
        "p/Notice.class, two, 2",
        "app.properties, two, 2",
        "META-INF/LICENSE.txt, two, 0",
        "META-INF/services/p.A, two, 0",
        "module-info.class, two, 0"
    })
    void aFileThatAnotherVersionHidesIsNamed(String name, String version, int warnings) throws Exception {
        Repository.jar(file("lib/x-1.0.jar"), "one", name);
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file("lib/x-1.1.jar")))) {
            jar.putNextEntry(new ZipEntry(name));
            jar.write(version.getBytes(StandardCharsets.UTF_8));
        }

        here().baseline("lib");
        builds(null, "lib").current();

        assertThat(repository.notes())
                .filteredOn(note -> note.contains(name + " of x-1.0.jar, not that of x-1.1.jar"))
                .hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource({"one, dev.drydock.A, 0", "two, dev.drydock.A, 2", "two, org.example.A, 0"})
    void aLibraryThatDrydockHidesIsNamed(String version, String provided, int warnings) throws Exception {
        Repository.jar(file("drydock.jar"), "one");
        Repository.jar(file("mine/mine.jar"), "one", "META-INF/services/" + provided);
        Repository.jar(file("library.jar"), version, "META-INF/services/io.grpc.LoadBalancerProvider");
        Builds builds = new Builds(
                new BuildOptions(
                        repository.folder(),
                        Optional.empty(),
                        Optional.empty(),
                        true,
                        List.of(Path.of("mine"), Path.of("library.jar")),
                        List.of(),
                        repository.notes()::add),
                new BuildHost(
                        place.resolve("kept"), Optional.empty(), List.of(file("drydock.jar")), "", Optional.empty()));

        assertThat(List.of(builds.current(), builds.baseline("mine").build().orElseThrow()))
                .allMatch(build -> build.plugins().equals(build.classPath().subList(1, 3)));
        assertThat(repository.notes())
                .filteredOn(note -> note.contains("Drydock's versions of classes in library.jar"))
                .hasSize(warnings);
    }

    @Test
    void aBaselineWithoutThePlugInsClassesIsAnother() throws Exception {
        Repository.jar(file("shared.jar"), "shared");
        Repository.jar(file("one.jar"), "one");
        Repository.jar(file("two.jar"), "two");
        Files.writeString(file("javadoc.jar"), "");
        Function<String, Build> with = jar -> new Build(jar, List.of(), List.of(file(jar), file("shared.jar")));

        assertThat(List.of("one.jar", "two.jar", "javadoc.jar"))
                .map(with)
                .map(with.apply("one.jar")::hasOtherPluginThan)
                .containsExactly(false, false, true);
    }

    @Test
    void aNameThatIsAFileAndACommitIsTheFile() throws Exception {
        repository.commit("one");
        Repository.jar(file("main"), "file");

        Build build = here().baseline("main").build().orElseThrow();

        assertThat(build.name()).startsWith("main@");
        assertThat(repository.notes()).contains("--against main refers to the file; main^0 is the commit.");
    }

    @Test
    void whatIsNoBaseline() throws Exception {
        repository.commit("one");
        Files.writeString(file("jmh.json"), "[\n    {\n        \"jmhVersion\" : \"1.37\",\n");
        Files.writeString(file("notes.txt"), "faster!");
        Files.writeString(file("empty.jar"), "");
        Files.writeString(file("cut.jar"), "PK\3\4 and no more");

        assertThatThrownBy(() -> here().baseline("jmh.json"))
                .hasMessageContaining("JMH's own results")
                .hasMessageContaining("side by side");
        assertThatThrownBy(() -> here().baseline("notes.txt")).hasMessageContaining("none of these");
        assertThatThrownBy(() -> here().baseline("empty.jar")).hasMessageContaining("empty.jar is empty");
        assertThatThrownBy(() -> here().baseline("cut.jar")).hasMessageContaining("Cannot read cut.jar as a jar");
        for (String words : List.of("nothing", "", "--all", "a\0b", "main..HEAD", "$(date)", "é")) {
            assertThatThrownBy(() -> here().baseline(words))
                    .isInstanceOf(InputException.class)
                    .hasMessageContaining("there is no file or commit " + words + ".");
        }
    }

    @Test
    void aJarWithoutBenchmarks() throws Exception {
        Repository.jar(file("full.jar"), "one");
        try (var jar = new java.util.zip.ZipOutputStream(Files.newOutputStream(file("plain.jar")))) {
            jar.putNextEntry(new java.util.zip.ZipEntry("Main.class"));
        }
        assertThatThrownBy(() -> here().baseline("plain.jar")).hasMessageContaining("must contain JMH benchmarks");
        assertThatThrownBy(() -> builds(null, "missing.jar").current())
                .hasMessage("--jar must be a jar or a folder of jars, but there is no missing.jar.");
        assertThatThrownBy(() -> builds(null, "missing.jar").baseline("full.jar"))
                .hasMessageStartingWith("--jar must be");
        assertThat(builds(null, "full.jar").current().name()).startsWith("full.jar@");
    }

    @Test
    void aJarThatIsOlderThanItsSources() throws Exception {
        Repository.jar(file("target/new.jar"), "one");
        Files.createDirectories(file("src"));
        Files.writeString(file("src/Queue.java"), "");
        Files.setLastModifiedTime(file("target/new.jar"), FileTime.fromMillis(1_000_000_000_000L));
        builds(null, "target/new.jar").current();

        assertThat(repository.notes())
                .singleElement()
                .asString()
                .contains("target/new.jar is older than src/Queue.java");

        Files.setLastModifiedTime(file("src/Queue.java"), FileTime.fromMillis(1_000_000_000_000L));
        builds(null, "target/new.jar").current();
        assertThat(repository.notes()).hasSize(1);
    }

    /** Commits a Maven project whose modules app and core each get a jar with the version in its name. */
    private void twoModules(String version, String code) throws IOException {
        Files.writeString(file("pom.xml"), version);
        Files.writeString(file("mvnw"), """
                #!/bin/sh
                for m in app core; do mkdir -p $m/target && cp bench.jar $m/target/$m-$(cat pom.xml).jar || exit; done
                """);
        assertThat(file("mvnw").toFile().setExecutable(true)).isTrue();
        Files.createDirectories(file("app"));
        Files.writeString(file("app/pom.xml"), "");
        repository.commit(code);
    }

    private void outdated(String jar) throws IOException {
        Repository.jar(file(jar), "outdated");
        Files.setLastModifiedTime(file(jar), FileTime.fromMillis(1_000_000_000_000L));
    }

    @Test
    void theProjectsJarIsBuiltOnlyIfItIsMissingOrOutdated() throws Exception {
        String jar = "app/target/app-1.jar";
        twoModules("1", "fast");
        twoModules("1", "slow");
        Builds builds = builds(null, jar);

        assertThat(versions(builds.baseline("HEAD^").build().orElseThrow())).containsExactly("fast");
        assertThat(versions(builds.current())).containsExactly("slow");

        outdated(jar);
        assertThat(versions(builds.current())).containsExactly("slow");
        assertThat(repository.notes()).noneMatch(note -> note.startsWith("warning"));

        Repository.jar(file(jar), "built by a script");
        assertThat(versions(builds.current())).containsExactly("built by a script");

        outdated("new.jar");
        assertThat(versions(builds(null, "new.jar").current())).containsExactly("outdated");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anyTrackedFileOutdatesAJar(boolean committed) throws Exception {
        String jar = "app/target/app-1.jar";
        twoModules("1", "fast");
        for (String source : List.of("pom.xml", "app/pom.xml")) {
            Files.setLastModifiedTime(file(source), FileTime.fromMillis(0));
        }
        outdated(jar);
        outdated("out/other.jar");
        Repository.jar(file("bench.jar"), "slow");
        if (committed) {
            repository.commitAll("slow");
        }

        assertThat(versions(builds(null, jar).current())).containsExactly("slow");
        builds(null, "out/other.jar").current();
        assertThat(repository.notes().getLast()).startsWith("warning: out/other.jar is older");

        // An incremental build knows better which of these files it needs.
        repository.notes().clear();
        builds("true", "out/other.jar").current();
        assertThat(repository.notes()).noneMatch(note -> note.startsWith("warning"));
    }

    @Test
    void anOutdatedJarThatCannotBeRebuiltIsNotComparedWithACommit() throws Exception {
        twoModules("1", "fast");
        outdated("app/target/app-1.jar");
        Files.writeString(file("mvnw"), "#!/bin/sh\nexit 1");
        Builds builds = builds(null, "app/target/app-1.jar");

        assertThat(versions(builds.current())).containsExactly("outdated");
        assertThat(repository.notes().getLast()).startsWith("warning: app/target/app-1.jar is older");

        builds.baseline("HEAD");
        assertThatThrownBy(builds::current).hasMessageContaining("failed with status 1");
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "./mvnw")
    void aNewVersionRenamesTheJarOfAModule(String build) throws Exception {
        twoModules("1", "fast");
        twoModules("2", "slow");
        outdated("app/target/app-1.jar");
        Builds old = builds(build, "app/target/app-1.jar");
        assertThat(old.current().name()).startsWith("app/target/app-1.jar@");
        old.baseline("HEAD^");

        assertThatThrownBy(old::current).hasMessageContaining("Use --jar app/target/app-2.jar");
        assertThat(versions(builds(build, "app/target/app-2.jar")
                        .baseline("HEAD^")
                        .build()
                        .orElseThrow()))
                .containsExactly("fast");
    }

    @Test
    void anOutdatedJarIsNeverMeasuredInSilence() throws Exception {
        twoModules("2", "slow");
        Files.writeString(file("mvnw"), "#!/bin/sh");
        Files.delete(file("bench.jar"));
        Repository.jar(file("classes"), "slow");
        String jar = "app/target/app-1.jar";
        outdated(jar);
        here().current();
        assertThat(repository.notes())
                .anyMatch(note -> note.contains("did not write " + jar))
                .anyMatch(note -> note.contains(jar + " is older than"));
        assertThat(List.of(
                        builds(null, jar),
                        builds(null, "app/target"),
                        builds("cp classes app/target/app-2.jar", jar),
                        withPlugins(Path.of(jar)),
                        withPlugins(Path.of("classes"), Path.of(jar))))
                .extracting(builds -> {
                    repository.notes().clear();
                    builds.current();
                    return repository.notes().stream()
                            .filter(note -> note.startsWith("warning"))
                            .count();
                })
                .containsOnly(1L);
    }

    private Builds withPlugins(Path... jars) {
        return new Builds(
                new BuildOptions(
                        repository.folder(),
                        Optional.empty(),
                        Optional.empty(),
                        true,
                        List.of(jars),
                        List.of(),
                        repository.notes()::add),
                repository.machine());
    }

    @Test
    void aPluginIsMeasuredEvenIfGitFails() throws Exception {
        repository.commit("one");
        Files.writeString(file(".git/index"), "damaged");

        assertThat(versions(withPlugins(Path.of("bench.jar")).current())).containsExactly("one");
        assertThat(repository.notes()).singleElement().asString().startsWith("warning: bench.jar may be outdated");
    }

    @Test
    void theFoldersOfAManifestAreNamedOnEveryPathToABuild() throws Exception {
        Repository.jar(
                file("bench.jar"),
                "Class-Path: conf/ . lib.jar /absolute/ file:/url/ /a.jar\n",
                "META-INF/MANIFEST.MF");
        repository.commitAll("one");

        builds(null, "bench.jar").current();
        here().baseline(".");
        withPlugins(Path.of("bench.jar")).current();
        repository.builds().baseline("HEAD");
        repository.builds().baseline("HEAD");

        for (String folders : List.of("(conf/, .)", "(/absolute/, file:/url/)")) {
            assertThat(repository.notes())
                    .filteredOn(note -> note.contains("Class-Path " + folders))
                    .hasSize(5);
        }
    }

    @Test
    void aManifestIsFollowedAsJavaFollowsIt() throws Exception {
        Repository.jar(file("v1/old.jar"), "Class-Path: lib.jar old.jar\n", "META-INF/MANIFEST.MF");
        Repository.jar(file("v1/lib.jar"), "library");
        Files.createSymbolicLink(file("latest.jar"), file("v1/old.jar"));

        for (String jar : List.of("v1/old.jar", "latest.jar")) {
            assertThat(versions(builds(null, jar).current())).as(jar).containsOnlyOnce("library");
        }
    }

    @ParameterizedTest
    @CsvSource({"'', old.jar", "PATH/, old.jar", "file:PATH/, old.jar", "PATH/, old", "file:PATH/, old"})
    void javaLoadsTheLibrariesOfABuildAsTheyWere(String start, String given) throws Exception {
        String listed =
                "Class-Path: " + start.replace("PATH", repository.folder().toString());
        Repository.jar(file("old.jar"), listed + "a.jar\n", "META-INF/MANIFEST.MF");
        Repository.jar(file("a.jar"), listed + "b.jar\n", "META-INF/MANIFEST.MF");
        Repository.jar(file("b.jar"), "then", "size");
        String checksum = BuildCache.checksum(List.of(file("old.jar"), file("a.jar"), file("b.jar")));
        Files.copy(file("old.jar"), Files.createDirectories(file("old")).resolve("old.jar"));
        Build first = here().baseline(given).build().orElseThrow();
        Build again = here().baseline(given).build().orElseThrow();

        Repository.jar(file("b.jar"), "today", "size", "added");

        assertThat(again).isEqualTo(first);
        assertThat(first.name()).isEqualTo(given + "@" + checksum.substring(0, 8));
        try (URLClassLoader loader = loader(first)) {
            assertThat(loader.getResourceAsStream("size")).hasContent("then");
            assertThat(loader.getResource("added")).isNull();
        }
    }

    /** With links, entries that are no jars, and jars of equal names. */
    @ParameterizedTest
    @ValueSource(strings = {"v1/app", "v1/app/b.jar", "linked", "links", "links/b.jar"})
    void aBuildHasTheLibrariesThatJavaFinds(String given) throws Exception {
        Repository.jar(file("v1/lib/l[1].jar"), "library", "l");
        Repository.jar(file("v1/other/b.jar"), "namesake", "n");
        Files.writeString(file("v1/lib/l.pom"), "<project/>");
        Repository.jar(
                file("v1/app/b.jar"),
                "Class-Path: ../lib/l.pom gone.jar ../lib/l[1].jar ../other/b.jar\n",
                "META-INF/MANIFEST.MF");
        Files.createSymbolicLink(file("linked"), file("v1/app"));
        Files.createSymbolicLink(Files.createDirectories(file("links")).resolve("b.jar"), file("v1/app/b.jar"));

        List<Path> found = new ArrayList<>();
        for (Path jar : ClassPath.of(file(given), given)) {
            found.add(file("v1").toRealPath().relativize(jar.toRealPath()));
        }

        assertThat(found).map(Path::toString).containsExactly("app/b.jar", "lib/l[1].jar", "other/b.jar");
    }

    /** The folder has a copy of core.jar, a link to lib-1.jar under another name, and a last jar that repeats a file. */
    @Test
    void aFolderLoadsWhatItsOriginalsLeadToAsItWas() throws Exception {
        Repository.jar(file("abs/core.jar"), "Class-Path: dep.jar\n", "META-INF/MANIFEST.MF");
        Repository.jar(file("abs/dep.jar"), "then", "dep", "twice");
        Repository.jar(file("abs/lib-1.jar"), "then", "lib");
        Repository.jar(
                file("old/b.jar"),
                "Class-Path: " + file("abs/lib-1.jar") + "\n  " + file("abs/core.jar") + "\n",
                "META-INF/MANIFEST.MF");
        Repository.jar(file("old/z.jar"), "hidden", "twice");
        Files.copy(file("abs/core.jar"), file("old/core.jar"));
        Files.createSymbolicLink(file("old/lib.jar"), file("abs/lib-1.jar"));
        Build build = here().baseline("old").build().orElseThrow();

        Repository.jar(file("abs/dep.jar"), "today", "dep", "twice");
        Repository.jar(file("abs/lib-1.jar"), "today", "lib");

        try (URLClassLoader loader = loader(build)) {
            for (String name : List.of("dep", "lib", "twice")) {
                assertThat(loader.getResourceAsStream(name)).as(name).hasContent("then");
            }
        }
    }

    private static URLClassLoader loader(Build build) throws IOException {
        URL[] jars = new URL[build.classPath().size()];
        for (int i = 0; i < jars.length; i++) {
            jars[i] = build.classPath().get(i).toUri().toURL();
        }
        return new URLClassLoader(jars, null);
    }

    @Test
    void aFolderThatHasItsLibrariesNeedsNoOthers() throws Exception {
        Repository.jar(file("a.jar"), "today");
        Repository.jar(file("old/a.jar"), "then");
        Repository.jar(file("old/b.jar"), "Class-Path: a.jar " + file("a.jar") + "\n", "META-INF/MANIFEST.MF");
        Files.writeString(file("old/c.jar"), "no jar");

        assertThat(ClassPath.of(file("old"), "old"))
                .containsExactly(file("old/a.jar"), file("old/b.jar"), file("old/c.jar"));
    }

    @ParameterizedTest
    @CsvSource({
        "release.jar, org/example/Other.class",
        "target/dependency/release.jar, org/example/Other.class",
        "release.jar, " + ClassPath.JMH,
        "target/shaded.jar, " + Build.BENCHMARK_LIST
    })
    void aJarThatTheBuildDidNotWriteIsNamedEachTime(String older, String entry) throws Exception {
        Repository.jar(file(older), "old");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file("made.zip")))) {
            jar.putNextEntry(new ZipEntry(entry));
        }
        Files.writeString(file("pom.xml"), "");
        assertThat(Files.writeString(file("mvnw"), "cp made.zip new.jar")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        repository.commitAll("one");

        for (Builds builds : List.of(here(), builds("./mvnw", null))) {
            builds.baseline("HEAD");
            builds.baseline("HEAD");
            builds.current();
        }
        assertThat(repository.notes())
                .filteredOn(note -> note.contains("did not write " + older))
                .hasSize(6);

        repository.notes().clear();
        builds("./mvnw", older).baseline("HEAD");
        assertThat(repository.notes()).anyMatch(note -> note.contains("did not write " + older));
    }

    @ParameterizedTest
    @CsvSource({"'', app must be a module of", "<module>app</module>, did not create a jar"})
    void aProjectThatItsParentFolderDoesNotBuildIsNamed(String modules, String said) throws Exception {
        twoModules(modules, "one");
        Files.writeString(file("mvnw"), "#!/bin/sh");
        Files.delete(file("bench.jar"));
        repository.commitAll("two");
        Builds builds = new Builds(repository.options(file("app"), null, null), repository.machine());

        assertThatThrownBy(() -> builds.baseline("HEAD")).hasMessageContaining(said);
    }

    @ParameterizedTest
    @CsvSource({"false, p/A.class, 1", "true, p/A.class, 0", "false, module-info.class, 0"})
    void versionsOfClassesThatJavaIgnoresAreNamed(boolean flag, String name, int warnings) throws Exception {
        Repository.jar(
                file("old.jar"),
                "Multi-Release: " + flag + "\n",
                "META-INF/MANIFEST.MF",
                "META-INF/versions/21/" + name);

        here().baseline("old.jar");

        assertThat(repository.notes())
                .filteredOn(note -> note.contains("never loads"))
                .hasSize(warnings);
    }

    @Test
    void aFileThatProgramsCollectFromEveryJarMakesAnotherBuild() throws Exception {
        Repository.jar(file("a.jar"), "one", "META-INF/services/p.A");
        List<String> checksums = new ArrayList<>();
        for (String provider : List.of("two", "three")) {
            try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file("b.jar")))) {
                jar.putNextEntry(new ZipEntry("META-INF/services/p.A"));
                jar.write(provider.getBytes(StandardCharsets.UTF_8));
            }
            checksums.add(new BuildFiles(new Build("both", List.of(file("a.jar"), file("b.jar")))).checksum());
        }

        assertThat(checksums).doesNotHaveDuplicates();
    }

    @Test
    void aCopyCanBeOnAClassPathWhateverItsName() throws Exception {
        Repository.jar(file("2027-01-08T10:00.jar"), "one");

        assertThat(here().baseline("2027-01-08T10:00.jar").build().orElseThrow().classPath())
                .singleElement()
                .asString()
                .doesNotContain(":");
    }

    @Test
    void eachOfSeveralJarsGetsOptionsThatBuildIt() throws Exception {
        twoModules("1", "fast");
        Builds inModule = new Builds(repository.options(file("app"), null, null), repository.machine());

        assertThatThrownBy(() -> inModule.baseline("HEAD"))
                .isInstanceOfSatisfying(
                        SeveralJarsException.class,
                        e -> assertThat(e.choices())
                                .containsExactly(
                                        List.of("--jar", "target/app-1.jar"),
                                        List.of("--jar", "../core/target/core-1.jar")));

        Files.writeString(file("mvnw"), "#!/bin/sh\ncp bench.jar other.jar; touch bench.jar");
        assertThatThrownBy(inModule::current)
                .isInstanceOfSatisfying(
                        SeveralJarsException.class,
                        e -> assertThat(e.choices())
                                .contains(List.of(
                                        "--build",
                                        "cd .. && ./mvnw -B -q -DskipTests -Dmaven.jar.forceCreation -Djar.forceCreation package",
                                        "--jar",
                                        "../other.jar")));
    }

    @Test
    void theJarOfABuildIsFound() throws Exception {
        String thin =
                "mkdir -p target x/target; cp bench.jar target/benchmarks.jar; cp bench.jar target/original-benchmarks.jar";
        repository.commit("one");

        assertThat(builds(thin, null).current().classPath()).hasSize(1);
        assertThatThrownBy(() ->
                        builds(thin + "; cp bench.jar x/target/other.jar", null).current())
                .hasMessageContaining("several jars")
                .hasMessageContaining("target/benchmarks.jar, x/target/other.jar");
    }

    @Test
    void aJarThatWasUpToDateIsToldFromACopy() throws Exception {
        repository.commit("one");
        Repository.jar(file("target/benchmarks.jar"), "two");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file("made.zip")))) {
            jar.putNextEntry(new ZipEntry("org/example/Other.class"));
        }

        assertThat(versions(builds("cp made.zip target/app.jar", null).current()))
                .containsExactly("two");
    }

    @Test
    void aJarWhoseNameHasAVersion() throws Exception {
        repository.commit("one");
        String build = "mkdir -p target; cp bench.jar target/bench-1.jar";

        builds(build, "target/bench-2.jar").baseline("HEAD");

        assertThat(repository.notes())
                .anyMatch(note -> note.endsWith(
                        " has no target/bench-2.jar; its benchmarks are in target/bench-1.jar, which is used."));
    }

    @Test
    void nothingToBuild() {
        assertThatThrownBy(() -> here().current()).hasMessageContaining("has no pom.xml or build.gradle");
    }

    @Test
    void aFolderThatCannotBeWritten() throws Exception {
        Repository.jar(file("old.jar"), "one");
        Files.writeString(place.resolve("kept"), "a file");

        assertThatThrownBy(() -> here().baseline("old.jar"))
                .isInstanceOf(EnvironmentException.class)
                .hasMessageContaining("Cannot store builds in")
                .hasMessageContaining("XDG_CACHE_HOME");
    }

    @Test
    void scenariosNeedDrydock() throws Exception {
        Repository.jar(file("app/drydock.jar"), "app", ClassPath.DRYDOCK);
        Repository.jar(file("old app/drydock.jar"), "old", ClassPath.DRYDOCK);
        Repository.jar(file("new.jar"), "new");
        Repository.jar(file("old.jar"), "old");
        BuildHost machine = new BuildHost(
                place.resolve("kept"), Optional.empty(), List.of(file("app/drydock.jar")), "", Optional.empty());
        BuildOptions options = new BuildOptions(
                repository.folder(),
                Optional.empty(),
                Optional.empty(),
                true,
                List.of(Path.of("new.jar")),
                List.of(),
                note -> {});
        Builds builds = new Builds(options, machine);

        assertThat(versions(builds.current())).containsExactly("app", "new");
        assertThat(versions(builds.baseline("old.jar").build().orElseThrow())).containsExactly("app", "old");
        assertThat(versions(builds.baseline("old app").build().orElseThrow())).containsExactly("old", "new");

        BuildOptions withoutPlugin = new BuildOptions(
                repository.folder(), Optional.empty(), Optional.empty(), true, List.of(), List.of(), note -> {});
        assertThat(new Builds(withoutPlugin, machine).current().name()).startsWith("drydock@");
        assertThatThrownBy(() -> new Builds(withoutPlugin, machine).baseline("old.jar"))
                .hasMessageContaining("must contain Drydock")
                .hasMessageContaining("--plugin");
    }

    @Test
    void anOlderCommitOfAPlugin() throws Exception {
        Repository drydock = Repository.in(place.resolve("lab"));
        Repository.jar(drydock.folder().resolve("app.jar"), "app", ClassPath.DRYDOCK);
        Files.writeString(file("pom.xml"), "");
        Files.writeString(file("mvnw"), "#!/bin/sh\nmkdir -p target && cp bench.jar target/plugin.jar");
        assertThat(file("mvnw").toFile().setExecutable(true)).isTrue();
        repository.commit("one");
        Repository.jar(file("target/plugin.jar"), "two");
        Path elsewhere = Files.createDirectories(place.resolve("elsewhere"));
        BuildHost machine = new BuildHost(
                place.resolve("kept"),
                Optional.of(drydock.folder()),
                List.of(drydock.folder().resolve("app.jar")),
                "",
                Optional.empty());
        BuildOptions options = new BuildOptions(
                elsewhere,
                Optional.empty(),
                Optional.empty(),
                true,
                List.of(file("target/plugin.jar")),
                List.of(),
                note -> {});
        Builds builds = new Builds(options, machine);

        assertThat(versions(builds.current())).containsExactly("app", "two");
        assertThat(versions(builds.baseline("main").build().orElseThrow())).containsExactly("app", "one");
    }

    @Test
    void aPluginIsBuiltFirstAndOnceEvenIfItsCommitIsCached() throws Exception {
        Repository.jar(file("app.jar"), "app", ClassPath.DRYDOCK);
        repository.commit("one");
        Files.writeString(file(".gitignore"), "plugin.jar");
        repository.commitAll("ignoring");
        Builds builds = new Builds(
                new BuildOptions(
                        repository.folder(),
                        Optional.empty(),
                        Optional.of("rm -f old.jar; cp bench.jar plugin.jar"),
                        true,
                        List.of(Path.of("plugin.jar")),
                        List.of(),
                        note -> {}),
                new BuildHost(place.resolve("kept"), Optional.empty(), List.of(file("app.jar")), "", Optional.empty()));
        for (int time = 0; time < 2; time++) {
            Files.deleteIfExists(file("plugin.jar"));

            builds.makePlugins(Optional.empty());

            assertThat(file("plugin.jar")).exists();
            builds.baseline("HEAD");
        }

        Repository.jar(file("old.jar"), "stale");
        builds.makePlugins(Optional.of("old.jar"));
        assertThat(versions(builds.baseline("old.jar").build().orElseThrow())).containsExactly("app", "stale");
        Files.delete(file("plugin.jar"));
        assertThat(versions(builds.current())).containsExactly("app", "one");
        assertThat(file("plugin.jar")).doesNotExist();
    }

    @Test
    void otherOptionsLeaveThePluginsAsTheyAre() throws Exception {
        Repository.jar(file("app.jar"), "app", ClassPath.DRYDOCK);
        for (String name : List.of("methods", "first", "second", "old")) {
            Repository.jar(file(name + ".jar"), name);
        }
        BuildHost machine =
                new BuildHost(place.resolve("kept"), Optional.empty(), List.of(file("app.jar")), "", Optional.empty());
        List<String> notes = new java.util.ArrayList<>();
        List<Path> plugins = List.of(Path.of("first.jar"), Path.of("second.jar"));
        Builds builds = new Builds(
                new BuildOptions(
                        repository.folder(),
                        Optional.of(Path.of("methods.jar")),
                        Optional.empty(),
                        true,
                        plugins,
                        List.of(),
                        notes::add),
                machine);

        assertThat(versions(builds.beside(new Build("methods", List.of(file("methods.jar"))))))
                .containsExactly("app", "first", "second");
        assertThat(versions(builds.baseline("old.jar").build().orElseThrow())).containsExactly("app", "old", "second");
        assertThat(notes)
                .filteredOn(note -> note.contains("both builds use today's"))
                .singleElement()
                .asString()
                .contains("second.jar");
        assertThat(notes).noneMatch(note -> note.contains("in place of"));
        assertThat(versions(builds.current())).containsExactly("app", "methods", "second");
        assertThat(notes).anyMatch(note -> note.startsWith("warning: methods.jar is measured in place of first.jar"));
    }

    private static List<String> versions(Build build) throws IOException {
        List<String> versions = new java.util.ArrayList<>();
        for (Path jar : build.classPath()) {
            versions.add(Jars.text(jar, Build.BENCHMARK_LIST));
        }
        return versions;
    }
}
