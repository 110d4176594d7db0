package dev.drydock.cli.play;

import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.given.Time;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.player.Player;
import dev.drydock.player.Situation;
import dev.drydock.player.scene.Landmarks;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Steps through a protocol in the terminal. */
@Command(
        name = "play",
        header = "Step through a protocol, and decide what happens.",
        description = {
            "",
            "Starts a group of three nodes in which nothing happens by itself: you deliver messages, let timers run"
                    + " out, crash nodes, and see what each node does and why. Stories ask a question before each answer."
                    + " A moment of a simulated trial can be looked at in the same way, and continued by hand.",
            "",
            "Commands are read from standard input; 'help' lists them."
        },
        exitCodeList = {Exit.SUCCESS},
        footer = {
            "  # three nodes with Raft",
            "  drydock play raft",
            "  # a story",
            "  drydock play election",
            "  # a moment of a trial",
            "  drydock play leader-crash-five-regions --trial 3 --at 21.3s",
            "  # a script",
            "  printf 'timeout n1 election\\ndeliver\\n' | drydock play raft"
        })
public final class PlayCommand implements Callable<Integer> {
    private final InputStream in;

    @Parameters(
            paramLabel = "PROTOCOL|STORY|SCENARIO",
            arity = "0..1",
            completionCandidates = Names.Playable.class,
            description = "Name of a protocol or a story, file of a story or script (.txt, or - for standard input),"
                    + " scenario file, name of a ready-made scenario, or folder of a run. Default: shows what"
                    + " there is.")
    private String source;

    @Option(names = "--trial", paramLabel = "N", defaultValue = "1", description = "Number of the trial. Default: 1.")
    private int trial;

    @Option(
            names = "--variant",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of the variant, for a sweep. Default: 1.")
    private int variant;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Open the trial at this time, such as 21.3s. Default: its start.",
            converter = Time.class)
    private Long atNanos;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed; overrides the scenario's.")
    private Long seed;

    @Option(
            names = "--script",
            paramLabel = "COMMANDS",
            description =
                    "Begin with these commands, separated by semicolons, such as 'protocol raft; group 3; start'.")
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
        PrintWriter out = spec.commandLine().getOut();
        Protocols protocols = scenario.protocols();
        Opening opening = new Opening(protocols, in);
        if (script == null && (source == null || source.isBlank())) {
            out.print(opening.overview());
            out.flush();
            return Exit.OK;
        }
        Player player = new Player(protocols, name -> name);
        open(player, opening);
        boolean typed = Console.converses();
        TextStyle style = Console.style();
        Session session = new Session(player, style, out, typed, ScenarioOptions.pluginWords(scenario.plugins()));
        session.begin(atNanos == null ? -1 : atNanos);
        try (Lines lines = typed
                ? new TypedLines(word -> values(word, player))
                : new PipedLines(Console.isPaged() ? InputStream.nullInputStream() : in)) {
            return run(session, lines, out);
        }
    }

    private void open(Player player, Opening opening) {
        try {
            player.open(situation(opening));
        } catch (InputException wrong) {
            throw named(wrong);
        }
        if (player.overview().get("nodes").equals(List.of())) {
            throw new InputException(
                    "the terminal shows nodes, and this scenario has only services or queues; see them in a browser: "
                            + player.command(0) + ScenarioOptions.pluginWords(scenario.plugins()));
        }
        try (Simulating progress = new Simulating(spec.commandLine().getErr())) {
            while (player.advance(progress::isDue)) {
                progress.show(player.share());
            }
        }
    }

    /** Says which file or option a line belongs to. */
    private InputException named(InputException wrong) {
        String message = wrong.getMessage();
        return !message.startsWith("line ")
                ? wrong
                : new InputException(
                        script == null
                                ? Opening.named(source) + ", " + message
                                : "--script, " + message.replaceFirst("^line (\\d+): \\$ ", "command $1: "),
                        wrong);
    }

    private Situation situation(Opening opening) {
        if (script != null && source != null) {
            throw new InputException("--script opens a play of its own; leave out " + source);
        }
        Optional<Situation.OfScript> found =
                script == null ? opening.script(source) : Optional.of(Opening.commands(script));
        if (found.isEmpty()) {
            opening.requireKnown(source);
            return opening.trial(source, scenario.changedValues(seed), variant, trial, atNanos);
        }
        if (trial != 1 || variant != 1 || atNanos != null || seed != null || scenario.changesScenario()) {
            throw new InputException("--trial, --variant, --at, --seed and --set need a scenario; "
                    + (script == null ? Opening.named(source) : "--script") + " is none");
        }
        return found.get();
    }

    /** Carries out all lines. A wrong one is reported; it ends the session unless a person types. */
    private int run(Session session, Lines lines, PrintWriter out) throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            try {
                if (!session.execute(line)) {
                    break;
                }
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

    /** What can stand for a word in capitals. */
    private static List<String> values(String word, Player player) {
        List<String> nodes = new ArrayList<>();
        for (Object node : (List<?>) player.overview().get("nodes")) {
            nodes.add((String) ((Map<?, ?>) node).get("name"));
        }
        return switch (word) {
            case "NODE" -> nodes;
            case "EVENT" -> {
                nodes.addAll(0, Landmarks.NAMES);
                yield nodes;
            }
            case "TIMER" -> player.timers();
            default -> List.of();
        };
    }
}
