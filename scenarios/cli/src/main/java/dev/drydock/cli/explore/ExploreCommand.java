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
        header = "Search every schedule of a small group for a broken invariant.",
        description = {
            "",
            "Tries all orders of deliveries, losses, duplicates, timeouts, crashes, writes and reads within bounds. Invariants"
                    + " must always hold, goals must be reachable, and from every state a new write must be possible (not checked with --writes 0)."
                    + " Bounds count the events of one schedule.",
            "",
            "Without bounds, the search chooses them: it begins with a write, a read and a crash, widens until its time is"
                    + " up, and tries random and stress schedules in between. Any bound but --members and --spares, any"
                    + " switch of the search but those of channels, and --goal make it search one world, in which the"
                    + " other bounds have the protocol's defaults.",
            "",
            "A violation is printed as the shortest script, which drydock play opens. Faults that need many steps are"
                    + " found sooner with --random, which checks no goals.",
            "",
            "A library or a program needs --random: each schedule is then a small trial with random faults, and a violation is"
                    + " printed as a scenario file."
        },
        exitCodeList = {
            "0:no violation in the worlds that are complete, or in the random schedules tried",
            "1:an invariant is broken, the protocol throws an exception or gets stuck, or a goal cannot be reached",
            "3:undecided: the search is not complete, had nothing to check, or broke an invariant while clocks stood still",
            "130:stopped by Ctrl-C (143: by SIGTERM); what was found is printed"
        },
        footer = {
            "  # the 288 states of two-phase commit",
            "  drydock explore two-phase-commit",
            "  # find a seeded mistake, and watch it happen",
            "  drydock explore raft preVote=false mistake=votes-twice --save bug.txt",
            "  drydock play bug.txt",
            "  # a protocol of your own, in ever larger worlds",
            "  drydock explore mine --plugin mine.jar --time 1m",
            "  # search again after each save",
            "  drydock explore mine --plugin Mine.java --watch",
            "  # one world, with a crash at any moment",
            "  drydock explore mine --plugin mine.jar --crashes 1 --slow-disks",
            "  # the shortest way to a state",
            "  drydock explore raft --goal 'n2 leader and n1 has w1'",
            "  # long schedules with every kind of fault",
            "  drydock explore raft --members 5 --random --time 1m",
            "  # a node that was written for Maelstrom",
            "  drydock explore program run=./raft.py --random --allow-programs"
        })
public final class ExploreCommand implements Callable<Integer> {
    private static final int MAX_JOBS = 1_024;

    @Parameters(
            index = "0",
            paramLabel = "PROTOCOL",
            completionCandidates = Names.Searchable.class,
            description = "A protocol, also of a plug-in, or the example two-phase-commit.")
    private String protocol;

    @Parameters(
            index = "1..*",
            paramLabel = "OPTION",
            description = "Options of the protocol as in a script, such as preVote=false, mistake=NAME or laws=raft.")
    private List<String> options = new ArrayList<>();

    @Option(
            names = "--plugin",
            paramLabel = "JAR",
            description = "Add the protocols of this jar, Java file, or folder of classes or sources; may be repeated.")
    private List<Path> plugins = new ArrayList<>();

    @Option(
            names = ProgramProvider.CONSENT,
            description = "Let the protocol program start the command of its option run, with your rights.")
    private boolean allowsPrograms;

    @Option(
            names = GuestWorld.WORKLOAD,
            paramLabel = "KIND",
            description = "For a library or a program: the kind of workload, such as broadcast. Default: lin-kv.")
    private String workload;

    @Mixin
    private BoundOptions bounds;

    @Option(
            names = "--widen",
            negatable = true,
            description =
                    "Keep the given bounds, and widen the others until the time is up. Default: on unless a bound is given.")
    private Boolean widen;

    @Option(
            names = "--goal",
            paramLabel = "CONDITION",
            description = "A state that must be reachable, such as 'n2 leader' or 'all committed w1'; may be repeated.")
    private List<String> goals = new ArrayList<>();

    @Option(
            names = "--random",
            description = "Try random schedules of any length instead. They have every kind of fault whose bound is not"
                    + " set to 0.")
    private boolean random;

    @Option(
            names = "--stress",
            description =
                    "Try only stress schedules: long random ones, in which several clients keep the group busy during the faults. Takes the options of --random.")
    private boolean stress;

    @Option(names = "--seed", paramLabel = "N", description = "The seed of random schedules. Default: 1.")
    private Long seed;

    @Option(
            names = "--schedules",
            paramLabel = "N",
            description =
                    "With --random or --stress: the number of schedules. Default: 20000 (500 for a library, 20 for a program), or as many as fit into --time.")
    private Long schedules;

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description =
                    "Stop after this time, such as 30s or 1h. Default: none, but a search that widens takes about 30s, or 72s with more than three nodes.")
    private Duration time;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = MemoryGauge.Size.class,
            description = "Stop when the search needs this much memory, such as 500m or 4g. Default: the JVM's limit.")
    private Long memory;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Number of threads; affects only how far a search gets in its time. Default: one per processor.")
    private int jobs = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description =
                    "Write the script of the violation, or of the way to the first --goal, to this .txt file; for a library or a program, .yaml.")
    private Path save;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Option(names = "--quiet", description = "Show no progress.")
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
