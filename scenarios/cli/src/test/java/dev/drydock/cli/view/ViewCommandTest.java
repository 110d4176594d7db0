package dev.drydock.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.Done;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.EnvironmentException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ViewCommandTest {
    @TempDir
    private Path home;

    @Test
    void wrongOptionsAreRefusedBeforeAnythingIsServed() {
        assertThat(Done.drydock("view", "--port", 70_000))
                .isEqualTo(new Done(Exit.WRONG_INPUT, "", "drydock: --port must be between 0 and 65535, not 70000\n"));
        assertThat(Done.drydock("view", "--at", "3s").err()).contains("need a scenario");
        assertThat(Done.drydock("view", "--message", 3).err()).contains("need a scenario");
        assertThat(Done.drydock("view", "--trial", 3).err()).contains("need a scenario");
        assertThat(Done.drydock("view", "leader-crash-five-regions", "--at", "soon")
                        .status())
                .isEqualTo(Exit.WRONG_INPUT);
    }

    @Test
    void aCheckoutWithoutThePageSaysHowToBuildIt() {
        assertThatThrownBy(() -> LabPage.in(home))
                .isInstanceOf(EnvironmentException.class)
                .hasMessageContaining("./mvnw package -DskipTests in " + home);
    }

    @Test
    void thePageLearnsWhatToOpen() throws Exception {
        Files.writeString(home.resolve("lab.html"), "<!DOCTYPE html>\n<html><head>\n<title>Lab</title>");
        LabPage page = LabPage.in(home);

        assertThat(new String(page.opening(Optional.empty()), StandardCharsets.UTF_8))
                .contains("<head>\n<meta name=\"drydock-view\" content=\"\">\n<title>");
        assertThat(new String(page.opening(Optional.of(Map.of("script", "$ start"))), StandardCharsets.UTF_8))
                .containsPattern("content=\"#p[A-Za-z0-9_-]{10,}\"");
    }
}
