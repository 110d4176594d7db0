package dev.drydock.cli.play;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.Player;
import dev.drydock.player.Situation;
import dev.drydock.protocol.InputException;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sessions as people see them, in files that reviewers read. The first line names what is opened; lines that begin with
 * {@code >} are typed. With {@code -Drewrite} the files are written anew.
 */
class SessionTest {
    private static final Path FOLDER = Path.of("src/test/resources/play");
    private static final int WIDTH = 80;

    @ParameterizedTest
    @ValueSource(strings = {"by-hand", "story", "trial", "mistakes", "take-over", "paxos", "seven"})
    void aSessionLooksAsInItsFile(String name) throws IOException {
        Path file = FOLDER.resolve(name + ".txt");
        List<String> lines = Files.readAllLines(file);
        String result = result(lines);
        if (System.getProperty("rewrite") != null) {
            Files.writeString(file, result);
        }

        assertThat(result).isEqualTo(Files.readString(file));
    }

    private static String result(List<String> lines) {
        StringWriter written = new StringWriter();
        PrintWriter out = new PrintWriter(written);
        out.println(lines.getFirst());
        Protocols protocols = Protocols.builtIn();
        Player player = new Player(protocols, name -> name);
        player.open(situation(lines.getFirst(), new Opening(protocols, InputStream.nullInputStream())));
        player.advance(() -> false);
        Session session = new Session(player, new TextStyle(false, true, WIDTH), out, true, "");
        session.begin(-1);
        for (String line : lines) {
            if (line.startsWith(">")) {
                out.println(line);
                try {
                    session.execute(line.substring(1).strip());
                } catch (InputException wrong) {
                    out.println(wrong.getMessage());
                }
            }
        }
        return written.toString();
    }

    @Test
    void commandsThatOpenAPlayAgainNameItsPlugins() {
        Player player = new Player(Protocols.builtIn(), name -> name);
        player.open(Opening.commands("group 3; start"));
        StringWriter written = new StringWriter();
        Session session = new Session(
                player, new TextStyle(false, true, WIDTH), new PrintWriter(written), true, " --plugin my.jar");
        session.begin(-1);

        session.execute("save");

        assertThat(written.toString()).endsWith("drydock play --script 'group 3; start' --plugin my.jar\n");
    }

    private static Situation situation(String opened, Opening opening) {
        if (opened.startsWith("--script ")) {
            return Opening.commands(opened.substring("--script ".length()));
        }
        String[] words = opened.split(" ", 2);
        return opening.script(words[0])
                .map(Situation.class::cast)
                .orElseGet(() -> opening.trial(words[0], List.of(), 1, Integer.parseInt(words[1]), null));
    }
}
