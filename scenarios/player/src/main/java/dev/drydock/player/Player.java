package dev.drydock.player;

import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.queues.MessagesDesk;
import dev.drydock.player.scene.Aftermath;
import dev.drydock.player.scene.Columns;
import dev.drydock.player.scene.Course;
import dev.drydock.player.services.ServicesDesk;
import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.tape.Messages;
import dev.drydock.protocol.InputException;
import dev.drydock.record.NodeNaming;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Opens a situation, and answers everything that a page or a terminal shows of it. A position is the number of steps
 * that have happened. Answers are maps and lists that can be written as JSON.
 */
public final class Player {
    private final Protocols protocols;
    private final UnaryOperator<String> file;
    private Play play;

    /** The trial from which the play by hand continues; null if there is none. */
    private Play taken;

    /**
     * Creates a player in which nothing is open yet.
     *
     * @param file returns the path of a scenario with a name, beside which the files that it reads are found
     */
    public Player(Protocols protocols, UnaryOperator<String> file) {
        this.protocols = protocols;
        this.file = file;
    }

    /**
     * Opens a situation in place of the one before; call {@link #advance} until it is ready.
     *
     * @throws InputException with a sentence for the user
     */
    public void open(Situation situation) {
        close();
        taken = null;
        play = switch (situation) {
            case Situation.OfTrial trial -> new TrialPlay(trial, protocols);
            case Situation.OfScript script -> byHand(script, name -> scenario(script, name));
        };
    }

    /**
     * Opens a script like {@link #open(Situation)}.
     *
     * @param scenarios finds the scenario that its chapter continues, by the name in the script
     */
    public void open(Situation.OfScript script, Function<String, ScenarioText> scenarios) {
        close();
        play = byHand(script, scenarios);
        taken = null;
    }

    /** Ends the guests of a trial that is left before it is ready. What has been recorded can still be looked at. */
    public void close() {
        if (play != null) {
            play.close();
        }
    }

    private PlayByHand byHand(Situation.OfScript script, Function<String, ScenarioText> scenarios) {
        Lesson lesson = Lesson.read(script.text());
        Chapter chapter = lesson.chapter(script.chapter());
        if (chapter.isOfServices()) {
            throw new InputException("this chapter is about services, which only the lecture view shows");
        }
        return new PlayByHand(OwnPlay.open(protocols, lesson, chapter, scenarios), script.name(), script.chapter());
    }

    /** Returns the scenario of the trial that a script continues. */
    private ScenarioText scenario(Situation.OfScript script, String name) {
        return script.scenario().orElseGet(() -> ScenarioText.read(Path.of(file.apply(name))));
    }

    private Play play() {
        if (play == null) {
            throw new InputException("nothing is open in the player");
        }
        return play;
    }

    private Course course() {
        return play().course();
    }

    /** Works until the slice is over, or everything is ready; false if it is. */
    public boolean advance(BooleanSupplier sliceIsOver) {
        return play().advance(sliceIsOver);
    }

    /** The part that is ready, from 0 to 1. */
    public double share() {
        return play().share();
    }

    /** Number of steps: the last position. */
    public int steps() {
        return course().tape().count();
    }

    /** Describes the whole run. */
    public Map<String, Object> overview() {
        return play().overview();
    }

    /** Returns the messages for drawing; see {@link Columns}. */
    public byte[] columns() {
        return Columns.of(course().tape().messages());
    }

    /**
     * Describes a position: the last step and why, each node, and what comes next.
     *
     * @param logFrom first log entry to show; 0 for the end of the longest log
     * @param logCount number of entries to show
     */
    public Map<String, Object> scene(int position, long logFrom, int logCount) {
        return play().scene(within(position), logFrom, logCount);
    }

    private int within(int position) {
        return Math.clamp(position, 0, steps());
    }

    /**
     * Returns the position after the next or previous event of a kind; -1 if there is none.
     *
     * @throws InputException if there is no such kind
     */
    public int find(String what, int position, boolean forward) {
        return course().find(what, position, forward);
    }

