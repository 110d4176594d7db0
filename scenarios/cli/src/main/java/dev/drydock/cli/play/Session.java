package dev.drydock.cli.play;

import dev.drydock.player.Player;
import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Regression;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import dev.drydock.report.text.TextStyle;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A dialogue about a group of nodes: a simulated trial, a play by hand, or a chapter of a story. */
final class Session implements ChapterDialogue {
    static final String STORY_HINT = "Press Enter to continue, or type a number to answer. See also 'help', 'quit'.";

    private static final String END_OF_TEST =
            "The script ends here. 'back' goes a step back; 'choices' lists what can follow.";

    private static final int MOST_CHOICES = 5;

    /** Guests say much in a step, so a jump shows its way only if that fits into this many lines. */
    private static final int MOST_LINES = 20;

    private final Player player;
    private final Cursor cursor;
    private final Screen screen;
    private final SceneText text;
    private final PrintWriter out;
    private final TextStyle style;
    private final Questions questions;
    private final CourseText course;
    private final GoalText goal;

    /** True if a regression script was opened. Its reader looks for a bug, and needs more of the state. */
    private final boolean debugs;

    private StoryText story;
    /** True if the nodes have been shown as they are now. */
    private boolean shown;

    /** True once a command has decided what happens. */
    private boolean improvised;

    Session(Player player, Screen screen) {
        this.player = player;
        this.cursor = new Cursor(player);
        this.screen = screen;
        this.style = screen.style();
        this.out = screen.out();
        this.text = new SceneText(style);
        this.questions = new Questions(player, text, out);
        this.course = new CourseText(player, text, screen);
        this.goal = new GoalText(screen);
        this.story = player.own()
                .map(own -> new StoryText(own.story(), own.attempt(), screen))
                .orElseGet(() -> new StoryText(screen));
        this.debugs = regression().isPresent();
        regression().ifPresent(verdict -> story.leaveFailureTo(player.steps(), verdict));
    }

    private Optional<Regression> regression() {
        return player.own().flatMap(OwnPlay::regression);
    }

    /** True while a person follows a regression script. It has no pages between its steps, so Enter stops at each step. */
    private boolean isStepwise() {
        return screen.converses() && !improvised && regression().isPresent();
    }

    /** Throws an exception if {@code --step} is beyond the end. */
    static void checkStep(int step, int steps) {
        if (step > steps) {
            throw new InputException("--step must be between 0 and " + steps + ", not " + step);
        }
    }

    @Override
    public void begin(String heading, int step) {
        checkStep(step, player.steps());
        out.print(heading.isEmpty() ? screen.bold((String) player.overview().get("title")) : heading);
        out.print(course.mistake());
        if (player.overview().get("placement") instanceof String where) {
            out.print(screen.wrapped(where));
        }
        if (player.overview().get("notes") instanceof List<?> notes) {
            notes.forEach(note -> out.print(screen.wrapped((String) note)));
        }
        if (step >= 0 || !player.isByHand()) {
            move(Math.max(0, step));
            if (player.isByHand() || (step > 0 && player.overview().containsKey("guests"))) {
                happened(false);
            }
        } else if (story.isEmpty()) {
            move(player.steps());
            out.print(course.played(screen.converses()));
        } else {
            moveToFrame(story.turn(cursor.frame()));
        }
        if (screen.converses() || !story.isEmpty()) {
            show();
        }
        while (!screen.converses() && step < 0 && storyGoesOn()) {
            goOn();
        }
        out.flush();
    }

    /** Returns what a person needs to know first. */
    String hint() {
        if (player.overview().containsKey("guests")) {
            return "Enter steps forward; 'why' explains the step; 'help' lists more.";
        }
        if (isStepwise()) {
            return "Enter steps forward; 'show n1' shows a node; 'help' lists more, 'quit' exits.";
        }
        return !player.isByHand()
                ? "Enter steps forward; 'next leader' and 'goto 2s' jump; 'help' lists more."
                : story.isEmpty()
                        ? "Enter or a number chooses what happens next; 'help' lists more, 'quit' exits."
                        : STORY_HINT;
    }

    private boolean storyGoesOn() {
        return !story.isEmpty() && (story.asks() || story.hasNext(cursor.frame()) || !cursor.isAtEnd());
    }

    /** True if the reader is on a page, and is not asked to choose what happens. */
    private boolean isReading() {
        return story.isOpen() && storyGoesOn();
    }

    @Override
    public boolean isOver() {
        return cursor.isAtEnd()
                && !storyGoesOn()
                && attempt().map(Attempt::isReached).orElse(!improvised);
    }

    @Override
    public String script() {
        return player.script();
    }

    @Override
    public Optional<Attempt> attempt() {
        return player.own().flatMap(OwnPlay::attempt);
    }

