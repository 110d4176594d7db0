package dev.drydock.player;

import dev.drydock.player.own.Choice;
import dev.drydock.player.own.Outlook;
import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.own.TrialMoment;
import dev.drydock.player.scene.Course;
import dev.drydock.player.scene.Overview;
import dev.drydock.player.story.Story;
import dev.drydock.player.story.StoryJson;
import dev.drydock.player.story.WrongLine;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.CommandLineText;
import dev.drydock.report.text.JsonMap;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** A play in which a person decides what happens, as pages and terminals see it. */
final class PlayByHand implements Play {
    private final OwnPlay play;

    /** How a command names the script while it is as it was opened; empty if it has no name. */
    private final String name;

    private final int chapter;
    private final String opened;
    private Course course;

    /** @param chapter of the script with that name, from 1 */
    PlayByHand(OwnPlay play, String name, int chapter) {
        this.chapter = chapter;
        this.play = play;
        this.name = name;
        this.opened = play.script();
    }

    OwnPlay play() {
        return play;
    }

    @Override
    public boolean advance(BooleanSupplier sliceIsOver) {
        return false;
    }

    @Override
    public double share() {
        return 1;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Each replay has a tape of its own.
    public Course course() {
        if (course == null || course.tape() != play.tape()) {
            course = course(play.tape(), play.protocol());
        }
        return course;
    }

    private static <S, M extends Message, O extends Record> Course course(Tape tape, ProtocolSpec<S, M, O> protocol) {
        return Course.of(tape, protocol.provider(), protocol.options());
    }

    @Override
    public Map<String, Object> overview() {
        Tape tape = course().tape();
        Story story = play.story();
        String protocol = play.protocol().provider().name();
        Map<String, Object> overview = Overview.of(tape, tape.lastTime());
        overview.put("kind", "own");
        String group = CountText.of(tape.nodes(), "node") + " with " + protocol;
        overview.put("title", story.title().isEmpty() ? group : story.title());
        overview.put("protocol", protocol);
        List<Object> nodes = new ArrayList<>();
        for (int node = 1; node <= tape.nodes(); node++) {
            nodes.add(JsonMap.of("name", "n" + node, "place", ""));
        }
        overview.put("nodes", nodes);
        overview.put("bands", List.of());
        overview.put("remarks", play.remarks());
        overview.put("mistake", play.mistake().map(StoryJson::of).orElse(null));
        overview.put("cuts", cuts());
        overview.put(
                "warnings", play.warnings().stream().map(WrongLine::getMessage).toList());
        overview.put("story", story.parts().isEmpty() ? null : StoryJson.of(story));
        overview.put("goal", play.attempt().map(StoryJson::of).orElse(null));
        return overview;
    }

    /** For each time that a link is cut in one direction, the positions between which it is; -1 if it stays so. */
    private List<Map<String, Object>> cuts() {
        List<Map<String, Object>> all = new ArrayList<>();
        Map<Outlook.Cut, Map<String, Object>> open = new LinkedHashMap<>();
        for (int number = 0; number <= play.lastFrame(); number++) {
            Outlook frame = play.frame(number);
            for (Outlook.Cut cut : List.copyOf(open.keySet())) {
                if (!frame.cuts().contains(cut)) {
                    open.remove(cut).put("until", frame.position());
                }
            }
            for (Outlook.Cut cut : frame.cuts()) {
                if (!open.containsKey(cut)) {
                    open.put(
                            cut,
                            JsonMap.of("from", cut.from(), "to", cut.to(), "since", frame.position(), "until", -1));
                    all.add(open.get(cut));
                }
            }
        }
        return all;
    }

    @Override
    public Map<String, Object> scene(int position, long logFrom, int logCount) {
        Map<String, Object> scene = course().scene(position, logFrom, logCount);
        scene.put("own", true);
        List<Choice> choices = play.choices(position);
        // Where the play still was a trial, what came next is known.
        if (!choices.isEmpty()) {
            scene.put("next", choices.stream().map(PlayByHand::next).toList());
        }
        return scene;
    }

    static Map<String, Object> next(Choice choice) {
        return JsonMap.of(
                "text", choice.text(),
                "node", choice.node(),
                "position", -1,
                "command", choice.command(),
                "others", choice.others());
    }

    @Override
    public String command(int position) {
        String script = play.script();
        // A page names a script that continues a trial after the scenario, which does not open the script.
        boolean named = !name.isEmpty()
                && script.equals(opened)
                && TrialMoment.scenarioOf(script).filter(name::equals).isEmpty();
        // Stories open at their first page, and other scripts at their end.
        boolean tells = !play.story().parts().isEmpty() || play.attempt().isPresent();
        String step = (named && tells) || position < play.tape().count() ? " --step " + position : "";
        if (named) {
            return "drydock play " + CommandLineText.quoted(name) + (chapter > 1 ? " --chapter " + chapter : "") + step;
        }
        String commands = script.lines()
                .filter(line -> line.startsWith("$ "))
                .map(line -> line.substring(2).replace(";", "\\;"))
                .collect(Collectors.joining("; "));
        return "drydock play --script " + CommandLineText.quoted(commands) + step;
    }

    @Override
    public PlayByHand takeOver(int position) {
        play.forkAt(position);
        return this;
    }
}
