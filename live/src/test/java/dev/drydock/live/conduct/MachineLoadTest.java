package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineLoadTest {
    private static final String BEFORE = "cpu  100 100 100 100 100 100 100 100 0 0\ncpu0 1 1 1 1 1 1 1 1 0 0\n";

    @TempDir
    private Path folder;

    @Test
    void onlyIdleTimeAndWaitingForDisksAreFree() throws IOException {
        assertThat(share("cpu  400 300 200 250 150 100 100 300 0 0\n")).hasValue(0.8);
    }

    @Test
    void countersThatSayNothingGiveNoShare() throws IOException {
        assertThat(share(BEFORE)).isEmpty();
        assertThat(share("")).isEmpty();
        assertThat(share("cpu 900 900 many\n")).isEmpty();
        MachineLoad elsewhere = new MachineLoad(folder.resolve("none"));
        elsewhere.begin();
        elsewhere.end();
        assertThat(elsewhere.busyShare()).isEmpty();
    }

    private OptionalDouble share(String after) throws IOException {
        Path file = Files.writeString(folder.resolve("stat"), BEFORE);
        MachineLoad load = new MachineLoad(file);
        load.begin();
        Files.writeString(file, after);
        load.end();
        return load.busyShare();
    }
}
