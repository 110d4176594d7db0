package dev.drydock.check.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptTest {

    private static final Path COPIES = Path.of("src", "test", "resources", "scripts", "copies.txt");

    /** The script contains every command. */
    @Test
    void happensAsWritten() throws IOException {
        ScriptFile.verify(new CopiesWords(), COPIES);
    }

    @Test
    void theFirstDifferenceIsShown(@TempDir Path folder) throws IOException {
        Path changed = folder.resolve("changed.txt");
        Files.writeString(changed, Files.readString(COPIES).replaceFirst("n1 is leader", "n1 is king"));
        assertThatThrownBy(() -> ScriptFile.verify(new CopiesWords(), changed))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("n1 is leader in term 1");
    }

    @Test
    void playingAPlayedScriptAgainChangesNothing() {
        String once = Script.run(new CopiesWords(), List.of("# A write.", "$ group 1", "$ start", "", "$ write n1 x"));
        assertThat(Script.run(new CopiesWords(), once.lines().toList())).isEqualTo(once);
    }

    @Test
    void saysWhichLineMakesNoSense() {
        assertRefuses("$ begin: a script must begin with $ group", "$ begin");
        assertRefuses("$ jump: unknown command", "$ group 3", "$ jump");
        assertRefuses("$ start x: there is no node 'x'; the nodes are n1 to n3", "$ group 3", "$ start x");
        assertRefuses("$ crash n7: there is no n7; the nodes are n1 to n3", "$ group 3", "$ crash n7");
        assertRefuses("$ timeout n1 tea: unknown timer 'tea'", "$ group 3", "$ timeout n1 tea");
        assertRefuses("$ deliver-one n1 n2: there is no such message in flight", "$ group 3", "$ deliver-one n1 n2");
        assertRefuses("$ again n1 4: there is no such request", "$ group 3", "$ again n1 4");
        assertRefuses("$ administer n1 dance: unknown operator command", "$ group 3", "$ administer n1 dance");
        assertRefuses("$ write n1: an argument is missing", "$ group 3", "$ write n1");
        assertRefuses("$ pass soon: expected a number, not 'soon'", "$ group 3", "$ pass soon");
    }

    private static void assertRefuses(String message, String... lines) {
        assertThatThrownBy(() -> Script.run(new CopiesWords(), List.of(lines)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }
}
