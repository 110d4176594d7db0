package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a build reads although git does not show it, or overlooks although git does. */
@Tag("process")
class BuildInputsTest {
    private Repository repository;

    @BeforeEach
    void create(@TempDir Path place) throws IOException {
        repository = Repository.in(place);
    }

    private Path file(String name) throws IOException {
        Path file = repository.folder().resolve(name);
        Files.createDirectories(file.getParent());
        return file;
    }

    private Builds builds(String command) {
        return new Builds(repository.options(command), repository.machine());
    }

    private static String descriptor(String coordinates) {
        return "#Generated\r\ngroupId=%s\r\nartifactId=%s\r\nversion=%s\r\n"
                .formatted((Object[]) coordinates.split(":"));
    }

    /** Writes a jar with benchmarks and the descriptor of an artifact. */
    private void jarWith(String name, String coordinates) throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file(name)))) {
            for (String entry :
                    new String[] {"META-INF/BenchmarkList", ClassPath.JMH, "META-INF/maven/g/a/pom.properties"}) {
                jar.putNextEntry(new ZipEntry(entry));
                jar.write(descriptor(coordinates).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** The project in lib/ is org:lib, and its build may leave a jar or a note. A fixture has the name of another library. */
    @ParameterizedTest
    @CsvSource({
        "org:lib:1, nothing, 1, 3, 3",
        "org:lib:1, jar, 1, 0, 1",
        "org:lib:1, note, 1, 0, 1",
        "org:lib:1, jar, 2, 3, 3",
        "org:lib:1, note, 2, 3, 3",
        "org:lib:1-SNAPSHOT, jar, 1-SNAPSHOT, 0, 1",
        "com:lib:1, nothing, 1, 0, 1",
        "com:lib:1-SNAPSHOT, jar, 1-SNAPSHOT, 0, 3",
        "org:fixture:1, nothing, 1, 0, 1"
    })
    void onlyWhatABuildHasMadeIsItsOwn(String packed, String left, String version, int warnings, int built)
            throws Exception {
        String parent = "<parent><groupId>org</groupId><artifactId>base</artifactId></parent>";
        Files.writeString(
                file("lib/pom.xml"),
                "<!-- <groupId>com</groupId> -->" + parent
                        + "<artifactId>lib</artifactId><dependencies><groupId>com</groupId>");
        Files.writeString(file("lib/src/it/pom.xml"), parent + "<artifactId>fixture</artifactId>");
        Files.writeString(file(".gitignore"), "target/");
        jarWith("bench.jar", packed);
        jarWith("jar", "org:lib:" + version);
        Files.writeString(file("note"), descriptor("org:lib:" + version));
        repository.commitAll("one");
        String place = left.equals("jar") ? "lib.jar" : "maven-archiver/pom.properties";
        Builds builds = builds(
                "mkdir -p lib/target/maven-archiver; cp " + left + " lib/target/" + place + "; " + Repository.BUILD);

        builds.baseline("HEAD");
        builds.baseline("HEAD");
        builds.current();

        assertThat(repository.built()).isEqualTo(built);
        assertThat(repository.notes())
                .filteredOn(note -> note.startsWith("warning"))
                .hasSize(warnings)
                .allMatch(note -> note.contains("(1 of lib/pom.xml)"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1-SNAPSHOT | app | 1-SNAPSHOT                                     | 1
            1-SNAPSHOT | app | ${project.version}                             | 1
            1-SNAPSHOT | lib | 2                                              | 1
            1          | lib | ${project.version}                             | 1
            1-SNAPSHOT | lib | 1-SNAPSHOT                                     | 2
            1-SNAPSHOT | lib | ${project.version}                             | 2
            1          | lib | ${lib}</version><lib>2-SNAPSHOT</lib><version> | 2
            1          | lib | ${lib}</version><lib>[2.0,)</lib><version>     | 2
            1          | lib | (,1.0],[1.2,2.0)                               | 2
            1          | lib | [${least} , 2.0)                               | 2
            1          | lib | RELEASE                                        | 2
            1          | lib | [2.0]                                          | 1
            1          | lib | 2</version><jdk>[9,)</jdk><version>            | 1
            1          | lib | 2</version><rules><version>[3.9,)</rules>      | 1
            1          | lib | 2<!-- 3-SNAPSHOT -->                           | 1
            """)
    void aCommitIsBuiltEachTimeIfALibraryMayChange(String own, String artifact, String version, int built)
            throws Exception {
        String named = "<artifactId>%s</artifactId>\n<version>%s</version>";
        Files.writeString(file("pom.xml"), named.formatted("app", own) + named.formatted(artifact, version));
        repository.commit("one");

        repository.builds().baseline("HEAD");
        repository.builds().baseline("HEAD");

        assertThat(repository.built()).isEqualTo(built);
    }

    private Builds maven(String script) throws IOException {
        assertThat(Files.writeString(file("mvnw"), script).toFile().setExecutable(true))
                .isTrue();
        return new Builds(repository.options(repository.folder(), null, null), repository.machine());
    }

    /** An earlier "mvn install" has left the library's jar and note. A reproducible build does not write them again. */
    @ParameterizedTest
    @CsvSource({
        "false, false, false, 1",
        "false, true, false, 0",
        "false, true, true, 1",
        "true, false, false, 0",
        "true, false, true, 1"
    })
    void whatAnEarlierBuildHasLeftIsNotItsOwn(boolean command, boolean listed, boolean edited, int warnings)
            throws Exception {
        Files.writeString(file("pom.xml"), listed ? "<profiles><module>lib</module></profiles>" : "");
        Files.writeString(file("lib/pom.xml"), "<groupId>org</groupId><artifactId>lib</artifactId>");
        Files.writeString(file("lib/src/main/java/Lib.java"), "");
        Files.writeString(file("lib/target/maven-archiver/pom.properties"), descriptor("org:lib:1"));
        Files.copy(file("lib/pom.xml"), file("target/classes/META-INF/maven/org/lib/pom.xml"));
        jarWith("lib/target/lib.jar", "org:lib:1");
        jarWith("bench.jar", "org:lib:1");
        Files.setLastModifiedTime(
                file(edited ? "lib/target/lib.jar" : "lib/src/main/java/Lib.java"), FileTime.fromMillis(0));
        String build = "cp bench.jar target/benchmarks.jar";

        (command ? builds(build) : maven(build)).current();

        assertThat(repository.notes())
                .filteredOn(note -> note.startsWith("warning"))
                .hasSize(warnings)
                .allMatch(note -> note.contains("(1 of lib/pom.xml)"));
    }

    /** Like old plugins, the build makes only what is missing. */
    @ParameterizedTest
    @CsvSource({
        "src/main/java/p/A.java, classes/p/A.class",
        "src/test/java/p/A.java, test-classes/p/A.class",
        "src/main/resources/p/a.txt, classes/p/a.txt",
        "src/test/resources/a.txt, test-classes/a.txt"
    })
    void mavenMakesEverySourceOfAModuleAgain(String source, String output) throws Exception {
        Files.writeString(file("pom.xml"), "<module>src/app</module>");
        Files.writeString(file("src/app/pom.xml"), "");
        Repository.jar(file("src/app/" + source), "two");
        Repository.jar(file("src/app/target/" + output), "one");
        Path unpacked = Files.writeString(file("src/app/target/" + output).resolveSibling("Unpacked.class"), "");
        Builds builds =
                maven("cd src/app/target; [ -e %2$s ] || cp ../%1$s %2$s; cp %2$s app.jar".formatted(source, output));

        assertThat(Jars.text(builds.current().classPath().getFirst(), ClassPath.JMH))
                .isEqualTo("two");
        assertThat(unpacked).exists();
    }
}
