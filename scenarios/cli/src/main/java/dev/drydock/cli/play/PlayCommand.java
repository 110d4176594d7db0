package dev.drydock.cli.play;

import dev.drydock.cli.given.GivenPrograms;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.given.Time;
import dev.drydock.cli.play.homework.CheckOptions;
import dev.drydock.cli.play.homework.GivenLesson;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.player.Player;
import dev.drydock.player.Situation;
import dev.drydock.player.homework.Grade;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Steps through a protocol in the terminal. */
@Command(
        name = "play",
        header = "Step through a protocol or a lesson, or check homework.",
        description = {
            "",
            "Starts a three-node group in which you control every step. You can deliver messages,"
                    + " fire timers and crash nodes. The output explains how each node responds. Stories are"
                    + " guided lessons with questions and goals. You can also open a simulated trial at any"
                    + " point and continue it by hand.",
            "",
            "Commands are read from standard input; type 'help' for a list. Use --check to verify"
                    + " that students' scripts meet the goals of a story. The same option can also run saved"
                    + " counterexamples as regression tests."
        },
        exitCodeList = {"0:success", "1:--check found an unmet goal, a broken chapter or a failing regression script"},
        footer = {
            "  # start a three-node Raft group",
            "  drydock play raft",
            "  # open a story",
            "  drydock play election",
            "  # open a trial at a given time",
            "  drydock play leader-crash-five-regions --trial 3 --at 21.3s",
            "  # read commands from a pipe",
            "  printf 'timeout n1 election\\ndeliver\\n' | drydock play raft",
            "  # check students' homework",
            "  drydock play lesson.txt --check submissions --csv grades.csv",
            "  # run saved counterexamples as regression tests",
            "  drydock play regressions --check"
        })
public final class PlayCommand implements Callable<Integer> {
    private final InputStream in;
    private Optional<HeldPrints> prints = Optional.empty();

    @Parameters(
            index = "0",
            paramLabel = "PROTOCOL|STORY|SCENARIO",
            arity = "0..1",
            completionCandidates = Names.Playable.class,
            description = "Name of the protocol, story or ready-made scenario to open. You can also specify the"
                    + " path to a story (.txt), a script (.txt), a scenario file or a run folder. Use '-' to"
                    + " read a story or script from standard input. If you omit this argument, the available"
                    + " choices are listed.")
    private String source;

    @Parameters(
            index = "1..*",
            paramLabel = "SCRIPTS",
            description = "Files or folders to check with --check. They can contain student submissions or"
                    + " additional regression scripts.")
    private List<Path> submissions = new ArrayList<>();

    @Option(
            names = "--chapter",
            paramLabel = "N",
            description = "Open this chapter of a story. Default: all chapters in order.")
    private Integer chapter;

    @Option(names = "--step", paramLabel = "N", description = "Step number to start at.")
    private Integer step;

    @Option(
            names = "--answer",
            paramLabel = "FILE",
            description = "Open the story and replay a student's script from this file. The script runs the same"
                    + " way as it does with --check.")
    private Path answer;

    @Mixin
    private CheckOptions check;

    @Option(names = "--trial", paramLabel = "N", defaultValue = "1", description = "Trial number. Default: 1.")
    private int trial;

