package dev.drydock.player.own;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.ScriptCommand;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Goal;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Narration;
import dev.drydock.player.story.Passage;
import dev.drydock.player.story.Regression;
import dev.drydock.player.story.Story;
import dev.drydock.player.story.WrongLine;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A group of nodes in which nothing happens by itself: a script says what happens, and every further command belongs to
 * it. The same script always gives the same steps, so a command is taken back by playing the others again.
 */
public final class OwnPlay {
    private final Protocols protocols;
    private final Function<String, ScenarioText> scenarios;
    private final Lesson lesson;
    private final Chapter chapter;
    private final List<Played> played = new ArrayList<>();
    private final List<WrongLine> warnings = new ArrayList<>();

    /** The text after the last command. */
    private Passage end;

    private Stage stage;

    /** Null unless this is a regression script. */
    private RegressionRun regression;

    private List<String> remarks = List.of();

    /** A command that has been performed, from a position on and between two frames. */
    private record Played(Passage passage, int position, int from, int until) {}

    private OwnPlay(Protocols protocols, Function<String, ScenarioText> scenarios, Lesson lesson, Chapter chapter) {
        this.chapter = chapter;
        this.protocols = protocols;
        this.scenarios = scenarios;
        this.lesson = lesson;
    }

    /**
     * Plays a script, or the first chapter of a story, to its end.
     *
     * @throws InputException if a line is invalid; the message names it
     */
    public static OwnPlay open(Protocols protocols, String script) {
        return open(protocols, script, name -> {
            throw new InputException("there is no scenario '" + name + "' here to continue");
        });
    }

    /**
     * Plays a script, which may continue a trial; see {@link TrialMoment}.
     *
     * @param scenarios finds a scenario by the name in the script; may throw an InputException
     * @throws InputException if a line is invalid; the message names it
     */
    public static OwnPlay open(Protocols protocols, String script, Function<String, ScenarioText> scenarios) {
        Lesson lesson = Lesson.read(script);
        return open(protocols, lesson, lesson.chapter(1), scenarios);
    }

    /** Plays one chapter of a lesson; see {@link #open(Protocols, String, Function)}. */
    public static OwnPlay open(
            Protocols protocols, Lesson lesson, Chapter chapter, Function<String, ScenarioText> scenarios) {
        OwnPlay play = new OwnPlay(protocols, scenarios, lesson, chapter);
        play.replay(chapter.commands(), chapter.passages().getLast());
        if (!play.stage.isOpen()) {
            throw new InputException("a script must open a group: $ protocol raft, then $ group 3");
        }
        return play;
    }

    /** Plays these commands in a new group. */
    private void replay(List<Passage> passages, Passage after) {
        played.clear();
        warnings.clear();
        stage = new Stage(
                protocols, scenarios, spares(passages), new Vocabulary(chapter.setUp()), lesson.isRegression());
        regression = lesson.isRegression() ? new RegressionRun(lesson.regression(), stage) : null;
        boolean strict = lesson.isStrict();
        for (Passage passage : passages) {
            try {
                passage.goal().ifPresent(stage::set);
                checkEffect(passage, strict);
                add(passage);
            } catch (InputException wrong) {
                throw passage.located(wrong);
            }
        }
        end = after;
        end.goal().ifPresent(stage::set);
    }

    /** See {@link Lesson#isStrict}. */
    private void checkEffect(Passage passage, boolean strict) {
        if (passage.line() == 0 || !stage.isOpen() || regression != null) {
            return;
        }
        List<String> words = List.of(passage.command().split(" +"));
        CommandUse.checkTimer(group(), words);
        try {
            CommandUse.checkEffect(group(), words);
        } catch (InputException wrong) {
            if (strict) {
                throw wrong;
            }
            warnings.add(passage.atLine(wrong));
        }
    }

    private static int spares(List<Passage> passages) {
        return (int) passages.stream()
                .filter(passage -> passage.command().equals("spare"))
                .count();
    }

    private List<String> add(Passage passage) {
        int position = stage.position();
        int from = stage.frame();
        List<String> lines = regression != null && passage.line() > 0
                ? regression.perform(passage)
                : stage.perform(passage.command());
        remarks = TrialMoment.isOpening(passage.command()) ? lines : remarks;
        played.add(new Played(passage, position, from, stage.frame()));
        stage.countCommand();
        return lines;
    }

    /** What has happened so far. It is another object after each call of {@link #undo} and {@link #forkAt}. */
    public Tape tape() {
        return stage.tape();
    }

    /** The protocol that all nodes run, with its options. */
    public ProtocolSpec<?, ?, ?> protocol() {
        return stage.protocol();
    }

