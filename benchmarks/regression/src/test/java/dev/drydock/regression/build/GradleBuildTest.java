package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.regression.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A build that, like Gradle, writes only the jars whose content changes, unless an init script says otherwise. */
@Tag("process")
class GradleBuildTest {
    private Repository repository;

    @BeforeEach
    void create(@TempDir Path place) throws IOException {
        repository = Repository.in(place);
        Files.writeString(file("build.gradle"), "1.0");
        Files.writeString(file(".gitignore"), "build/\n");
        Files.writeString(file("gradlew"), """
                #!/bin/sh
                [ "$3" = -I ] && grep -q 'upToDateWhen { false }' "$4" && same=false || same='cmp -s'
                for source in */source.jar; do
                  libs=$(dirname "$source")/build/libs
                  jar=$libs/x-$(cat build.gradle)-jmh.jar
                  mkdir -p "$libs" && { $same "$source" "$jar" || cp "$source" "$jar"; }
                done
                """);
        assertThat(file("gradlew").toFile().setExecutable(true)).isTrue();
        Repository.jar(file("a/source.jar"), "one");
        repository.commitAll("one");
        current(null);
        Files.setLastModifiedTime(file("a/build/libs/x-1.0-jmh.jar"), FileTime.fromMillis(0));
    }

    private Path file(String name) {
        return repository.folder().resolve(name);
    }

    private Build current(String jar) {
        return new Builds(repository.options(repository.folder(), null, jar), repository.machine()).current();
    }

    @Test
    void aModuleCountsWhetherOrNotItsJarIsWritten() throws IOException {
        Repository.jar(file("b/source.jar"), "two");

        for (int run = 0; run < 2; run++) {
            assertThatThrownBy(() -> current(null)).isInstanceOf(SeveralJarsException.class);
        }
    }

    @Test
    void theJarOfAModuleThatIsNotBuiltIsOutdated() throws IOException {
        Repository.jar(file("b/source.jar"), "two");
        Files.move(file("a/source.jar"), file("a/Source.java"));

        assertThat(Jars.text(current(null).classPath().getFirst(), Build.BENCHMARK_LIST))
                .isEqualTo("two");
        current("a/build/libs/x-1.0-jmh.jar");
        assertThat(repository.notes()).anyMatch(note -> note.contains("was not rebuilt"));
    }

    @Test
    void theJarOfAnEarlierVersionNeverCounts() throws IOException {
        Files.writeString(file("build.gradle"), "1.1");
        Repository.jar(file("a/source.jar"), "two");

        for (int run = 0; run < 2; run++) {
            assertThat(Jars.text(current(null).classPath().getFirst(), Build.BENCHMARK_LIST))
                    .isEqualTo("two");
        }
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "a/build/libs/x-1.0-jmh.jar")
    void aJarThatNeedsNoChangeIsThatOfTheCommit(String jar) throws IOException {
        assertThat(repository.git("rev-parse", "HEAD")).startsWith(current(jar).name());
        assertThat(repository.notes()).noneMatch(note -> note.startsWith("warning"));
    }
}
