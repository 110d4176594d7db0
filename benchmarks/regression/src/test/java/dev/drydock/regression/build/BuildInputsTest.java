package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
                        + "<artifactId>l${rest}</artifactId><rest>ib</rest><dependencies><groupId>com</groupId>");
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
            1-SNAPSHOT  | org:app | 1-SNAPSHOT           | 1          | 1
            1-SNAPSHOT  | org:app | ${project.version}   | 1          | 1
            1-SNAPSHOT  | org:lib | 2                    | 1          | 1
            ${other}    | org:lib | 2                    | 1-SNAPSHOT | 1
            1           | org:lib | ${project.version}   | 1-SNAPSHOT | 1
            1           | org:lib | [2.0]                | [9,)       | 1
            1           | org:lib | 2<!-- 3-SNAPSHOT --> | 1          | 1
            1           | org:lib | 2.0.RELEASE          | 1          | 1
            1           | org:lib | ${other}             | ${other}   | 1
            1-SNAPSHOT  | org:lib | 1-SNAPSHOT           | 1          | 2
            1-SNAPSHOT  | org:lib | ${project.version}   | 1          | 2
            ${other}    | org:lib | ${project.version}   | 1-SNAPSHOT | 2
            1           | org:lib | ${other}             | 2-SNAPSHOT | 2
            1           | org:lib | ${other}             | [2.0,)     | 2
            1           | org:lib | (,1.0],[1.2,2.0)     | 1          | 2
            1           | org:lib | [${other} , 2.0)     | 1          | 2
            1           | org:lib | RELEASE              | 1          | 2
            1-SNAPSHOT  | com:app | 1-SNAPSHOT           | 1          | 2
            1           | com:app | [1,2)                | 1          | 2
            1           | org:app | [1,2)                | 1          | 2
            1-SNAPSHOT  | ${project.groupId}:app | ${project.version} | 1 | 1
            """)
    void aCommitIsBuiltEachTimeIfALibraryMayChange(
            String own, String artifact, String version, String property, int built) throws Exception {
        Files.writeString(file("pom.xml"), """
                <groupId>org</groupId><artifactId>app</artifactId><packaging>jar</packaging><version>%s</version><properties><other>%s</other></properties>
                <dependency><groupId>%s</groupId><artifactId>%s</artifactId><scope>test</scope><version> %s </version></dependency>
                <plugin><artifactId>enforcer</artifactId><configuration><version>[3.9,)</version></configuration></plugin>
                """.formatted(
                        own, property, artifact.split(":", -1)[0], artifact.split(":", -1)[1], version));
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
    @CsvSource({"false, false, 1", "false, true, 0", "true, false, 0"})
    void whatAnEarlierBuildHasLeftIsNotItsOwn(boolean command, boolean listed, int warnings) throws Exception {
        Files.writeString(file("pom.xml"), listed ? "<module>src/lib</module>" : "");
        Files.writeString(file("src/lib/pom.xml"), "<groupId>org</groupId><artifactId>lib</artifactId>");
        Files.writeString(file("src/lib/target/maven-archiver/pom.properties"), descriptor("org:lib:1"));
        Files.copy(file("src/lib/pom.xml"), file("target/classes/META-INF/maven/org/lib/pom.xml"));
        jarWith("src/lib/target/lib.jar", "org:lib:1");
        jarWith("bench.jar", "org:lib:1");
        String build = "cp bench.jar target/benchmarks.jar";

        (command ? builds(build) : maven(build)).current();

        assertThat(repository.notes())
                .filteredOn(note -> note.startsWith("warning"))
                .hasSize(warnings)
                .allMatch(note -> note.contains("(1 of src/lib/pom.xml)"));
    }

    /** The project is in a folder named src. */
    @ParameterizedTest
    @CsvSource({
        "jmh, false, true",
        "src/app, false, true",
        "src/jmh, true, true",
        "src/test, false, false",
        ".cache, false, false"
    })
    void jarsAreFoundInModulesButNotAmongFixtures(String module, boolean listed, boolean found) throws Exception {
        Repository.jar(file("src/" + module + "/target/benchmarks.jar"), "one");
        Files.writeString(file("src/" + module + "/pom.xml"), "");
        Files.writeString(file("src/pom.xml"), listed ? "<module>" + module + "</module>" : "");

        assertThat(BenchmarkJars.jars(file("src"))).hasSize(found ? 1 : 0);
    }
}
