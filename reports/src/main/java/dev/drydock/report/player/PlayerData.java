package dev.drydock.report.player;

import dev.drydock.record.RunRecord;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import java.util.List;
import java.util.stream.IntStream;

/** What the page's script needs to open a trial of the run in the player. The page itself has the scenario. */
public final class PlayerData {
    /** The id of the page's element with these data. */
    public static final String ID = "player-data";

    private PlayerData() {}

    /** Returns JSON that is safe inside a script element. */
    public static String of(RunRecord run, PlayerCommand command) {
        return JsonText.inScript(JsonMap.of(
                "name", run.file(),
                // The stored scenario of a search lists its points, which the user's settings could replace.
                "settings", run.search() == null ? command.settings() : List.of(),
                "plugin", command.needsPlugin(),
                "commands",
                        IntStream.range(0, run.variants().size())
                                .mapToObj(variant -> command.of(run, variant))
                                .toList()));
    }
}
