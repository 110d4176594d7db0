package dev.drydock.cli.play;

import dev.drydock.player.Player;
import dev.drydock.protocol.InputException;
import dev.drydock.report.text.TextStyle;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;

/** Carries out what a person types, one line at a time, and shows what it causes. */
final class Session {
    /** Of more steps than this, only the last ones are shown. */
    private static final int MOST_STEPS = 40;

    private static final int MOST_CHOICES = 5;
    private static final int ENTRIES = 40;

    private final Player player;
    private final SceneText text;
    private final PrintWriter out;
    private final TextStyle style;
    private final Questions questions;

    /** True if a person types, who should see the nodes and the choices after each command. */
    private final boolean converses;

    /** What every command that opens the play again needs at its end. */
    private final String plugins;

    private StoryText story;
    private int position;

    /** The position of which the nodes were shown last; -1 if none was. */
    private int shown = -1;

    Session(Player player, TextStyle style, PrintWriter out, boolean converses, String plugins) {
        this.player = player;
        this.text = new SceneText(style);
        this.style = style;
        this.out = out;
        this.converses = converses;
        this.plugins = plugins;
        this.questions = new Questions(player, text, out);
    }

    /**
     * Shows what has been opened.
     *
     * @param atNanos the time at which a trial begins to be shown; negative for its start
     */
    void begin(long atNanos) {
        Map<String, Object> overview = player.overview();
        Map<?, ?> told = (Map<?, ?>) overview.get("story");
        story = new StoryText(told, style);
        out.println(style.bold(style.shown((String) overview.get("title"))));
        if (told != null && !"".equals(told.get("about"))) {
            out.println(TextStyle.wrap(style.shown((String) told.get("about")), style.width(), ""));
        }
        if (!player.isByHand()) {
            position = atNanos < 0 ? 0 : at(atNanos);
        } else if (story.isEmpty()) {
            played();
        } else if (converses) {
            position = story.next(0).orElse(0);
        } else {
            retell();
        }
        if (converses) {
            show();
            out.println();
            out.println(style.faint(TextStyle.wrap(hint(), style.width(), "")));
        }
        out.flush();
    }

    private String hint() {
        return !player.isByHand()
                ? "Enter goes one step on; 'next leader' and 'goto 2s' jump; 'help' lists more."
                : story.isEmpty()
                        ? "Enter or a number chooses what happens next; 'help' lists more, 'quit' ends."
                        : "A number answers; Enter goes on; 'help' lists more, 'quit' ends.";
    }

    /** Shows what a script has done, but not how its nodes started. */
    private void played() {
        position = player.steps();
        int first = 0;
        while (first < position
                && player.scene(first + 1, 0, 0).get("last") instanceof Map<?, ?> last
                && "start".equals(last.get("kind"))) {
            first++;
        }
        if (first < position) {
            steps(converses ? position - 1 : first, position);
        }
    }

    /** Shows a whole story with its answers, for people who do not type. */
    private void retell() {
        for (int next = story.next(0).orElse(player.steps());
                position < next;
                next = story.next(position + 1).orElse(player.steps())) {
            if (position > 0) {
                out.println();
                steps(position, next);
            }
            position = next;
            show();
            out.print(story.solution());
        }
    }

    /** Shows how it ended, if nobody has seen it yet. */
    void end() {
        if (!converses && (story.isEmpty() || shown != position)) {
            Map<String, Object> scene = scene();
            out.println();
            out.println(text.place(scene, player.isByHand()));
            out.print(text.nodes(scene));
        }
    }

    /**
     * Carries out a line; false if it ends the session.
     *
     * @throws InputException with a sentence for the user; nothing has happened then
     */
    boolean execute(String typed) {
        TypedLine line = new TypedLine(typed);
        PlayUse.checkLength(line);
        switch (line.name()) {
            case "" -> goOn();
            case "quit", "exit" -> {
                return false;
            }
            case "step" -> step();
            case "back" -> back(line.size() > 1 ? line.number(1) : 1);
            case "goto" -> go(line.isNumber(1) ? line.number(1) : at(line.time(1)));
            case "next", "previous" -> find(line);
            case "entry" -> questions.entry(line);
            case "tell" -> questions.tell(line);
            case "why" -> out.print(text.happened(scene(), true));
            case "show" -> questions.show(line, scene());
            case "choices" -> choices();
            case "undo" -> undo();
            case "save" -> save(line);
            case "help" -> out.print(PlayUse.help(style.width()));
            default -> decide(line);
        }
        out.flush();
        return true;
    }

    private Map<String, Object> scene() {
        return player.scene(position, 0, ENTRIES);
    }

