package dev.drydock.live.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
    @TempDir
    Path folder;

    @Test
    void theFirstProgramOnThePathThatCanRunIsTaken() throws IOException {
        Path text = Files.createFile(Files.createDirectory(folder.resolve("a")).resolve("etcd"));
        Path program = Files.createFile(folder.resolve("etcd"));
        assertThat(program.toFile().setExecutable(true)).isTrue();

        assertThat(Installation.onPath("etcd", text.getParent() + File.pathSeparator + folder, "")
                        .files())
                .containsExactly(program);
    }

    @Test
    void whatIsMissingIsNamedWithItsRemedy() {
        assertThatThrownBy(() -> Installation.onPath("etcd", folder.toString(), "install it"))
                .isInstanceOf(FleetException.class)
                .hasMessage("this live run needs etcd, which is not on the PATH: install it");
        assertThatThrownBy(() -> Installation.of("zookeeper", List.of(folder.resolve("z.jar")), "install it"))
                .isInstanceOf(FleetException.class)
                .hasMessageEndingWith("z.jar is missing: install it");
    }
}