    /** The mistake that all nodes make; empty if the protocol is correct. */
    public Optional<SeededMistake<?, ?, ?>> mistake() {
        return stage.mistake();
    }

    /** What a play that continues a trial lacks, in sentences that begin with a small letter. */
    public List<String> remarks() {
        return remarks;
    }

    /** The group as it is now, to look at. */
    public Group<?, ?> group() {
        return stage.group();
    }

    /** All commands, for help. */
    public static List<ScriptCommand> commands() {
        return Stream.concat(ScriptCommand.ALL.stream(), CommandUse.OWN.stream())
                .map(each -> new ScriptCommand(each.usage().replace("NANOSECONDS", "DURATION"), each.about()))
                .toList();
    }

    /** True if a command that {@link #commands} lists has as many words as one of its forms. */
    public static boolean hasRightLength(List<String> command) {
        try {
            CommandUse.checkLength(command);
            return true;
        } catch (InputException wrong) {
            return false;
        }
    }

    /** False if a goal forbids this kind of command. */
    public static boolean isAllowed(Goal goal, String verb) {
        return AllowedCommands.allows(goal, verb);
    }

    /** Returns the names of the timers that the protocol is known to have, as commands write them. */
    public List<String> timers() {
        return CommandUse.timers(group());
    }

    /**
     * Performs a command, such as {@code timeout n1 election}, or {@code undo}, and returns the lines that it causes.
     *
     * @throws InputException if that is not possible; the message says why, and nothing has happened
     */
    public List<String> perform(String command) {
        String line = command.strip().replaceFirst("^\\$\\s*", "");
        if (line.isEmpty()) {
            return List.of();
        }
        if (line.equals("undo")) {
            undo();
            return List.of();
        }
        List<String> words = List.of(line.split(" +"));
        if (!allows(stage.frame(), line)) {
            stage.checkAllowed(words);
        }
        CommandUse.checkEffect(group(), words);
        List<Passage> before = passages();
        try {
            if (words.equals(List.of("show"))) {
                return stage.perform(line);
            }
            if (words.size() == 2 && words.getFirst().equals("run") && isRunning()) {
                return runOn(line, Times.ofRun(words.get(1)));
            }
            Passage passage = end.before(String.join(" ", words));
            List<String> lines = List.of();
            if (passage.command().equals("spare")) {
                // The tape has as many nodes as the group will ever have.
                List<Passage> all = new ArrayList<>(before);
                all.add(passage);
                stage.checkAllowed(words);
                replay(all, Passage.of(""));
            } else {
                lines = add(passage);
            }
            end = Passage.of("");
            return lines;
        } catch (InputException wrong) {
            if (stage.isSpoilt()) {
                replay(before, end);
            }
            throw wrong;
        }
    }

    /** True if the last command lets time run, and no text follows it. */
    private boolean isRunning() {
        return played.getLast().passage().verb().equals("run") && end.text().isEmpty();
    }

    /** Makes the last command longer, so that a script has one line for all the time between two other commands. */
    private List<String> runOn(String line, long nanos) {
        Played last = played.getLast();
        String longer = Times.longerRun(Times.ofRun(last.passage().command().split(" +", -1)[1]), nanos);
        stage.frames().resume();
        List<String> lines = stage.perform(line);
        played.set(
                played.size() - 1,
                new Played(last.passage().before(longer), last.position(), last.from(), stage.frame()));
        return lines;
    }

    /**
     * Performs a command at an earlier position, after which everything else is taken back.
     *
     * @throws InputException if that is not possible; nothing has changed then
     */
    public List<String> performAt(int position, String command) {
        return performAtFrame(frameAt(position), command);
    }

    /** Like {@link #performAt}, at a frame. */
    public List<String> performAtFrame(int frame, String command) {
        if (frame >= stage.frame()) {
            return perform(command);
        }
        List<Passage> before = passages();
        Passage after = end;
        forkAtFrame(frame);
        try {
            return perform(command);
        } catch (InputException wrong) {
            replay(before, after);
            throw wrong;
        }
    }

    private List<Passage> passages() {
        return played.stream().map(Played::passage).toList();
    }

    /**
     * Takes the last command back.
     *
     * @throws InputException if only those are left that open the group
     */
    public void undo() {
        List<Passage> passages = new ArrayList<>(passages());
        Passage last = passages.removeLast();
        if (last.verb().equals("group")
                || TrialMoment.isOpening(last.command())
                || end.goal().isPresent()) {
            throw new InputException("there is no command to take back");
        }
        replay(passages, last.before(""));
    }

