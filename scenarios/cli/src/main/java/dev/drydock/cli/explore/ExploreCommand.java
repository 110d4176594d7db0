package dev.drydock.cli.explore;

import dev.drydock.check.explore.Widening;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.output.OutputKind;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.DurationConverter;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.watch.Pass;
import dev.drydock.cli.watch.WatchOption;
import dev.drydock.program.Programs;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.ShortStory;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.run.RunPrograms;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.Visible;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Searches the schedules of a protocol for one that breaks a law. */
@Command(
        name = "explore",
        header = "Search all possible executions of a small cluster for invariant violations.",
        description = {
            "",
            "Tries every ordering of message deliveries, losses, duplicates, timeouts, crashes,"
                    + " writes and reads within the given bounds. Each ordering is called a schedule. The"
                    + " search checks that the invariants always hold and that every goal is reachable. Unless"
                    + " you pass '--writes 0', the search also checks that the cluster can always recover and"
                    + " complete a new write. Each bound limits how many times a type of event can occur in a"
                    + " single schedule.",
            "",
            "If you do not specify any bounds, the search starts with one write, one read and one"
                    + " crash. The bounds are then widened step by step until the time limit is reached."
                    + " Between steps, Drydock also tries random schedules (see --random and --stress). The"
                    + " output refers to each set of bounds as a 'world'. If you specify a bound, a goal or a"
                    + " search option such as --slow-disks, widening is turned off. The protocol's defaults are"
                    + " used for any bounds you omit. You can use --members, --spares, --ordered and"
                    + " --lossless without disabling automatic widening.",
            "",
            "Drydock prints the shortest script that reproduces each violation. You can step"
                    + " through the script with 'drydock play'. If a bug takes many steps to trigger, --random"
                    + " usually finds it faster. A random search does not check goals.",
            "",
            "To test an external library or program, you must use --random. In that case, Drydock"
                    + " runs short trials with random faults. If a trial fails, Drydock prints a scenario that"
                    + " reproduces the problem."
        },
        exitCodeList = {
            "0:no violation was found in any completed search or random schedule",
            "1:an invariant was violated, the protocol threw an exception or got stuck, or a goal is unreachable",
            "3:undecided: the search did not finish, there was nothing to check, or the violation"
                    + " occurs only if clocks do not advance",
            "130:stopped by Ctrl-C (143 for SIGTERM); results so far are printed"
        },
        footer = {
            "  # explore all 288 states of two-phase commit",
            "  drydock explore two-phase-commit",
            "  # find a deliberately injected bug and step through it",
            "  drydock explore raft preVote=false mistake=votes-twice --save bug.txt",
            "  drydock play bug.txt",
            "  # check your own protocol with increasing bounds",
            "  drydock explore mine --plugin mine.jar --time 1m",
            "  # search again after each save",
            "  drydock explore mine --plugin Mine.java --watch",
            "  # use fixed bounds, and allow a crash at any point",
            "  drydock explore mine --plugin mine.jar --crashes 1 --slow-disks",
            "  # find the shortest path to a state",
            "  drydock explore raft --goal 'n2 leader and n1 has w1'",
            "  # try long schedules with every kind of fault",
            "  drydock explore raft --members 5 --random --time 1m",
            "  # test a program that was written for Maelstrom",
            "  drydock explore program run=./raft.py --random --allow-programs"
        })
public final class ExploreCommand implements Callable<Integer> {
    private static final int MAX_JOBS = 1_024;

    @Parameters(
            index = "0",
            paramLabel = "PROTOCOL",
            completionCandidates = Names.Searchable.class,
            description =
                    "Name of a built-in or plug-in protocol. To try a small example, use" + " 'two-phase-commit'.")
    private String protocol;

    @Parameters(
            index = "1..*",
            paramLabel = "OPTION",
            description = "Options for the protocol, such as 'preVote=false', 'mistake=NAME' or 'laws=raft'.")
    private List<String> options = new ArrayList<>();