    @Override
    public List<WrongLine> warnings() {
        return player.own().map(OwnPlay::warnings).orElse(List.of());
    }

    @Override
    public List<String> values(String word) {
        return questions.values(word);
    }

    @Override
    public void end() {
        if (!screen.converses() && !shown) {
            state();
            attempt()
                    .filter(attempt -> attempt.commands() > 0 && !attempt.isReached())
                    .ifPresent(attempt -> out.print("\n" + goal.progress(attempt)));
        }
    }

    @Override
    public boolean execute(String typed) {
        TypedLine line = new TypedLine(typed);
        PlayUse.checkLength(line);
        switch (line.name()) {
            case "" -> goOn();
            case "quit", "q", "exit" -> {
                return false;
            }
            case "step" -> go(cursor.next());
            case "back" -> go(cursor.back(line.size() > 1 ? line.number(1) : 1));
            case "goto" -> go(line.isNumber(1) ? line.number(1) : at(line.time(1)));
            case "next", "previous" -> find(line);
            case "entry" -> questions.entry(line);
            case "tell" -> questions.tell(line);
            case "why" -> happened(true);
            case "show" -> questions.show(line, cursor.scene());
            case "choices" -> choices();
            case "goal" -> out.print(goal.whole(attempt()));
            case "hint" -> out.print(goal.hint(attempt()));
            case "chapter" -> throw new InputException("a simulated trial has no chapters");
            case "undo" -> undo();
            case "save" -> out.println(SavedPlay.of(player, cursor.position(), line) + screen.plugins());
            case "help" -> out.print(PlayUse.help(style.width()));
            default -> decide(line);
        }
        out.flush();
        return true;
    }

    /** The next page of the story, or the likeliest next event: the next step, or in a play by hand the first choice. */
    private void goOn() {
        if (isStepwise()) {
            stepOn();
        } else if (storyGoesOn()) {
            turn(cursor.frame());
        } else if (cursor.isAtLastStep() && player.isByHand()) {
            choose(1);
        } else {
            go(cursor.next());
        }
    }

    /** Goes one step on, or to the next page if that is no further. */
    private void stepOn() {
        OwnPlay own = player.own().orElseThrow();
        // A command of several steps has its page after the last of them.
        int read = cursor.frame() - (own.frame(cursor.frame()).position() > cursor.position() ? 1 : 0);
        if (story.asks()
                || cursor.isAtLastStep()
                || (story.hasNext(read) && own.frame(story.nextFrame(read)).position() <= cursor.position() + 1)) {
            turn(read);
        } else {
            go(cursor.next());
        }
    }

    /** @param read the frame up to which pages count as read, unless one is open */
    private void turn(int read) {
        out.print(screen.converses() ? story.solution() : story.wholeSolution());
        if (!story.hasNext(read) && cursor.isAtEnd()) {
            offer();
            return;
        }
        int before = cursor.position();
        int frameBefore = cursor.frame();
        if (story.hasNext(read)) {
            moveToFrame(story.turn(read));
        } else {
            moveToFrame(cursor.lastFrame());
            story.find(cursor.frame() == frameBefore ? -1 : cursor.frame());
        }
        if (cursor.frame() == frameBefore && cursor.position() == before) {
            shown = true;
            tell();
        } else {
            out.print("\n" + course.between(before, frameBefore, cursor.position(), cursor.frame()));
            show();
        }
    }

    private void move(int wanted) {
        cursor.move(wanted);
        story.find(cursor.outlook().isPresent() ? cursor.frame() : -1);
        shown = false;
    }

    private void moveToFrame(int wanted) {
        cursor.moveToFrame(wanted);
        shown = false;
    }

    /** Returns the position at a time. */
    int at(long nanos) {
        return cursor.at(nanos);
    }

    private void go(int wanted) {
        int before = cursor.position();
        int frameBefore = cursor.frame();
        move(wanted);
        if (cursor.position() > before && cursor.position() - before <= CourseText.MOST_STEPS) {
            String way = course.between(before, frameBefore, cursor.position(), cursor.frame());
            int skipped = cursor.position() - before - 1;
            if (skipped > 0
                    && player.overview().containsKey("guests")
                    && way.lines().count() > MOST_LINES) {
                out.println(style.faint("  ... " + CountText.of(skipped, "step") + " before this"));
                happened(false);
            } else {
                out.print(way);
            }
        } else {
            happened(false);
        }
        arrive();
    }

    private void happened(boolean whole) {
        out.print(text.happened(cursor.scene(), whole) + course.aftermath(cursor.position(), whole));
    }

    private void arrive() {
        if (screen.converses()) {
            show();
        }
    }

    private void show() {
        state();
        tell();
    }

