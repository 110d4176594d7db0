package dev.drydock.player.scene;

import dev.drydock.player.Player;
import dev.drydock.player.Situation;
import dev.drydock.player.own.OwnPlay;
import dev.drydock.protocol.Message;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Opens plays and trials for tests, and reads their scenes. */
final class Seen {
    private Seen() {}

    /** Plays commands that are separated by semicolons. */
    static Course play(String commands) {
        OwnPlay play = OwnPlay.open(Protocols.builtIn(), "$ " + commands.replace("; ", "\n$ ") + "\n");
        return course(play, play.protocol());
    }

    private static <S, M extends Message, O extends Record> Course course(OwnPlay play, ProtocolSpec<S, M, O> spec) {
        return Course.of(play.tape(), spec.provider(), spec.options());
    }

    /** Simulates the first trial of a scenario. */
    static Player trial(String yaml) {
        Player player = new Player(Protocols.builtIn(), name -> name);
        player.open(new Situation.OfTrial(
                "test.yaml",
                new ScenarioText("test.yaml", yaml),
                List.of(),
                1,
                1,
                OptionalLong.empty(),
                Optional.empty(),
                OptionalInt.empty()));
        player.advance(() -> false);
        return player;
    }

    /** Returns the maps in a list of a map. */
    static List<Map<?, ?>> maps(Object map, String key) {
        List<Map<?, ?>> maps = new ArrayList<>();
        ((List<?>) ((Map<?, ?>) map).get(key)).forEach(each -> maps.add((Map<?, ?>) each));
        return maps;
    }

    /** Returns a node, from 1, at the end of a play. */
    static Map<?, ?> node(Course course, int number) {
        return maps(course.scene(course.tape().count(), 0, 10), "nodes").get(number - 1);
    }

    /** Returns the titles, reasons and actions of all steps. */
    static List<String> lines(Course course) {
        List<String> lines = new ArrayList<>();
        for (int position = 1; position <= course.tape().count(); position++) {
            Map<?, ?> last = (Map<?, ?>) course.scene(position, 0, 0).get("last");
            lines.add((String) last.get("title"));
            ((List<?>) last.get("why")).forEach(line -> lines.add((String) line));
            ((List<?>) last.get("does")).forEach(line -> lines.add((String) line));
        }
        return lines;
    }
}
