package dev.drydock.cli.view;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.player.PlayerDesk;
import dev.drydock.player.Situation;
import dev.drydock.player.lecture.Chapters;
import dev.drydock.player.story.Lesson;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.report.text.JsonMap;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the page opens at first.
 *
 * @param file of the scenario
 * @param files finds the files of the scenario with a path
 * @param situation in the form that links hold
 * @param live the recorded run, if it was a live one, which cannot be simulated again
 */
record ViewedRun(
        String file, Function<String, ScenarioFiles> files, Map<String, Object> situation, Optional<GivenRun> live) {
    /** The key of a situation that only the server can open: a live run of which the record is shown. */
    static final String RECORDED = "recorded";

    private static final double NANOS_PER_SECOND = 1e9;

    /** A story, a script or a protocol of which a new group starts, as {@code drydock play} finds them. */
    static ViewedRun of(Situation.OfScript script) {
        Map<String, Object> situation = JsonMap.of("script", script.text(), "name", script.name());
        script.scenario().ifPresent(continued -> situation.put("scenario", continued.text()));
        ScenarioText scenario = script.scenario().orElse(new ScenarioText(script.name(), ""));
        return new ViewedRun(scenario.name(), files(scenario, List.of(scenario.name())), situation, Optional.empty());
    }

    static ViewedRun of(GivenScenario given, ScenarioOptions options, Long seed, int variant, int trial, Long atNanos) {
        Optional<GivenRun> live =
                given.run().filter(run -> new LiveFiles(run.folder()).live().isPresent());
        if (live.isPresent() && (seed != null || options.changesScenario())) {
            throw new InputException(live.get().folder().path()
                    + " is a live run, whose record cannot be changed: leave out --seed, --set and --model, or view its"
                    + " simulation in "
                    + new LiveFiles(live.get().folder()).simulated().path());
        }
        Map<String, Object> situation = JsonMap.filled(
                "scenario",
                given.text().text(),
                "name",
                given.shortest(),
                "settings",
                given.repeatable(options.changedValues(seed)),
                "variant",
                variant,
                "trial",
                trial,
                "at",
                atNanos == null ? null : atNanos / NANOS_PER_SECOND,
                RECORDED,
                live.isPresent() ? true : null);
        // The report of a stored run calls its scenario as the record does.
        List<String> paths = Stream.concat(
                        Stream.of(given.file().toString()),
                        given.run().map(run -> run.record().file()).stream())
                .toList();
        return new ViewedRun(
                given.file().toString(), files(given.textWith(options.parsed(List.of())), paths), situation, live);
    }

    private static Function<String, ScenarioFiles> files(ScenarioText scenario, List<String> paths) {
        return path -> paths.contains(path) ? scenario.files() : ScenarioFiles.beside(path);
    }

    /** Returns the same trial with the way of a message, such as {@code orders/17}. */
    ViewedRun withMessage(String message) {
        return with("message", message, "queues: leave out --message");
    }

    /** Returns the same trial with the nodes of one shard. */
    ViewedRun withShard(int shard) {
        return with("shard", shard, "shards: leave out --show-shard");
    }

    private ViewedRun with(String key, Object value, String notLive) {
        if (live.isPresent()) {
            throw new InputException(live.get().folder().path() + " is a live run, which has no " + notLive);
        }
        Map<String, Object> chosen = new LinkedHashMap<>(situation);
        chosen.put(key, value);
        return new ViewedRun(file, files, chosen, live);
    }

    /** Throws an exception if the page could not open it, so that the terminal says why. */
    void check(Protocols protocols) {
        if (live.isPresent()) {
            recorded();
        } else if (situation.get("script") instanceof String script) {
            Lesson lesson = Lesson.read(script);
            Chapters.play(protocols, lesson, lesson.chapter(1), this::scenario);
        } else {
            new PlayerDesk(protocols, name -> file, files).open(situation);
        }
    }

    /** Returns a scenario that the script names; the one whose trial it continues has been read already. */
    private ScenarioText scenario(String name) {
        return situation.get("scenario") instanceof String text
                ? new ScenarioText(file, text, files.apply(file))
                : GivenScenario.named(name).text();
    }

    /** Returns the record of the live run. */
    RecordedRun recorded() {
        return RecordedRun.of(live.orElseThrow(), (int) situation.get("variant"), (int) situation.get("trial"));
    }
}
