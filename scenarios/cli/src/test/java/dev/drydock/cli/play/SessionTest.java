package dev.drydock.cli.play;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.play.homework.GivenLesson;
import dev.drydock.player.Player;
import dev.drydock.player.Situation;
import dev.drydock.player.story.Lesson;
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
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sessions as people see them, in files that reviewers read. The first line names what is opened; lines that begin with
 * {@code >} are typed. With {@code -Drewrite} the files are written anew.
 */
class SessionTest {
    private static final Path FOLDER = Path.of("src/test/resources/play");
    private static final TextStyle STYLE = new TextStyle(false, true, 80);

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"by-hand", "story", "trial", "mistakes", "take-over", "paxos", "seven", "regression"})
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
        Dialogue session = begin(lines.getFirst(), new Screen(out, STYLE, true, ""));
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
        StringWriter written = new StringWriter();
        Dialogue session =
                begin("--script group 3; start", new Screen(new PrintWriter(written), STYLE, true, " --plugin my.jar"));

        session.execute("save");

        assertThat(written.toString()).endsWith("drydock play --script 'group 3; start' --plugin my.jar\n");
    }

    private static Dialogue begin(String opened, Screen screen) {
        Protocols protocols = Protocols.builtIn();
        Opening opening = new Opening(protocols, InputStream.nullInputStream());
        String[] words = opened.split(" ", 2);
        Optional<Situation.OfScript> script =
                words[0].equals("--script") ? Optional.of(Opening.commands(words[1])) : opening.script(words[0]);
        if (script.isPresent()) {
            String name = script.get().name();
            String text = script.get().text();
            GivenLesson given =
                    new GivenLesson(name, Lesson.read(text), protocols, Opening.scenarios(name, () -> text), "");
            LessonSession session =
                    new LessonSession(given, text, screen, Exception::getMessage, screen.out()::println);
            session.begin(Optional.empty(), -1);
            return session;
        }
        Player player = new Player(protocols, name -> name);
        player.open(opening.trial(words[0], List.of(), 1, Integer.parseInt(words[1]), null, null));
        player.advance(() -> false);
        Session session = new Session(player, screen);
        session.begin("", -1);
        screen.out().print("\n" + screen.faint(session.hint()));
        return session;
    }
}