    @Option(
            names = "--plugin",
            paramLabel = "JAR",
            description = "Load protocols from a plug-in; may be repeated. The path can be a jar, a Java file, or"
                    + " a folder containing classes or source files.")
    private List<Path> plugins = new ArrayList<>();

    @Option(
            names = ProgramProvider.CONSENT,
            description = "Allow the 'program' protocol to execute the command specified in its 'run' option. The"
                    + " command runs with your permissions.")
    private boolean allowsPrograms;

    @Option(
            names = GuestWorld.WORKLOAD,
            paramLabel = "KIND",
            description = "Workload (such as 'broadcast') to use when testing an external library or program."
                    + " Default: lin-kv.")
    private String workload;

    @Mixin
    private BoundOptions bounds;

    @Option(
            names = "--widen",
            negatable = true,
            description = "Keep widening the bounds until the time limit is reached. Any bounds that you specify"
                    + " stay fixed. Widening is on by default unless you specify a bound.")
    private Boolean widen;

    @Option(
            names = "--goal",
            paramLabel = "CONDITION",
            description = "A state that must be reachable, such as 'n2 leader' or 'all committed w1'; may be repeated.")
    private List<String> goals = new ArrayList<>();

    @Option(
            names = "--random",
            description = "Try random schedules of any length instead of searching exhaustively. All fault types are"
                    + " enabled unless you set their limits to 0.")
    private boolean random;

    @Option(
            names = "--stress",
            description = "Try only long random schedules in which several clients send requests while faults"
                    + " occur. This mode accepts the same options as --random.")
    private boolean stress;

    @Option(names = "--seed", paramLabel = "N", description = "Seed for random schedules. Default: 1.")
    private Long seed;

