package dev.drydock.cli.play;

import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Playable;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A dialogue about a chapter of services, which describes its frames in sentences. */
final class ServiceSession implements ChapterDialogue {
    /** Of a slider with more values, only the range is shown. */
    private static final int MOST_VALUES = 12;

    private final Playable play;
    private final Screen screen;
    private final PrintWriter out;
    private final GoalText goal;
    private StoryText story;
    private int frame = -1;
    private boolean improvised;

    ServiceSession(Playable play, Screen screen) {
        this.play = play;
        this.screen = screen;
        this.out = screen.out();
        this.goal = new GoalText(screen);
        this.story = new StoryText(play.story(), play.attempt(), screen);
    }

    @Override
    public void begin(String heading, int step) {
        Session.checkStep(step, play.stepOf(play.lastFrame()));
        out.print(heading);
        if (step >= 0) {
            go(frameOf(step));
            return;
        }
        goOn();
        while (!screen.converses() && goesOn()) {
            goOn();
        }
    }

    private boolean goesOn() {
        return story.asks() || story.hasNext(frame) || frame < play.lastFrame();
    }

    /** Returns the first frame of a step. */
    private int frameOf(int step) {
        int first = 0;
        while (first < play.lastFrame() && play.stepOf(first) < step) {
            first++;
        }
        return first;
    }

    /** The number of the step that is shown. */
    int step() {
        return play.stepOf(frame);
    }

    @Override
    public boolean execute(String typed) {
        TypedLine line = new TypedLine(typed);
        PlayUse.checkLength(line);
        switch (line.name()) {
            case "" -> {
                require(goesOn(), "this is the end; a command decides what happens next");
                goOn();
            }
            case "quit", "q", "exit" -> {
                return false;
            }
            case "step" -> {
                require(frame < play.lastFrame(), "this is the last step; a command decides what happens next");
                go(frame + 1);
            }
            case "back" -> {
                require(frame > 0, "this is the beginning");
                go(Math.max(0, frame - (line.size() > 1 ? line.number(1) : 1)));
            }
            case "goto" -> go(frameOf(line.number(1)));
            case "show", "why" -> state();
            case "choices" -> out.print(controls());
            case "goal" -> out.print(goal.whole(attempt()));
            case "hint" -> out.print(goal.hint(attempt()));
            case "undo" -> {
                play.undo();
                changed();
            }
            case "help" -> out.print(PlayUse.helpForServices(screen.style().width()));
            default -> decide(line);
        }
        out.flush();
        return true;
    }

    private static void require(boolean possible, String otherwise) {
        if (!possible) {
            throw new InputException(otherwise);
        }
    }

    private void decide(TypedLine line) {
        if (line.isNumber(0)) {
            require(story.asks(), "no question is open; Enter continues the story");
            out.print(story.answer(line.number(0)));
        } else {
            play.performAt(frame, line.text());
            improvised = true;
            changed();
        }
    }

    private void changed() {
        story = new StoryText(screen);
        go(play.lastFrame());
    }

    private void goOn() {
        out.print(screen.converses() ? story.solution() : story.wholeSolution());
        if (story.hasNext(frame)) {
            int before = frame;
            frame = story.turn(frame);
            if (frame != before) {
                state();
            }
            tell();
        } else if (frame < play.lastFrame()) {
            go(play.lastFrame());
        }
    }

    private void go(int wanted) {
        frame = wanted;
        story.find(frame);
        state();
        tell();
    }

    private void state() {
        out.print("\n" + screen.faint("Step " + step() + " of " + play.stepOf(play.lastFrame())));
        if (play.picture(frame).get("text") instanceof List<?> sentences) {
            sentences.forEach(each -> out.print(screen.wrapped("  ", each.toString())));
        }
    }

    private void tell() {
        out.print(story.text());
        if (!story.hasNext(frame)) {
            out.print(goal.at(attempt(), frame, play.lastFrame()));
            if (attempt().filter(attempt -> attempt.from() == frame).isPresent()) {
                out.print("\n" + controls());
            }
        }
    }

    /** Returns the commands that set the sliders and choices of this frame, as far as a goal allows them. */
    private String controls() {
        StringBuilder text = new StringBuilder();
        for (Object each : (List<?>) play.picture(frame).get("controls")) {
            Map<?, ?> control = (Map<?, ?>) each;
            List<String> options = ((List<?>) control.get("options"))
                    .stream().map(Object::toString).toList();
            String values = Boolean.TRUE.equals(control.get("slider")) && options.size() > MOST_VALUES
                    ? options.get(0) + ", " + options.get(1) + " ... " + options.getLast()
                    : String.join(", ", options);
            List<?> locked = (List<?>) control.get("locked");
            for (int side = 0; side < locked.size(); side++) {
                if (Boolean.FALSE.equals(locked.get(side))) {
                    String target = (locked.size() == 1 ? "" : side == 0 ? "left " : "right ") + control.get("name");
                    text.append(screen.wrapped("  set " + screen.style().shown(target) + " VALUE   ", values));
                }
            }
        }
        return text.isEmpty() ? "There is nothing to set here.\n" : text.toString();
    }

    @Override
    public void end() {
        // Every change has been shown.
    }

    @Override
    public boolean isOver() {
        return !goesOn() && attempt().map(Attempt::isReached).orElse(!improvised);
    }

    @Override
    public String script() {
        return play.script();
    }

    @Override
    public Optional<Attempt> attempt() {
        return play.attempt();
    }

    @Override
    public List<WrongLine> warnings() {
        return play.warnings();
    }

    @Override
    public List<String> values(String word) {
        return List.of();
    }
}