    /** Describes the messages that were lost just before a position, such as {@code PreVote from n2 to n1}. */
    public List<String> lostAt(int position) {
        Messages messages = course().tape().messages();
        return IntStream.range(0, messages.count())
                .filter(row -> messages.fate(row) == Messages.Fate.LOST && messages.endedIn(row) + 1 == position)
                .mapToObj(row -> messages.kinds().get(messages.kind(row)) + " from "
                        + course().tape().name(messages.from(row)) + " to "
                        + course().tape().name(messages.to(row)))
                .toList();
    }

    /** Returns the faults and losses between a position and the next step; none in a play by hand. */
    public List<Aftermath.Event> aftermath(int position) {
        return play() instanceof TrialPlay trial ? trial.aftermath(position) : List.of();
    }

    /** Returns the faults that are in effect at a position; none in a play by hand. */
    public List<String> faultsAt(int position) {
        return play() instanceof TrialPlay trial ? trial.faultsAt(position) : List.of();
    }

    /** Returns the names of the nodes. */
    public NodeNaming naming() {
        return course().tape().naming();
    }

    /** Returns the position at a time in nanoseconds. */
    public int at(long nanos) {
        return course().tape().at(nanos);
    }

    /** Lists what happened to a log entry on all nodes. */
    public List<Map<String, Object>> entry(long index) {
        return course().entry(index);
    }

    /** Retells a stretch of time in its key events. */
    public List<Map<String, Object>> digest(long from, long until) {
        return course().digest(from, until);
    }

    /**
     * The answers about services.
     *
     * @throws InputException if there are none
     */
    public ServicesDesk services() {
        return play().services().orElseThrow(() -> new InputException("what is open has no services"));
    }

    /**
     * The answers about queues.
     *
     * @throws InputException if there are none
     */
    public MessagesDesk messages() {
        return play().messages().orElseThrow(() -> new InputException("what is open has no queues"));
    }

    /** True if a person decides what happens. */
    public boolean isByHand() {
        return play() instanceof PlayByHand;
    }

    /**
     * Lets a person decide what happens from a position on.
     *
     * @throws InputException if that is not possible; nothing has changed then
     */
    public void takeOver(int position) {
        Play before = play();
        play = before.takeOver(within(position));
        taken = before instanceof TrialPlay ? before : taken;
    }

    /** Returns to the trial that was taken over, in place of the play by hand; false if there is none. */
    public boolean giveBack() {
        if (taken == null) {
            return false;
        }
        play = taken;
        taken = null;
        return true;
    }

    /**
     * Performs a command, and returns the lines that it causes.
     *
     * @throws InputException if that is not possible; nothing has happened then
     */
    public List<String> perform(String command) {
        return byHand().perform(command);
    }

    /**
     * Performs a command at a position, from which on a person decides what happens. Returns the lines that it causes.
     *
     * @throws InputException if that is not possible; nothing has changed then
     */
    public List<String> performAt(int position, String command) {
        if (isByHand()) {
            return byHand().performAt(position, command);
        }
        takeOver(position);
        try {
            return perform(command);
        } catch (InputException wrong) {
            giveBack();
            throw wrong;
        }
    }

    /**
     * Takes the last command back.
     *
     * @throws InputException if there is none
     */
    public void undo() {
        byHand().undo();
    }

    /** The play by hand, for its frames, its story and its goal; empty for a simulated trial. */
    public Optional<OwnPlay> own() {
        return play() instanceof PlayByHand hand ? Optional.of(hand.play()) : Optional.empty();
    }

    /** Returns what a person could do at a frame of a play by hand, as {@code next} of a scene has it. */
    public List<Map<String, Object>> choicesAtFrame(int frame) {
        return byHand().choicesAtFrame(frame).stream().map(PlayByHand::next).toList();
    }

    private OwnPlay byHand() {
        return own().orElseThrow(() -> new InputException("a recorded trial must be taken over first"));
    }

    /** Returns the names of the protocol's timers, as commands have them; none before a play by hand. */
    public List<String> timers() {
        return isByHand() ? byHand().timers() : List.of();
    }

    /** Returns a play by hand as a script that opens it again. */
    public String script() {
        return byHand().script();
    }

    /** Returns the command that opens a position in a terminal. */
    public String command(int position) {
        return play().command(within(position));
    }
}