    @Option(
            names = "--variant",
            paramLabel = "N",
            defaultValue = "1",
            description = "Variant number, if the scenario has a sweep. Default: 1.")
    private int variant;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Open the trial at this time, such as 21.3s. Default: the start of the trial.",
            converter = Time.class)
    private Long atNanos;

    @Option(
            names = "--show-shard",
            paramLabel = "N",
            description = "Shard to show, if the group is sharded. Default: the shard where a violation occurred,"
                    + " or shard 1 if there was no violation.")
    private Integer shard;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed; overrides the scenario's seed.")
    private Long seed;

    @Option(
            names = "--script",
            paramLabel = "COMMANDS",
            description = "Commands to run at startup, separated by semicolons. Example: 'protocol raft; group 3;"
                    + " start'.")
    private String script;

    @Mixin
    private ScenarioOptions scenario;

    @Spec
    private CommandSpec spec;

    /** Creates the command with the standard input of the process. */
    public PlayCommand() {
        this(System.in);
    }

    PlayCommand(InputStream in) {
        this.in = in;
    }

    @Override
    public Integer call() throws IOException {
        if (scenario.plugins().isEmpty()) {
            return play();
        }
        // Picocli makes its writers of the standard streams when it is first asked for them.
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try (HeldPrints held = new HeldPrints(note -> {
            out.flush();
            err.println(Console.wrapped(note, "").stripTrailing());
            err.flush();
        })) {
            prints = Optional.of(held);
            return play();
        }
    }

    private int play() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        Protocols protocols = scenario.protocols();
        Opening opening = new Opening(protocols, in);
        checkOptions();
        if (script == null && (source == null || source.isBlank())) {
            out.print(opening.overview(Console.style(spec.commandLine())));
            out.flush();
            return Exit.OK;
        }
        Screen screen = new Screen(out, Console.style(), Console.converses(), plugins());
        Optional<Situation.OfScript> found = found(opening);
        if (found.isEmpty()) {
            return check.isGiven() && Files.isDirectory(Path.of(source))
                    ? checkRegressions(protocols)
                    : playTrial(opening, protocols, screen);
        }
        GivenLesson given = lesson(
                check.isGiven() ? source : found.get().name(), found.get().text(), protocols);
        if (!check.isGiven()) {
            return answer == null ? playLesson(given, found.get().text(), chapter, screen) : playAnswer(given, screen);
        }
        if (given.lesson().isRegression() && Opening.isScript(source)) {
            return checkRegressions(protocols);
        }
        try {
            return check.run(given, submissions, spec.commandLine());
        } catch (WrongLine wrong) {
            throw new InputException(located(wrong), wrong);
        }
    }

    private int checkRegressions(Protocols protocols) {
        List<Path> paths = new ArrayList<>(submissions);
        paths.addFirst(Path.of(source));
        return check.runRegressions(
                paths,
                protocols,
                plugins(),
                file -> Opening.scenarios(file, () -> new Opening(protocols).read(file)),
                spec.commandLine());
    }

    private String plugins() {
        return scenario.codeWords();
    }

    private void checkOptions() {
        if (!check.isGiven() && !submissions.isEmpty()) {
            throw new InputException("play opens one story or scenario, so " + submissions.getFirst()
                    + " is one too many; to check students' scripts, add --check");
        }
        if (check.isGiven() && (chapter != null || step != null || answer != null || script != null)) {
            throw new InputException("--check checks whole files; leave out --chapter, --step, --answer and --script");
        }
        if (source == null
                && script == null
                && (check.isGiven() || chapter != null || step != null || answer != null)) {
            throw new InputException("--check, --chapter, --step and --answer need a story or a file, such as"
                    + " drydock play election --check");
        }
        if (step != null && step < 0) {
            throw new InputException("--step must be at least 0, not " + step);
        }
        if (step != null && atNanos != null) {
            throw new InputException("--step and --at both say where to open; leave out one");
        }
    }

    private GivenLesson lesson(String name, String text, Protocols protocols) {
        try {
            return new GivenLesson(name, Lesson.read(text), protocols, Opening.scenarios(name, () -> text), plugins());
        } catch (WrongLine wrong) {
            throw new InputException(located(wrong), wrong);
        }
    }

    /** @param first the chapter; null for all */
    private int playLesson(GivenLesson given, String text, Integer first, Screen screen) throws IOException {
        LessonSession session = new LessonSession(
                given, text, screen, this::located, warning -> Console.note(spec.commandLine(), "warning: " + warning));
        session.begin(Optional.ofNullable(first), step == null ? -1 : step);
        return run(session, session::values, screen);
    }

    /** Opens the first goal that the student has not reached, unless a chapter is given. */
    private int playAnswer(GivenLesson given, Screen screen) throws IOException {
        CheckOptions.Replayed replayed = CheckOptions.replay(given, answer);
        List<Grade> grades = replayed.grades();
        int first = chapter != null
                ? chapter
                : grades.stream()
                        .filter(grade -> !grade.isReached())
                        .findFirst()
                        .orElse(grades.getFirst())
                        .chapter();
        grades.stream().filter(grade -> grade.chapter() == first).forEach(grade -> {
            screen.out().println(screen.wrapped(answer + ": " + grade.sentence()));
            grade.remarks().forEach(remark -> screen.out().println(screen.wrapped("remark: " + remark.text())));
        });
        GivenLesson answered = new GivenLesson(
                "", Lesson.read(replayed.script()), given.protocols(), given.scenarios(), given.plugins());
        return playLesson(answered, replayed.script(), first, screen);
    }

    private int playTrial(Opening opening, Protocols protocols, Screen screen) throws IOException {
        opening.requireKnown(source);
        if (check.isGiven() || chapter != null || answer != null) {
            throw new InputException("--check, --chapter and --answer need a story: a ready-made one, or a file that"
                    + " ends in .txt or .play; " + source + " is not one");
        }
        GivenPrograms.of(GivenScenario.named(source), scenario, protocols).announce(spec.commandLine());
        Player player = new Player(protocols, name -> name);
        simulate(player, opening.trial(source, scenario.changedValues(seed), variant, trial, atNanos, shard));
        Session session = new Session(player, screen);
        session.begin("", atNanos != null ? session.at(atNanos) : step == null ? -1 : step);
        if (screen.converses()) {
            screen.out().print("\n" + screen.faint(session.hint()));
        }
        return run(session, session::values, screen);
    }

    private void simulate(Player player, Situation situation) {
        player.open(situation);
        if (player.overview().get("nodes").equals(List.of())) {
            throw new InputException(
                    "the terminal shows nodes, and this scenario has only services or queues; see them in a browser: "
                            + player.command(0) + plugins());
        }
        try (Simulating progress = new Simulating(spec.commandLine().getErr())) {
            while (player.advance(progress::isDue)) {
                progress.show(player.share());
            }
        }
    }

    /** Says which file or option a message about a line belongs to. */
    private String located(WrongLine wrong) {
        return script == null
                ? Opening.named(source) + ", " + wrong.getMessage()
                : "--script, " + wrong.amongCommands();
    }

    /** Returns the script that is to be played; empty if it is a scenario. */
    private Optional<Situation.OfScript> found(Opening opening) {
        if (script != null && source != null) {
            throw new InputException("--script starts its own session; leave out " + source);
        }
        Optional<Situation.OfScript> found =
                script == null ? opening.script(source) : Optional.of(Opening.commands(script));
        if (found.isPresent()
                && (trial != 1
                        || variant != 1
                        || shard != null
                        || atNanos != null
                        || seed != null
                        || scenario.changesScenario())) {
            throw new InputException("--trial, --variant, --at, --show-shard, --seed and --set need a scenario; "
                    + (script == null ? Opening.named(source) : "--script") + " is not one");
        }
        return found;
    }

    /** @param values returns what can be written for a word of a usage, such as NODE */
    private int run(Dialogue session, Function<String, List<String>> values, Screen screen) throws IOException {
        screen.out().flush();
        prints.ifPresent(HeldPrints::mention);
        try (Lines lines = screen.converses()
                ? new TypedLines(values)
                : new PipedLines(Console.isPaged() ? InputStream.nullInputStream() : in)) {
            return run(session, lines, screen.out());
        }
    }

    /** Carries out all lines. A wrong one is reported; it ends the session unless a person types. */
    private int run(Dialogue session, Lines lines, PrintWriter out) throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            try {
                if (!session.execute(line)) {
                    break;
                }
                prints.ifPresent(HeldPrints::mention);
            } catch (InputException wrong) {
                if (lines.number() > 0) {
                    throw new InputException("line " + lines.number() + ": " + line + ": " + wrong.getMessage(), wrong);
                }
                out.println(wrong.getMessage());
                out.flush();
            } catch (EnvironmentException full) {
                if (lines.number() > 0) {
                    throw full;
                }
                // Ending the session would lose the play that could not be saved.
                out.println(full.getMessage());
                out.flush();
            }
        }
        session.end();
        out.flush();
        return Exit.OK;
    }
}
