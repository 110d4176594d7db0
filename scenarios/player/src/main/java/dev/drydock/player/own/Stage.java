package dev.drydock.player.own;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Script;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Goal;
import dev.drydock.player.story.Pursuit;
import dev.drydock.player.story.WrongLine;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A group while the commands of a script are performed. The first ones choose the protocol and open the group. */
final class Stage {
    /** Scripts of tests name none. */
    private static final String USUAL = "raft";

    /** Beyond this number of frames, time runs no further. */
    private static final int MOST_FRAMES = 100_000;

    private final Protocols protocols;
    private final Function<String, ScenarioText> scenarios;
    private final int spares;
    private final Vocabulary vocabulary;
    private final boolean showsExceptions;

    /** The commands so far that may have changed the group. */
    private final List<String> performed = new ArrayList<>();

    /** An exception of the step that is being taken; null if there is none. */
    private Throwable thrown;

    private boolean spoilt;
    private OwnWords<?, ?, ?> words;
    private Script<?, ?> script;

    // Null until the group is open.
    private Clockwork clockwork;
    private Frames frames;
    private ClientCalls calls;
    private Conditions conditions;

    /** Null without a goal. */
    private Pursuit<Condition> pursuit;

    /** The number of commands since the goal was set. */
    private int commands;

    /**
     * @param scenarios finds the scenario that a script continues
     * @param spares number of nodes that the script will add to the group
     * @param showsExceptions true if an exception of the protocol goes on the tape; otherwise its command fails
     */
    Stage(
            Protocols protocols,
            Function<String, ScenarioText> scenarios,
            int spares,
            Vocabulary vocabulary,
            boolean showsExceptions) {
        this.showsExceptions = showsExceptions;
        this.vocabulary = vocabulary;
        this.protocols = protocols;
        this.scenarios = scenarios;
        this.spares = spares;
    }

    boolean isOpen() {
        return words != null && words.tape() != null;
    }

    Tape tape() {
        return words.tape();
    }

    /** Number of steps so far. */
    int position() {
        return isOpen() ? tape().count() : 0;
    }

    Optional<SeededMistake<?, ?, ?>> mistake() {
        return words.mistake();
    }

    ProtocolSpec<?, ?, ?> protocol() {
        return words.protocol();
    }

    /** The frames so far; the group must be open. */
    Frames frames() {
        return frames;
    }

    /** The number of the last frame; 0 before the group is open. */
    int frame() {
        return frames == null ? 0 : frames.last();
    }

    ClientCalls calls() {
        return calls;
    }

    /** How far the student is; empty without a goal. */
    Optional<Attempt> attempt() {
        return Optional.ofNullable(pursuit)
                .map(each -> each.attempt(condition -> condition.actual().get(), commands));
    }

    /** Counts a command of the script towards the goal. */
    void countCommand() {
        commands++;
    }

    /** False if a goal forbids this kind of command at a frame. */
    boolean allows(int frame, String verb) {
        return pursuit == null || frame < pursuit.from() || AllowedCommands.allows(pursuit.goal(), verb);
    }

    /** @throws InputException if a goal forbids this command now */
    void checkAllowed(List<String> command) {
        if (pursuit != null) {
            AllowedCommands.check(pursuit.goal(), group(), command);
        }
    }

    /** Hands control to a student. */
    void set(Goal goal) {
        if (!isOpen()) {
            throw new WrongLine(goal.line(), "a goal must follow the command that opens the group, such as $ group 3");
        }
        if (!goal.forbidden().contains("write")) {
            vocabulary.acceptAny();
        }
        pursuit = new Pursuit<>(goal, frame(), conditions::ofGoal, Condition::claim, Condition::holds);
        commands = 0;
        AllowedCommands.validate(goal);
    }

    /**
     * Lists what could happen next at a frame.
     *
     * @param written what clients have written so far
     */
    List<Choice> choices(int frame, List<String> written) {
        boolean pursues = pursuit != null && frame >= pursuit.from();
        return Choices.of(frames.get(frame), words, written, pursues ? vocabulary.missing(written) : Optional.empty());
    }

    /** True if a command has failed after it had begun, so that the group cannot be used. */
    boolean isSpoilt() {
        return spoilt;
    }

    Group<?, ?> group() {
        return script.group();
    }

    /**
     * Performs a command and returns the lines that it causes, with the laws that it breaks.
     *
     * @throws InputException if it is invalid, or the protocol fails
     */
    List<String> perform(String command) {
        List<String> lines = execute(command);
        if (!command.startsWith("expect ")) {
            performed.add(command);
        }
        return lines;
    }

