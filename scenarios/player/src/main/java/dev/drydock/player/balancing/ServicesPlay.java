package dev.drydock.player.balancing;

import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Goal;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Narration;
import dev.drydock.player.story.Passage;
import dev.drydock.player.story.Playable;
import dev.drydock.player.story.Pursuit;
import dev.drydock.player.story.Story;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A chapter about a service. A frame is a moment of one trial, or of two with the same seed. Setting a control simulates
 * them again from their beginning, and keeps the moment.
 */
public final class ServicesPlay implements Playable {
    private static final String INLINE = "the scenario";

    private final Lesson lesson;
    private final Simulator simulator;
    private final Commands commands;
    private final List<Played> played = new ArrayList<>();
    private final List<Frame> frames = new ArrayList<>();
    private final List<WrongLine> warnings = new ArrayList<>();

    /** The text after the last command. */
    private Passage end;

    /** Null without a goal. */
    private Pursuit<Condition> pursuit;

    /** A command, and the frame at which it was given. */
    private record Played(Passage passage, int from) {}

    private ServicesPlay(Lesson lesson, Simulator simulator) {
        this.lesson = lesson;
        this.simulator = simulator;
        this.commands = new Commands(simulator);
    }

    /**
     * Plays a chapter that begins with {@code $ scenario} to its end.
     *
     * @param scenarios finds a scenario by the name in the script; may throw an InputException
     * @throws WrongLine if a line is invalid, or an expectation does not hold
     */
    public static ServicesPlay open(
            Protocols protocols, Lesson lesson, Chapter chapter, Function<String, ScenarioText> scenarios) {
        List<Passage> passages = chapter.commands();
        Passage current = passages.getFirst();
        try {
            ServicesPlay play = new ServicesPlay(lesson, simulator(protocols, current, scenarios));
            play.begin(current);
            for (int i = 0; i < passages.size(); i++) {
                current = passages.get(i);
                if (i > 0) {
                    current.goal().ifPresent(play::pursue);
                    play.add(current);
                }
                // Frames in the middle of the set-up, or of a dragged slider, are simulated when they are shown.
                Passage next = chapter.passages().get(i + 1);
                if (!next.text().isEmpty() || List.of("", "run", "expect").contains(next.verb())) {
                    play.simulate(play.frames.getLast());
                }
            }
            play.end = chapter.passages().getLast();
            play.end.goal().ifPresent(play::pursue);
            return play;
        } catch (InputException wrong) {
            throw current.located(wrong);
        }
    }

    private static Simulator simulator(Protocols protocols, Passage first, Function<String, ScenarioText> scenarios) {
        List<String> words = List.of(first.command().split(" +", -1));
        if (first.body().isEmpty() == (words.size() == 1)) {
            throw new InputException("scenario must have either a name, or lines that begin with | after it");
        }
        if (first.body().isEmpty()) {
            return new Simulator(protocols, scenarios.apply(words.get(1)), words.subList(2, words.size()));
        }
        try {
            return new Simulator(
                    protocols, new ScenarioText(INLINE, String.join("\n", first.body()) + "\n"), List.of());
        } catch (Mistakes wrong) {
            Mistake mistake = wrong.all().getFirst();
            String key = mistake.path().isEmpty() ? "" : mistake.path() + ": ";
            throw new WrongLine(first.line() + mistake.line(), key + mistake.message(), wrong);
        }
    }

    private void begin(Passage first) {
        List<Variant> variants = simulator.written().variants();
        Control choice = Control.choice("variant", Control.VARIANTS);
        for (Variant variant : variants) {
            String label = String.join(", ", variant.settings().values()).replaceAll(" +", " ");
            choice = choice.with(new Control.Option(label, label));
        }
        frames.add(variants.size() == 1 ? Frame.FIRST : Frame.FIRST.with(choice));
        played.add(new Played(first, 0));
        simulator.written().remarks().forEach(remark -> warnings.add(new WrongLine(first.line(), remark.toString())));
    }