    /** The likeliest next event: the next step, or in a play by hand the first choice. */
    private void goOn() {
        if (position == player.steps() && player.isByHand()) {
            choose(1);
        } else if (story.isEmpty()) {
            step();
        } else {
            go(story.next(position + 1).orElse(player.steps()));
        }
    }

    private void step() {
        if (position == player.steps()) {
            throw new InputException(
                    player.isByHand()
                            ? "this is the last step; a number or a command decides what happens next"
                            : "this is the end of the run; 'back' goes back");
        }
        go(position + 1);
    }

    private void back(int steps) {
        if (position == 0) {
            throw new InputException("this is the beginning");
        }
        go(position - steps);
    }

    private int at(long nanos) {
        long end = ((Number) player.overview().get("duration")).longValue();
        if (nanos > end) {
            throw new InputException("the time must be within the run, which ends at " + SceneText.seconds(end)
                    + ", not " + SceneText.seconds(nanos));
        }
        return player.at(nanos);
    }

    private void go(int wanted) {
        int before = position;
        position = Math.clamp(wanted, 0, player.steps());
        if (position > before + 1 && position - before <= MOST_STEPS) {
            steps(before, position);
        } else {
            out.print(text.happened(scene(), false));
        }
        arrive();
    }

    private void steps(int from, int until) {
        if (until - from > MOST_STEPS) {
            out.println(style.faint("  ... " + (until - from - MOST_STEPS) + " steps before these"));
        }
        for (int each = Math.max(from, until - MOST_STEPS) + 1; each <= until; each++) {
            out.print(text.happened(player.scene(each, 0, 0), false));
        }
    }

    private void arrive() {
        if (converses) {
            show();
        }
    }

    private void show() {
        shown = position;
        Map<String, Object> scene = scene();
        out.println();
        out.println(text.place(scene, player.isByHand()));
        out.print(text.nodes(scene));
        String told = story.at(position);
        out.print(told);
        boolean storyGoesOn = !told.isEmpty() && (story.asks() || position < player.steps());
        if (converses && !storyGoesOn) {
            out.println();
            out.print(text.next(scene, MOST_CHOICES));
        }
    }

    private void choices() {
        out.print(text.next(scene(), Integer.MAX_VALUE));
    }

    private void choose(int number) {
        List<?> choices = (List<?>) scene().get("next");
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
        } else if (story.isEmpty() || position == player.steps()) {
            choose(number);
        } else {
            throw new InputException("no question is open; Enter goes on with the story");
        }
    }

    /** Performs a command of the script, which continues from here. */
    private void perform(String command) {
        PlayUse.requireKnown(command);
        boolean takesOver = !player.isByHand();
        int dropped = takesOver ? 0 : player.steps() - position;
        String meaning = text.meaning(scene(), command);
        List<String> lines = player.performAt(position, command);
        if (takesOver) {
            out.println(style.faint("From here on, nothing happens by itself. 'undo' takes commands back."));
            ((List<?>) player.overview().get("remarks"))
                    .forEach(each -> out.println(style.faint("  " + style.shown(each.toString()))));
        } else if (dropped > 0) {
            out.println(style.faint("The play goes on from here, without the "
                    + (dropped == 1 ? "step" : dropped + " steps") + " that followed."));
        }
        int before = position;
        position = player.steps();
        story = new StoryText(null, style);
        if (position > before) {
            steps(before, position);
        } else if (lines.isEmpty()) {
            out.println("  " + style.shown(meaning));
        } else {
            lines.forEach(each -> out.println(style.shown(each.replaceFirst("^x ", "  lost: "))));
        }
        arrive();
    }

    private void undo() {
        if (!player.isByHand()) {
            throw new InputException("there is no command to take back; 'back' goes a step back");
        }
        try {
            player.undo();
            position = player.steps();
        } catch (InputException nothing) {
            position = player.steps();
            if (!player.giveBack()) {
                throw nothing;
            }
            out.println(style.faint("This is the simulated trial again."));
        }
        arrive();
    }

    private void find(TypedLine line) {
        if (line.size() < 2) {
            throw new InputException("'" + line.name() + "' needs an event, such as: next leader");
        }
        boolean forward = line.name().equals("next");
        int found = player.find(line.word(1), position, forward);
        if (found < 0) {
            throw new InputException(
                    "no event of the kind '" + line.word(1) + "' happens " + (forward ? "after" : "before") + " this");
        }
        if (line.word(1).equals("lost")) {
            player.lostAt(found).forEach(each -> out.println("  lost: " + each));
        }
        go(found);
    }

    private void save(TypedLine line) {
        if (line.size() < 2) {
            out.println("This opens it again: " + player.command(position) + plugins);
        } else {
            out.println("Saved. This opens it again: " + SavedPlay.in(line.word(1), player) + plugins);
        }
    }
}