    private List<String> execute(String command) {
        List<String> typed = Arrays.asList(command.strip().split(" +"));
        try {
            if (TrialMoment.isOpening(command)) {
                return begin(TrialMoment.of(command));
            }
            CommandUse.checkLength(typed);
            vocabulary.learn(typed);
            if (typed.get(0).equals("protocol")) {
                choose(typed.size() == 2 ? typed.get(1) : "");
                return List.of();
            }
            if (words == null) {
                choose(USUAL);
            }
            int broken = isOpen() ? group().violations().size() : 0;
            checkAllowed(typed);
            List<String> lines = new ArrayList<>(interpret(typed));
            lookAround(typed);
            List<String> violations = group().violations();
            lines.addAll(violations.subList(broken, violations.size()));
            return lines;
        } catch (InputException wrong) {
            throw wrong;
        } catch (IllegalArgumentException wrong) {
            throw new InputException(wrong.getMessage(), wrong);
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            spoilt = true;
            if (!showsExceptions || frames == null) {
                String why = failure instanceof Error ? failure.toString() : String.valueOf(failure.getMessage());
                throw new InputException(why, failure);
            }
            if (tape().violations().stream().noneMatch(Tape.Violation::thrown)) {
                tape().thrown(failure);
            }
            return List.of();
        }
    }

    /** Returns why the group would make no progress if all faults ended now. Copies of it find that out. */
    private Optional<String> obstacle() {
        return Recovery.obstacle(this::copy, words.replicated());
    }

    private Stage copy() {
        Stage copy = new Stage(protocols, scenarios, spares, vocabulary, showsExceptions);
        performed.forEach(copy::perform);
        copy.words.haltOnExceptions(null);
        return copy;
    }

    /** The names of all invariants that are checked. */
    List<String> invariants() {
        return new Views<>(protocol(), group()).laws();
    }

    private List<String> interpret(List<String> command) {
        switch (command.getFirst()) {
            case "run" -> run(Times.ofRun(command.get(1)));
            case "loss" -> lose(command.get(1));
            case "disconnect", "connect", "partition" -> Wiring.perform(group(), command);
            case "expect" -> expect(String.join(" ", command.subList(1, command.size())));
            case "pass", "jump-clock" -> {
                List<String> inNanos = new ArrayList<>(command);
                inNanos.add(Long.toString(Times.signed(inNanos.removeLast())));
                return script.perform(String.join(" ", inNanos));
            }
            default -> {
                return script.perform(String.join(" ", command));
            }
        }
        return List.of();
    }

    private void lose(String percent) {
        if (!isOpen()) {
            throw new InputException("loss must follow the command that opens the group, such as $ group 3");
        }
        clockwork.lose(percent);
    }

    private void run(long nanos) {
        // Begins a new transcript, which would otherwise grow from run to run.
        script.perform("pass 0");
        clockwork.run(nanos, () -> {
            if (frame() > MOST_FRAMES) {
                spoilt = true;
                throw new InputException(
                        "a play can run for at most 100,000 steps; start a new one, or use a scenario");
            }
        });
    }

    /** Reads a condition that is to hold now. */
    Condition expectation(String text) {
        if (!isOpen()) {
            throw new InputException("expect must follow the command that opens the group, such as $ group 3");
        }
        return conditions.ofExpectation(text);
    }

    private void expect(String text) {
        Condition condition = expectation(text);
        if (!condition.holds()) {
            throw new InputException("the story expects that " + condition.claim() + ", but "
                    + condition.actual().get());
        }
    }

    private void lookAround(List<String> command) {
        if (frames != null) {
            frames.afterCommand(command);
            afterFrame();
            return;
        }
        Views<?, ?, ?> views = new Views<>(protocol(), group());
        clockwork = new Clockwork(group());
        frames = new Frames(group(), tape(), clockwork, views::disk);
        calls = new ClientCalls(tape().messages());
        conditions = new Conditions(group(), views, calls, vocabulary, this::obstacle);
        if (showsExceptions) {
            words.haltOnExceptions(exception -> thrown = exception);
        }
        tape().afterEachStep(() -> {
            if (thrown != null) {
                tape().thrown(thrown);
                thrown = null;
            }
            frames.afterStep();
            afterFrame();
        });
    }

    private void afterFrame() {
        calls.update(frame());
        if (pursuit != null) {
            pursuit.look(frame(), Condition::holds);
        }
    }

    private void requireNothing() {
        if (words != null) {
            throw new InputException("a script has one protocol, or one trial, which its first command names");
        }
    }

    private List<String> begin(TrialMoment moment) {
        requireNothing();
        Continuation trial = new Continuation(moment, scenarios.apply(moment.scenario()), protocols, spares);
        begin(trial, trial.nodes().protocol());
        lookAround(List.of());
        return trial.remarks();
    }

    private <S, M extends Message, O extends Record> void begin(Continuation trial, ProtocolSpec<S, M, O> protocol) {
        OwnWords<S, M, O> own = new OwnWords<>(protocol);
        script = new Script<>(trial.group(own), trial.clients());
        words = own;
    }

    private void choose(String name) {
        requireNothing();
        ProtocolProvider<?, ?, ?> provider = protocols.withExamples().get(name);
        if (provider == null) {
            throw new InputException(
                    name.isEmpty()
                            ? "`protocol` must name one of " + String.join(", ", protocols.names())
                            : "there is no protocol '" + name + "'"
                                    + Nearest.hint(
                                            name, protocols.withExamples().keySet()));
        }
        begin(provider);
    }

    private <S, M extends Message, O extends Record> void begin(ProtocolProvider<S, M, O> provider) {
        OwnWords<S, M, O> own = new OwnWords<>(provider, spares);
        words = own;
        script = new Script<>(own);
    }
}
