package dev.drydock.cli.play.homework;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegressionReportTest {
    private static final String MENDED = """
            # regression: Election Safety
            $ group 3 preVote=false checkQuorum=false
            $ start
            $ timeout n1 election
            $ deliver n1 n2
            $ deliver n2 n1
            $ crash n2
            $ start n2
            $ timeout n3 election
            $ deliver n3 n2
            $ deliver n2 n3
            $ expect not broken
            """;

    @TempDir
    private Path folder;

    private Path save(String name, String script) throws IOException {
        return Files.writeString(folder.resolve(name), script);
    }

    @Test
    void severalScriptsFailIfOneDoes() throws IOException {
        Path mended = save("a.txt", MENDED);
        Path bug = save("b.txt", MENDED.replace("checkQuorum=false", "mistake=forgets-vote"));
        assertThat(drydock("play", mended, "--check"))
                .isEqualTo(new Done(Exit.OK, "Passed. No invariant is broken. 8 commands played, none skipped.\n", ""));
        Done both = drydock("play", mended, bug, "--check");
        assertThat(both.status()).isEqualTo(Exit.FAILED);
        assertThat(both.out())
                .startsWith("Failed. 2 regression scripts: 1 passed, 1 failed.")
                .contains("Line 11: the protocol breaks Election Safety", "drydock play " + bug);
        assertThat(drydock("play", folder, "--check", "--json").out()).contains("\"line\" : 11", "\"passed\" : false");
    }

    @Test
    void whatCannotBeCheckedDoesNotPass() throws IOException {
        assertThat(drydock("play", folder, "--check").status()).isEqualTo(2);
        save("a.txt", MENDED);
        save("b.txt", "$ group 3\n$ start\n");
        save("c.txt", MENDED.replace("$ group", "$ protocol gone\n$ group"));
        Done done = drydock("play", folder, "--check");
        assertThat(done.status()).isEqualTo(Exit.FAILED);
        assertThat(done.out()).startsWith("Not checked. 3 regression scripts: 1 passed, 2 not checked.");
    }
}
