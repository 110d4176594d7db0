package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.BuildNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecipeTest {
    @TempDir
    Path place;

    private Path with(String folder, String... files) throws IOException {
        Path project = Files.createDirectories(place.resolve(folder));
        for (String file : files) {
            Files.writeString(project.resolve(file), "");
            assertThat(project.resolve(file).toFile().setExecutable(true)).isTrue();
        }
        return project;
    }

    private static String command(Path folder) {
        return Recipe.of(folder).map(Recipe::command).orElse("");
    }

    @Test
    void whatTheFilesSuggest() throws IOException {
        assertThat(command(with("maven", "pom.xml")))
                .isEqualTo("mvn -B -q -DskipTests -Dmaven.jar.forceCreation -Djar.forceCreation package");
        assertThat(command(with("wrapper", "pom.xml", "mvnw"))).startsWith("./mvnw ");
        assertThat(command(with("gradle", "build.gradle.kts"))).isEqualTo("gradle -q jmhJar");
        assertThat(command(with("gradlew", "settings.gradle", "gradlew"))).isEqualTo("./gradlew -q jmhJar");
        assertThat(command(with("nothing", "Makefile"))).isEmpty();
    }

    @Test
    void processorsAreTurnedOnWhereTheJdkNoLongerFindsThem() throws IOException {
        Path project = with("maven", "pom.xml");
        Recipe usual = Recipe.of(project).orElseThrow();
        assertThat(usual.withProcessors(project, () -> 25)).isEqualTo(usual);

        Files.writeString(with("maven/jmh").resolve("pom.xml"), "<artifactId>jmh-generator-annprocess</artifactId>");
        assertThat(usual.withProcessors(project, () -> 25))
                .as("it is no module")
                .isEqualTo(usual);

        Files.writeString(project.resolve("pom.xml"), "<module>a/b/c</module>");
        Files.writeString(
                with("maven/a/b/c").resolve("pom.xml"),
                "<parent><relativePath>../../../pom.xml</relativePath></parent><module>../../../jmh</module>");
        Files.writeString(with("maven/.cache/clone").resolve("pom.xml"), "<proc>none</proc>");
        assertThat(usual.withProcessors(project, () -> 25).command()).contains("-proc:full", usual.command());
        assertThat(usual.withProcessors(project, () -> 22)).isEqualTo(usual);

        Files.writeString(project.resolve("pom.xml"), "<module>jmh</module><!--\n<annotationProcessorPaths/> -->");
        assertThat(usual.withProcessors(project, () -> 25).command()).contains("-proc:full");

        Files.writeString(project.resolve("pom.xml"), "<module>jmh</module><annotationProcessorPaths/>");
        assertThat(usual.withProcessors(project, () -> 25)).isEqualTo(usual);
    }

    @Test
    void aNestedGradleBuildWithBenchmarksIsBuiltAloneByTheWrapperAroundIt() throws IOException {
        Path top = with("top", "gradlew", ".git");
        Files.writeString(top.resolve("settings.gradle"), "includeBuild 'lib'");
        Path nested = with("top/lib", "settings.gradle");
        assertThat(Recipe.project(nested, top)).contains(top);

        Files.writeString(with("top/lib/a").resolve("build.gradle"), "plugins { id 'me.champeau.jmh' }");
        assertThat(Recipe.project(nested.resolve("a"), top)).contains(nested);
        assertThat(command(nested)).isEqualTo("../gradlew -q jmhJar");
        assertThat(command(with("top/clone", "settings.gradle", ".git"))).isEqualTo("gradle -q jmhJar");
    }

    @Test
    void aModuleIsBuiltWithItsProject() throws IOException {
        Path top = with("top", "pom.xml");
        Path module = with("top/queue", "pom.xml");
        Path sources = with("top/queue/src/main/java");
        Path other = with("top/docs/tool", "pom.xml");

        assertThat(Recipe.project(sources, place)).contains(top);
        assertThat(Recipe.project(module, module)).contains(module);
        assertThat(Recipe.project(other, place)).contains(other);
        assertThat(Recipe.project(with("plain"), place)).isEmpty();
    }

    @Test
    void aModuleMayBeBelowAPlainFolder() throws IOException {
        Files.writeString(with("maven").resolve("pom.xml"), "<module>libs/queue</module>");
        Files.writeString(with("gradle").resolve("settings.gradle.kts"), "include(\":libs:queue\")");
        with("maven/libs/queue", "pom.xml");
        with("maven/libs/que", "pom.xml");
        with("gradle/libs/queue", "build.gradle.kts");

        assertThat(Stream.of("maven/libs/queue", "gradle/libs/queue", "maven/libs/que"))
                .map(module -> Recipe.project(place.resolve(module), place).orElseThrow())
                .containsExactly(place.resolve("maven"), place.resolve("gradle"), place.resolve("maven/libs/que"));
    }

    @Test
    void otherProjectsAreBuiltWithTheJdkOfTheUser() {
        BuildHost usual = new BuildHost(place, Optional.empty(), java.util.List.of(), "/ours", Optional.of("/theirs"));

        assertThat(usual.environment(place)).isEqualTo(Map.of("JAVA_HOME", "/theirs"));
    }

    @Test
    void theFolderForCaches() {
        assertThat(BuildHost.caches("/caches", "/home/me")).isEqualTo(Path.of("/caches"));
        assertThat(BuildHost.caches("relative", "/home/me")).isEqualTo(Path.of("/home/me/.cache"));
        assertThat(BuildHost.caches("", "/home/me")).isEqualTo(Path.of("/home/me/.cache"));
    }

    @Test
    void namesCanBeTakenApart() {
        assertThat(BuildNames.of("728fead")).isEqualTo(new BuildNames("728fead", "", false));
        assertThat(BuildNames.of(BuildNames.ofFile("a@b/new.jar", "1f3c9a2e55")))
                .isEqualTo(new BuildNames("a@b/new.jar", "1f3c9a2e", false));
        assertThat(BuildNames.of(BuildNames.changed("728fead", "1f3c9a2e55")))
                .isEqualTo(new BuildNames("728fead", "1f3c9a2e", true));
    }
}
