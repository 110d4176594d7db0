package dev.drydock.cli.maelstrom;

import dev.drydock.cli.run.EmbeddedRun;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.OwnStatuses;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.program.ProgramProvider;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a test that is described by Maelstrom's options. */
@Command(
        name = "test",
        header = "Run a Maelstrom test in virtual time.",
        description = {
            "",
            "Accepts the same options and returns the same exit statuses as Maelstrom. The test is"
                    + " saved as a scenario file and then run like any other scenario. The same seed always"
                    + " produces the same messages. If a Maelstrom option has no effect in Drydock, it is"
                    + " ignored and a notice is printed."
        },
        exitCodeList = {
            "0:the test passed",
            "1:the test failed, or a node crashed or violated the protocol",
            "2:undecided: nothing failed, but there was not enough data to reach a verdict",
            "130:stopped by Ctrl-C (143 for SIGTERM)",
            Statuses.INVALID_HELP,
            Statuses.ERROR_HELP
        },
        footer = {
            "  drydock maelstrom test -w echo --bin ./echo --node-count 1 --time-limit 10",
            "  # run ten trials with network partitions",
            "  drydock maelstrom test --bin raft.py --nemesis partition --test-count 10",
            "  # pass arguments to the program",
            "  drydock maelstrom test -w broadcast --bin java -- -jar node.jar"
        })
final class TestCommand implements Callable<Integer>, OwnStatuses {
    private static final Path RUNS = Path.of("runs");

    @Mixin
    private TestOptions test;

    @Mixin
    private LogOptions logs;

    @Mixin
    IdleOptions idle;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output folder; the scenario file is written next to it. Default: a folder under runs/.")
    private Path out;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of trials to run in parallel. Default: one per CPU.")
    private Integer jobs;

    @Option(names = "--no-report", description = "Do not generate report.html or figures.")
    private boolean withoutReport;

    @Option(
            names = "--story-time",
            paramLabel = "TIME",
            description = "Time limit for reducing a failure to a short counterexample. Use '0s' to skip this"
                    + " step. Default: 30s.")
    private String storyTime = "30s";

    @Spec
    private CommandSpec spec;

    private int status = Exit.FAILED;

    @Override
    public Integer call() {
        test.check();
        String text = TestScenario.of(
                test, NodeCommand.of(test.bin, test.arguments), Path.of("").toAbsolutePath());
        Path file = ScenarioFile.save(scenarioFolder(), test.kind().word(), text);
        int usual = new EmbeddedRun(spec.commandLine(), "a lower --time-limit", logs.events(), this::print)
                .run(wordsOfRun(file));
        return usual == Exit.OK || usual == Exit.FAILED ? status : usual;
    }

    private Path scenarioFolder() {
        if (out == null) {
            return RUNS;
        }
        Path plain = out.normalize();
        return plain.toString().matches("[./\\\\]*") ? RUNS : plain.resolveSibling("");
    }

    private List<String> wordsOfRun(Path file) {
        List<String> words = new ArrayList<>(List.of(ProgramProvider.CONSENT, "--story-time=" + storyTime));
        if (out != null) {
            words.add("--out=" + out);
        }
        if (jobs != null) {
            words.add("--jobs=" + jobs);
        }
        if (logs.errors) {
            words.add("--log-stderr");
        }
        if (withoutReport) {
            words.add("--no-report");
        }
        words.addAll(List.of("--", file.toString()));
        return words;
    }

    private void print(RunRecord record, Optional<RunFolder> folder) {
        status = Statuses.of(TestText.status(record));
        List<String> idleOptions = IdleOptions.sentences(spec.commandLine().getParseResult(), test);
        PrintWriter printed = spec.commandLine().getOut();
        printed.print(new TestText(test, record, Console.style(spec.commandLine())).render(folder, idleOptions));
        printed.flush();
    }

    @Override
    public int ofError(int usual) {
        return Statuses.ofError(usual);
    }
}