    /**
     * Takes back everything that happened after a position, and returns the position; it is a later one if the next
     * steps follow at once, because a write is durable or a clock is read.
     */
    public int forkAt(int position) {
        Passage first = played.getFirst().passage();
        if (TrialMoment.isOpening(first.command()) && position < frame(0).position()) {
            TrialMoment earlier = TrialMoment.of(first.command()).at(Math.max(0, position));
            replay(List.of(first.before(earlier.toString())), Passage.of(""));
        } else {
            forkAtFrame(frameAt(position));
        }
        return stage.position();
    }

    /** Takes back everything that happened after a frame. */
    public void forkAtFrame(int frame) {
        if (frame >= stage.frame()) {
            return;
        }
        Outlook wanted = frame(frame);
        int next = 0;
        while (played.get(next).until() <= frame) {
            next++;
        }
        Played cut = played.get(next);
        replay(passages().subList(0, next), cut.passage().before(""));
        if (cut.from() < frame) {
            Singles singles = new Singles(cut.passage(), stage.group(), wanted.nanos());
            while (stage.position() < wanted.position() && singles.hasNext()) {
                add(singles.next());
            }
            end = Passage.of("");
        }
    }

    /**
     * Returns the frame of a position: the last one at the end of the play; otherwise that of the last text
     * there, or else the one right after the step.
     */
    public int frameAt(int position) {
        if (position >= stage.position()) {
            return stage.frame();
        }
        return played.stream()
                .filter(each ->
                        each.position() == position && !each.passage().pages().isEmpty())
                .mapToInt(Played::from)
                .max()
                .orElseGet(() -> stage.frames().at(position));
    }

    /** The number of the last frame; see {@link dev.drydock.player.story.Playable}. */
    public int lastFrame() {
        return stage.frame();
    }

    /** Returns a frame, counted from 0. */
    public Outlook frame(int number) {
        return stage.frames().get(number);
    }

    /** Returns the share of the messages that are lost while time runs at a frame, such as {@code 10%}. */
    public String lossAt(int frame) {
        return played.stream()
                .filter(each -> each.until() <= frame && each.passage().verb().equals("loss"))
                .map(each -> each.passage().command().split(" +", -1)[1])
                .reduce("0%", (earlier, later) -> later);
    }

    /** The requests of clients, with their answers. */
    public ClientCalls calls() {
        return stage.calls();
    }

    /** How far the student is; empty without a goal. */
    public Optional<Attempt> attempt() {
        return stage.attempt();
    }

    /** The verdict of a regression script; empty for other scripts, and once a command was added or taken back. */
    public Optional<Regression> regression() {
        return regression != null && passages().equals(chapter.commands())
                ? Optional.of(regression.verdict())
                : Optional.empty();
    }

    /** The commands that do nothing, in a script that may have such; each sentence begins with the line. */
    public List<WrongLine> warnings() {
        return List.copyOf(warnings);
    }

    /** Everything that a person could do next, in the order of what it happens to: messages, timers, nodes, clients. */
    public List<Choice> choices() {
        return choicesAtFrame(stage.frame());
    }

    /**
     * Everything that a person could do at a position, after {@link #forkAt}; empty for the positions of a trial before
     * the moment from which the play continues it.
     */
    public List<Choice> choices(int position) {
        return position < frame(0).position() ? List.of() : choicesAtFrame(frameAt(position));
    }

    /** Everything that a person could do at a frame, as far as a goal allows it. */
    public List<Choice> choicesAtFrame(int frame) {
        List<String> written = played.stream()
                .filter(each -> each.until() <= frame && each.passage().verb().equals("write"))
                .map(each -> each.passage().command().split(" +", -1)[2])
                .toList();
        return stage.choices(frame, written).stream()
                .filter(choice -> allows(frame, choice.command()))
                .map(choice -> new Choice(
                        choice.text(),
                        choice.command(),
                        choice.node(),
                        choice.others().stream()
                                .filter(other -> allows(frame, other))
                                .toList(),
                        choice.lost()))
                .toList();
    }

    /** False if a goal forbids this kind of command at a frame. */
    public boolean allows(int frame, String command) {
        return stage.allows(frame, command.split(" ", 2)[0]);
    }

    /** Returns the script with all commands and the text between them; it opens again with the same result. */
    public String script() {
        return Passage.script(Stream.concat(passages().stream(), Stream.of(end)).toList());
    }

    /** Returns the text of the script; without parts if it has only commands. */
    public Story story() {
        Narration narration = new Narration();
        Optional<Regression> verdict = regression();
        verdict.ifPresent(each -> narration.add(Regression.page(each.introduction()), frame(0).position(), 0));
        played.forEach(each -> narration.add(each.passage(), each.position(), each.from()));
        narration.add(end, stage.position(), stage.frame());
        verdict.ifPresent(each -> narration.add(Regression.page(each.text()), stage.position(), stage.frame()));
        return narration.story(lesson);
    }
}
