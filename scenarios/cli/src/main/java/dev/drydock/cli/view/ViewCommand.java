package dev.drydock.cli.view;

import dev.drydock.cli.given.GivenPrograms;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.RunPlugins;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.given.Time;
import dev.drydock.cli.play.Opening;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.program.ProgramProvider;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Serves the lab page, and opens a run in its player. */
@Command(
        name = "view",
        header = "Step through a run in your browser.",
        description = {
            "",
            "Serves Drydock's web interface (the lab page) on 127.0.0.1 and prints its URL. The"
                    + " page shows every message and the state of each node. You can also view recordings of"
                    + " live runs, or load your own protocols with --plugin. Press Ctrl-C to stop the server."
        },
        exitCodeList = {"130:stopped normally by Ctrl-C (143 for SIGTERM)"},
        footer = {
            "  # open the lab page",
            "  drydock view",
            "  # open a trial at a given time",
            "  drydock view leader-crash-five-regions --trial 3 --at 21.3s",
            "  # open a stored run's report or a live run's recording",
            "  drydock view runs/latest",
            "  # load your own protocol",
            "  drydock view my.yaml --plugin my.jar"
        })
public final class ViewCommand implements Callable<Integer> {
    private static final int LAST_PORT = 65_535;

    @Parameters(
            paramLabel = "SCENARIO|RUN|STORY|PROTOCOL",
            arity = "0..1",
            completionCandidates = Names.Scenarios.class,
            description = "Scenario file, story file or run folder to open (optional). You can also specify the"
                    + " name of a ready-made scenario, story or protocol.")
    private String source;

    @Option(
            names = "--trial",
            paramLabel = "N",
            description = "Trial number. Default: 1. If you open a stored run without this option, its report is"
                    + " shown instead. You can open any trial from the report.")
    private Integer trial;

    @Option(
            names = "--variant",
            paramLabel = "N",
            description = "Variant number, if the scenario has a sweep. Default: 1.")
    private Integer variant;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Open the trial at this time, such as 21.3s. Default: the start of the trial.",
            converter = Time.class)
    private Long atNanos;

    @Option(
            names = "--message",
            paramLabel = "[QUEUE/]N",
            description = "Message to trace through a queue. Example: 'orders/17'. If you omit the queue name,"
                    + " the first queue is used.")
    private String message;

    @Option(
            names = "--show-shard",
            paramLabel = "N",
            description = "Shard to show, if the group is sharded. Default: the shard where a violation occurred,"
                    + " or shard 1 if there was no violation.")
    private Integer shard;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed; overrides the scenario's seed.")
    private Long seed;

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "0",
            description = "Local port to listen on. Default: any free port.")
    private int port;

    @Mixin
    private ScenarioOptions scenario;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        return Interruption.during(spec, "Stopped.", this::call);
    }

    private int call(Interruption interruption) {
        if (port < 0 || port > LAST_PORT) {
            throw new InputException("--port must be between 0 and " + LAST_PORT + ", not " + port);
        }
        if (source == null && !isWhole()) {
            throw new InputException(
                    "--trial, --variant, --at, --message, --show-shard, --seed and --set need a scenario or the folder of a run");
        }
        LabPage page = LabPage.installed();
        Protocols typed = scenario.protocols();
        Optional<ViewedPrograms> consent = typed.programs().starter().map(ViewedPrograms::new);
        Protocols protocols = consent.map(typed::allowing).orElse(typed);
        Optional<ViewedRun> script = Optional.ofNullable(source)
                .flatMap(new Opening(protocols)::script)
                .map(ViewedRun::of);
        if (script.isPresent() && !isWhole()) {
            throw new InputException(
                    "--trial, --variant, --at, --message, --show-shard, --seed and --set need a scenario; " + source
                            + " is not one");
        }
        Optional<GivenScenario> given =
                Optional.ofNullable(source).filter(word -> script.isEmpty()).map(GivenScenario::named);
        Optional<ViewedRun> viewed = script.or(() -> given.map(this::viewed));
        Optional<ServedReport> report = given.flatMap(GivenScenario::run)
                .filter(run -> isWhole() && viewed.orElseThrow().live().isEmpty())
                .map(run -> ServedReport.of(run.record()));
        given.map(each -> GivenPrograms.of(each, scenario, protocols)).ifPresent(programs -> {
            if (consent.isEmpty() && report.isPresent()) {
                programs.all()
                        .forEach(each -> Console.note(
                                spec.commandLine(),
                                "The player needs " + ProgramProvider.CONSENT + " to start "
                                        + each.run().text()));
            } else {
                programs.announce(spec.commandLine());
                consent.ifPresent(allowed -> programs.all().forEach(allowed::admit));
            }
        });
        if (report.isEmpty()) {
            given.filter(any -> viewed.orElseThrow().live().isEmpty()).ifPresent(each -> each.checkRecord(protocols));
            viewed.ifPresent(run -> run.check(protocols));
        } else if (scenario.plugins().isEmpty()) {
            given.flatMap(GivenScenario::run)
                    .flatMap(run -> new RunPlugins(run).advice())
                    .ifPresent(advice -> Console.note(spec.commandLine(), "The player may need a plug-in: " + advice));
        }
        byte[] text = report.isPresent() ? page.showing(report.get()) : page.opening(viewed.map(ViewedRun::situation));
        consent.ifPresent(ViewedPrograms::beginServing);
        Pages pages = new Pages(() -> new PageCalls(protocols, scenario.plugins(), viewed));
        CountDownLatch stopped = new CountDownLatch(1);
        try (ViewServer server = ViewServer.start(port, text, pages)) {
            interruption.stopping("Stopped.", stopped::countDown);
            spec.commandLine().getOut().println("Open " + server.address() + "\nPress Ctrl-C to stop.");
            spec.commandLine().getOut().flush();
            awaitStop(stopped);
        }
        return 0;
    }

    private static void awaitStop(CountDownLatch stopped) {
        try {
            stopped.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private ViewedRun viewed(GivenScenario given) {
        ViewedRun run =
                ViewedRun.of(given, scenario, seed, variant == null ? 1 : variant, trial == null ? 1 : trial, atNanos);
        run = shard == null ? run : run.withShard(shard);
        return message == null ? run : run.withMessage(message);
    }

    /** Returns true if no trial was chosen, and nothing changed. */
    private boolean isWhole() {
        return trial == null
                && variant == null
                && atNanos == null
                && message == null
                && shard == null
                && seed == null
                && !scenario.changesScenario();
    }
}