    private void pursue(Goal goal) {
        Frame frame = frames.getLast();
        pursuit = new Pursuit<>(
                goal,
                lastFrame(),
                (text, lastReached) -> Condition.read(text, frame, simulator),
                Condition::claim,
                this::holds);
        AllowedControls.validate(goal, frame);
    }

    private boolean holds(Condition condition) {
        return objection(condition).isEmpty();
    }

    private Optional<String> objection(Condition condition) {
        return condition.objection().apply(frames.getLast());
    }

    private void simulate(Frame frame) {
        for (int side = 0; side < frame.sides(); side++) {
            simulator.trial(frame, side);
        }
    }

    private void add(Passage passage) {
        int from = lastFrame();
        append(passage, from, after(from, passage.command().replaceAll(" +", " ")));
    }

    /** Checks a command at a frame and returns the next frame; empty for an expectation that holds. Changes nothing. */
    private Optional<Frame> after(int from, String command) {
        Frame frame = frames.get(from);
        if (pursuit != null && from >= pursuit.from()) {
            AllowedControls.check(pursuit.goal(), command);
        }
        if (!command.split(" ", 2)[0].equals("expect")) {
            return Optional.of(commands.after(frame, command));
        }
        Condition condition = Condition.read(command.substring("expect".length()), frame, simulator);
        condition.objection().apply(frame).ifPresent(objection -> {
            throw new InputException("expected that " + condition.claim() + ", but " + objection);
        });
        return Optional.empty();
    }

    private void append(Passage passage, int from, Optional<Frame> next) {
        played.add(new Played(passage, from));
        next.ifPresent(frames::add);
        if (pursuit != null) {
            pursuit.look(lastFrame(), this::holds);
        }
    }

    @Override
    public void performAt(int frame, String command) {
        String line = command.strip().replaceFirst("^\\$", "").strip().replaceAll("\\s+", " ");
        if (line.isEmpty()) {
            return;
        }
        if (line.equals("undo")) {
            undo();
            return;
        }
        int from = Math.clamp(frame, 0, lastFrame());
        Optional<Frame> next = after(from, line);
        next.ifPresent(this::simulate);
        while (lastFrame() > from) {
            takeBack();
        }
        append(end.before(line), from, next);
        end = Passage.of("");
    }

    @Override
    public void undo() {
        if (pursuit != null && lastFrame() == pursuit.from()) {
            throw new InputException("there is no command after the goal to take back");
        }
        if (played.size() == 1) {
            throw new InputException("there is no command to take back");
        }
        takeBack();
    }

    /** Removes the last command and the text after it. */
    private void takeBack() {
        if (end.goal().isPresent()) {
            pursuit = null;
        }
        Played last = played.removeLast();
        end = last.passage().before("");
        frames.subList(last.from() + 1, frames.size()).clear();
        if (pursuit != null) {
            pursuit.backTo(lastFrame());
        }
    }

    @Override
    public Story story() {
        Narration narration = new Narration();
        played.forEach(each -> narration.add(each.passage(), each.from(), each.from()));
        narration.add(end, lastFrame(), lastFrame());
        return narration.story(lesson);
    }

    @Override
    public int lastFrame() {
        return frames.size() - 1;
    }

    @Override
    public int stepOf(int frame) {
        return frame;
    }

    @Override
    public Map<String, Object> picture(int frame) {
        boolean pursued = pursuit != null && frame >= pursuit.from();
        Map<String, Object> json = new ServicesPicture(
                        frames.get(frame), simulator, name -> pursued && AllowedControls.forbids(pursuit.goal(), name))
                .json();
        json.put("sandbox", pursuit == null && story().parts().isEmpty());
        return json;
    }

    @Override
    public String script() {
        List<Passage> passages = new ArrayList<>();
        played.forEach(each -> passages.add(each.passage()));
        passages.add(end);
        return Passage.script(passages);
    }

    @Override
    public Optional<Attempt> attempt() {
        return Optional.ofNullable(pursuit)
                .map(each -> each.attempt(condition -> objection(condition).orElse(""), lastFrame() - each.from()));
    }

    @Override
    public List<WrongLine> warnings() {
        return List.copyOf(warnings);
    }
}