    private void state() {
        shown = true;
        Map<String, Object> scene = cursor.scene();
        out.println();
        out.println(text.place(scene, player.isByHand()));
        out.print(text.nodes(scene) + (debugs ? text.indexes(scene) : "") + course.faults(cursor.position()));
        cursor.outlook().ifPresent(outlook -> out.print(course.cuts(outlook)));
    }

    private void tell() {
        out.print(story.text());
        if (!story.hasNext(cursor.frame()) && cursor.outlook().isPresent()) {
            out.print(goal.at(attempt(), cursor.frame(), cursor.lastFrame()));
        }
        offer();
    }

    private void offer() {
        if (isStepwise()) {
            out.print(storyGoesOn() ? "" : "\n" + screen.faint(END_OF_TEST));
        } else if (screen.converses() && !isReading()) {
            out.println();
            out.print(text.next(cursor.scene(), MOST_CHOICES));
        }
    }

    private void choices() {
        out.print(text.next(cursor.scene(), Integer.MAX_VALUE));
    }

    private void choose(int number) {
        List<?> choices = (List<?>) cursor.scene().get("next");
        if (number < 1 || number > choices.size()) {
            throw new InputException(
                    choices.isEmpty()
                            ? "there is nothing to choose here"
                            : "the choice must be between 1 and " + choices.size() + "; 'choices' shows them all");
        }
        Map<?, ?> choice = (Map<?, ?>) choices.get(number - 1);
        if (choice.get("command") instanceof String command) {
            perform(command);
        } else {
            int there = (int) choice.get("position");
            if (there < 0) {
                throw new InputException("that does not happen before the end of the run");
            }
            go(there);
        }
    }

    private void decide(TypedLine line) {
        if (!line.text().matches("[0-9]+")) {
            perform(line.text());
            return;
        }
        int number = line.isNumber(0) ? line.number(0) : Integer.MAX_VALUE;
        if (story.asks()) {
            out.print(story.answer(number));
            offer();
        } else if (!isReading()) {
            choose(number);
        } else {
            throw new InputException("no question is open; Enter continues the story");
        }
    }

    /** Performs a command of the script, which continues from here. */
    private void perform(String command) {
        PlayUse.requireKnown(command);
        boolean takesOver = !player.isByHand();
        int dropped = takesOver ? 0 : player.steps() - cursor.position();
        String meaning = text.meaning(cursor.scene(), command);
        boolean wasReached = attempt().filter(Attempt::isReached).isPresent();
        List<String> lines = takesOver
                ? player.performAt(cursor.position(), command)
                : player.own().orElseThrow().performAtFrame(cursor.frame(), command);
        out.print(takesOver ? course.takenOver() : course.dropped(dropped));
        int before = cursor.position();
        int frameBefore = cursor.frame();
        improvised = true;
        story = new StoryText(screen);
        move(player.steps());
        String happened = course.between(before, frameBefore, cursor.position(), cursor.frame());
        if (cursor.position() > before || lines.isEmpty()) {
            out.print(happened.isEmpty() ? "  " + style.shown(meaning) + "\n" : happened);
        } else {
            lines.forEach(each -> out.println(style.shown(each.replaceFirst("^x ", "  lost: "))));
        }
        if (!screen.converses() && !wasReached) {
            attempt().filter(Attempt::isReached).ifPresent(attempt -> out.print("\n" + goal.progress(attempt)));
        }
        arrive();
    }

    private void undo() {
        if (!player.isByHand()) {
            throw new InputException("there is no command to take back; 'back' goes a step back");
        }
        try {
            player.undo();
            story = new StoryText(screen);
            improvised = true;
            move(player.steps());
        } catch (InputException nothing) {
            int taken = player.steps();
            if (!player.giveBack()) {
                throw nothing;
            }
            move(taken);
            out.println(style.faint("This is the simulated trial again."));
        }
        arrive();
    }

    private void find(TypedLine line) {
        int found = cursor.find(line);
        if (line.word(1).equals("lost")) {
            goToLoss(line, found);
        } else {
            go(found);
        }
    }

    /** Goes to the step that shows a lost message: {@code found} or the one before it. No loss is shown twice. */
    private void goToLoss(TypedLine line, int found) {
        boolean forward = line.name().equals("next");
        boolean toldBefore = course.tellsLoss(found - 1);
        if (forward && toldBefore && found - 1 > cursor.position()) {
            go(found - 1);
        } else if (course.tellsLoss(found)) {
            go(found);
        } else if (toldBefore) {
            go(forward ? nextLoss(line, found) : found - 1);
        } else {
            player.lostAt(found).forEach(each -> out.print(screen.wrapped("  lost: ", each)));
            go(found);
        }
    }

    /** Returns the position of the loss after one that the current step has told already. */
    private int nextLoss(TypedLine line, int told) {
        int found = cursor.find(line, told);
        return course.tellsLoss(found - 1) ? found - 1 : found;
    }
}
