package dev.drydock.lab.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoldersTest {
    @ParameterizedTest
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the browser's paths are those of Unix")
    @ValueSource(strings = {"", ".", "/", "a.csv", "./a/./b", "a/..", "../../a", "a/../../b", "/../a", "/a/b/../c"})
    void pathsAreNormalizedAsOnTheJvm(String name) {
        assertThat(Folders.normalize(Path.of(name))).isEqualTo(Path.of(name).normalize());
    }
}