    @Option(
            names = "--schedules",
            paramLabel = "N",
            description = "Number of schedules to try with --random or --stress. The default is 20000 for a"
                    + " protocol, 500 for an external library and 20 for an external program. If you set"
                    + " --time instead, the search continues until the time limit is reached.")
    private Long schedules;

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Time limit, such as 30s or 1h. By default, a search with fixed bounds has no time"
                    + " limit. A search that widens its bounds takes about 30 seconds, or 72 seconds if there"
                    + " are more than three nodes.")
    private Duration time;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = MemoryGauge.Size.class,
            description = "Memory limit for the search, such as 500m or 4g. Default: the JVM's limit.")
    private Long memory;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of threads; affects only the speed of the search. Default: one per CPU.")
    private int jobs = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Save a script that reproduces the violation. If no violation is found, the script"
                    + " shows how to reach the first goal you specified. Use a file name that ends in '.txt'."
                    + " When testing an external library or program, use '.yaml' instead.")
    private Path save;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Option(names = "--quiet", description = "Do not show progress.")
    private boolean quiet;

    @Mixin
    private WatchOption watching;

    @Spec
    private CommandSpec spec;

    private Optional<OutputFile> saved = Optional.empty();

    /** Empty without {@code --watch}. */
    private Optional<Pass> pass = Optional.empty();

    /** What the last search under {@code --watch} has found. */
    private Optional<Answer> last = Optional.empty();

    @Override
    public Integer call() {
        random |= stress;
        checkOptions();
        if (!watching.isGiven()) {
            return explore();
        } else if (plugins.isEmpty() && !protocol.equals(ProgramProvider.NAME)) {
            throw new InputException(
                    "--watch needs code that can change, but this search reads no file; add --plugin JAR");
        }
        return watching.repeat(next -> {
            pass = Optional.of(next);
            next.loads(plugins);
            return explore();
        });
    }

    private int explore() {
        Protocols found = Protocols.with(plugins, sentence -> Console.warn(spec.commandLine(), sentence));
        Protocols protocols = allowsPrograms ? found.allowing(new Programs()) : found;
        Map<String, ProtocolProvider<?, ?, ?>> known = protocols.withExamples();
        if (!known.containsKey(protocol)) {
            throw new InputException("there is no protocol '" + protocol + "'" + Nearest.hint(protocol, known.keySet())
                    + (plugins.isEmpty() ? " (for one of your own, add --plugin JAR)" : ""));
        }
        ProtocolProvider<?, ?, ?> provider = known.get(protocol);
        if (provider.hostsGuests()) {
            return exploreGuests(provider, protocols);
        } else if (workload != null) {
            throw new InputException(GuestWorld.WORKLOAD + " is for libraries and programs, but " + protocol
                    + " knows only keys and values; leave it out");
        }
        checkSave(OutputKind.SCRIPT, "txt|play", ".txt");
        Subject<?, ?, ?> subject = Subject.of(provider, options, plugins, bounds.over(provider.searchBounds()));
        GivenBounds given = GivenBounds.of(bounds, spec);
        boolean widens = (widen != null ? widen : goals.isEmpty() && !given.chooseOneWorld()) && subject.hasClients();
        if (seed != null && !random && !widens) {
            throw new InputException(
                    "--seed is for random schedules, which need --random when only one world is searched");
        }
        return search(watch -> {
            Answer answer = random
                    ? sample(subject, watch)
                    : widens ? widened(subject, given, watch) : ExhaustiveAnswer.search(subject, goals, jobs, watch);
            SearchCommands commands = new SearchCommands(subject);
            return print(answer, advice(answer, "bug.txt", commands::play, file -> commands.play(file) + " --check"));
        });
    }

    private int exploreGuests(ProtocolProvider<?, ?, ?> provider, Protocols protocols) {
        ParseResult given = spec.commandLine().getParseResult();
        List<String> unused = GuestWorld.unused(given);
        String code = ScenarioOptions.pluginWords(plugins)
                + (protocol.equals(ProgramProvider.NAME) ? " " + ProgramProvider.CONSENT : "");
        String command = GuestWorld.command(protocol, options, given) + code;
        if (!random) {
            throw new InputException(
                    "the schedules of " + protocol + " cannot all be searched, because the states of a library or a"
                            + " program cannot be compared, and so never merge. Try random schedules:\n  " + command);
        } else if (!unused.isEmpty()) {
            throw new InputException("random schedules of a library or a program have no use for "
                    + String.join(", ", unused) + "; run:\n  " + command);
        }
        checkSave(OutputKind.STORY, "ya?ml", ".yaml");
        GuestWorld world = GuestWorld.of(provider, options, protocols, given);
        pass.ifPresent(current -> RunPrograms.of(world.scenario()).ifPresent(current::starts));
        world.whyNotRepeatable()
                .ifPresent(why -> spec.commandLine()
                        .getErr()
                        .println("A seed does not repeat these schedules, because " + why + "."));
        boolean isProgram = protocol.equals(ProgramProvider.NAME);
        if (isProgram && jobs > 1 && given.hasMatchedOption("--jobs")) {
            spec.commandLine()
                    .getErr()
                    .println("The schedules of a program run one at a time, so --jobs has no effect.");
        }
        long count = schedules != null ? schedules : time == null ? world.usualSchedules() : Long.MAX_VALUE;
        return search(watch -> {
            GuestAnswer found = GuestAnswer.search(world, seed == null ? 1 : seed, count, isProgram ? 1 : jobs, watch);
            Answer answer = found.answer(command);
            String at = found.story().map(ShortStory::playOptions).orElse("");
            return print(
                    answer,
                    advice(
                            answer,
                            "bug.yaml",
                            file -> "drydock play " + CommandLineText.quoted(file) + code + at,
                            file -> "drydock run " + CommandLineText.quoted(file) + code));
        });
    }

    /** Runs a search that Ctrl-C stops, and under {@code --watch} a save too. Returns its exit status. */
    private int search(ToIntFunction<Watch> search) {
        return Pass.interruptible(pass, spec, "Stopped before the search began.", interruption -> {
            Watch watch = new Watch(spec.commandLine().getErr(), quiet, time, new MemoryGauge(memory));
            interruption.stopping("Stopping ...", watch::interrupt);
            return search.applyAsInt(watch);
        });
    }

    private Answer widened(Subject<?, ?, ?> subject, GivenBounds given, Watch watch) {
        Widening<?, ?, ?> widening =
                given.widening(subject).withSeed(seed == null ? 1 : seed).withThreads(jobs);
        return WidenedAnswer.search(
                subject, widening, time == null ? WidenedAnswer.usualTime(subject.bounds()) : time, watch);
    }

    private Answer sample(Subject<?, ?, ?> subject, Watch watch) {
        long count = schedules != null ? schedules : time == null ? RandomAnswer.SCHEDULES : Long.MAX_VALUE;
        return RandomAnswer.search(
                subject, bounds.limits(subject.bounds()), seed == null ? 1 : seed, count, stress, jobs, watch);
    }

    private void checkOptions() {
        if (jobs < 1 || jobs > MAX_JOBS) {
            throw new InputException("--jobs must be from 1 to " + MAX_JOBS + ", not " + jobs);
        } else if (!random && schedules != null) {
            throw new InputException("--schedules needs --random; without it, all schedules are searched");
        } else if (Boolean.TRUE.equals(widen) && (random || !goals.isEmpty())) {
            throw new InputException("--widen searches several worlds, so leave out "
                    + (stress ? "--stress" : random ? "--random" : "--goal") + " or --widen");
        } else if (random && !goals.isEmpty()) {
            throw new InputException(
                    "--goal needs a search of all schedules; leave out " + (stress ? "--stress" : "--random"));
        } else if (schedules != null && schedules < 1) {
            throw new InputException("--schedules must be at least 1, not " + schedules);
        }
    }

    private void checkSave(OutputKind kind, String endings, String usual) {
        if (save != null && !save.toString().matches("(?i).*\\.(" + endings + ")")) {
            throw new InputException(
                    "--save must name a file that ends in " + usual + ", as drydock play expects; not " + save);
        } else if (save != null && !Files.isDirectory(save.toAbsolutePath().getParent())) {
            throw new InputException("--save must name a file in a folder that exists, not " + save);
        }
        saved = Optional.ofNullable(save).map(file -> OutputFile.of(kind, file, spec.commandLine()));
    }

    private int print(Answer answer, List<String> next) {
        String change = "";
        if (pass.isPresent()) {
            pass.get().answers();
            change = last.map(before -> Console.wrapped(Visible.of(AnswerChange.between(before, answer)), "  "))
                    .orElse("");
            last = Optional.of(answer);
        }
        PrintWriter out = spec.commandLine().getOut();
        TextStyle style = Console.style(spec.commandLine(), change);
        List<String> advice = json || quiet ? List.of() : next;
        out.print(json ? JsonTree.text(answer.json()) + "\n" : new AnswerText(style).of(answer, advice));
        out.flush();
        if (!answer.script().isEmpty()) {
            saved.ifPresent(file -> file.write(String.join("\n", answer.script()) + "\n"));
        }
        if (!style.isShort()) {
            advice.forEach(line -> Console.note(
                    spec.commandLine(),
                    new AnswerText(style).advice(Visible.of(line)).stripTrailing()));
        }
        Console.notes(spec.commandLine(), change);
        return switch (answer.status()) {
            case HELD -> Exit.OK;
            case BROKEN -> Exit.FAILED;
            case UNDECIDED -> Exit.ENVIRONMENT;
        };
    }

    /** Goes to standard error, so that the output of a violation is a script. */
    private List<String> advice(Answer answer, String example, UnaryOperator<String> play, UnaryOperator<String> test) {
        List<String> lines = new ArrayList<>(List.of("", answer.effort()));
        lines.addAll(answer.advice());
        if (answer.script().isEmpty()) {
            if (save != null) {
                lines.add("There is no script to save.");
            }
        } else if (save == null) {
            lines.add("To play this script, add --save " + example + ", and then run:");
            lines.add("  " + play.apply(example));
        } else {
            lines.add("To see it happen:");
            lines.add("  " + play.apply(save.toString()));
            if (answer.isViolation()) {
                lines.add("As a test:");
                lines.add("  " + test.apply(save.toString()));
            }
        }
        return lines;
    }
}
