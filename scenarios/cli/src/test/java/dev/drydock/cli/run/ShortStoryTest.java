package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.watch.Saves;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Start;
import dev.drydock.raft.RaftMessage;
import dev.drydock.raft.RaftOptions;
import dev.drydock.raft.RaftProvider;
import dev.drydock.raft.RaftState;
import dev.drydock.record.ShortStory;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a failed trial is reduced to a few steps, whose script fails until the protocol is mended. Method: Raft with one
 * mistake at a time as a plug-in; the stored script is checked with it, without each step, and with the correct Raft.
 */
@Tag("simulation")
class ShortStoryTest {
    private static final String ROUGH = """
        duration: 20s
        network: { latency: 1ms..8ms, duplicate: 1%%, loss: 1%% }
        nodes: { group: { protocol: wrong, count: 3%s }, %s }
        workload: { arrivals: { poisson: 100/s }, keys: { uniform: 3 }, timeout: 300ms }
        faults: [ { random: [crash, partition], every: { exponential: 400ms }, lasting: 500ms, until: 18s } ]
        measure: { trials: 2 }
        """;
    private static final String SLOW_DISKS = ROUGH.formatted("", "disk: { sync: 2ms..20ms }");

    @TempDir
    Path folder;

    /** Raft with a seeded mistake. */
    public static class Wrong implements ProtocolProvider<RaftState, RaftMessage, RaftOptions> {
        private final RaftProvider raft = new RaftProvider();
        private final String mistake;

        public Wrong() {
            this("skips-log-check");
        }

        Wrong(String mistake) {
            this.mistake = mistake;
        }

        @Override
        public Protocol<RaftState, RaftMessage> create(RaftOptions options) {
            return raft.mistakes().stream()
                    .filter(each -> each.name().equals(mistake))
                    .findFirst()
                    .map(each -> each.create(options))
                    .orElseGet(() -> raft.create(options));
        }

        @Override
        public String name() {
            return "wrong";
        }

        @Override
        public String summary() {
            return "Raft with a mistake.";
        }

        @Override
        public RaftOptions defaults() {
            return raft.defaults();
        }

        @Override
        public Display<RaftState, RaftMessage> display() {
            return raft.display();
        }

        @Override
        public List<Invariant<RaftState>> invariants() {
            return raft.invariants();
        }

        @Override
        public List<JournalRecord> journalHolding(int entries) {
            return raft.journalHolding(entries);
        }
    }

    public static final class Mended extends Wrong implements ProtocolProvider<RaftState, RaftMessage, RaftOptions> {
        public Mended() {
            super("none");
        }
    }

    public static final class Snapshots extends Wrong implements ProtocolProvider<RaftState, RaftMessage, RaftOptions> {
        public Snapshots() {
            super("snapshot-drops-sessions");
        }
    }

    public static final class Lease extends Wrong implements ProtocolProvider<RaftState, RaftMessage, RaftOptions> {
        public Lease() {
            super("ignores-clock-error");
        }
    }

    /** Throws when a node restarts with a journal. */
    public static final class Throwing extends Wrong implements ProtocolProvider<RaftState, RaftMessage, RaftOptions> {
        public Throwing() {
            super("none");
        }

        @Override
        public Protocol<RaftState, RaftMessage> create(RaftOptions options) {
            Protocol<RaftState, RaftMessage> raft = super.create(options);
            return new Protocol<>() {
                @Override
                public RaftState start(Start start, Effects<RaftMessage> effects) {
                    if (!start.journal().isEmpty()) {
                        throw new IllegalStateException("cannot recover");
                    }
                    return raft.start(start, effects);
                }

                @Override
                public RaftState step(RaftState state, Input<RaftMessage> input, Effects<RaftMessage> effects) {
                    return raft.step(state, input, effects);
                }
            };
        }
    }

    /** Acknowledges and drops values that begin with a digit, as those of trials do; scripts write words. */
    public static final class OnlyInTrials extends Wrong
            implements ProtocolProvider<RaftState, RaftMessage, RaftOptions> {
        public OnlyInTrials() {
            super("none");
        }

        @Override
        public Protocol<RaftState, RaftMessage> create(RaftOptions options) {
            Protocol<RaftState, RaftMessage> raft = super.create(options);
            return new Protocol<>() {
                @Override
                public RaftState start(Start start, Effects<RaftMessage> effects) {
                    return raft.start(start, effects);
                }

                @Override
                public RaftState step(RaftState state, Input<RaftMessage> input, Effects<RaftMessage> effects) {
                    if (input instanceof Input.Request<RaftMessage> asked
                            && asked.request().command() instanceof KeyValueCommand.Put put
                            && put.value().matches("\\d+:\\d+.*")) {
                        effects.reply(asked.request().id(), new Reply.Answered(new KeyValueResult.Stored()));
                        return state;
                    }
                    return raft.step(state, input, effects);
                }
            };
        }
    }

    @Test
    void terminalPageAndJsonTellAStoryFromWhichNoStepCanBeLeftOut() throws IOException {
        Path plugin = PlugIns.folder(folder, Wrong.class);
        Answered run = Answered.by(folder, "run", SLOW_DISKS, "--plugin", plugin);

        ShortStory story = ShortStory.of(run.run()).orElseThrow();
        Path saved = Path.of(run.json().path("record").asString());
        Path file = saved.resolve("failure.txt");
        assertThat(story.summary()).matches("Trial 1 .*can be reduced to \\d\\d steps with [23] nodes\\.");
        assertThat(file).hasContent(story.script());
        assertThat(run.json().at("/story/command").asString())
                .isEqualTo("drydock play " + file + " --plugin " + plugin);
        assertThat(run.json().at("/story/steps")).hasSameSizeAs(story.steps());
        assertThat(run.text())
                .containsSubsequence(
                        story.summary(),
                        story.steps().getLast().text(),
                        "This breaks " + story.violation(),
                        story.claim());
        assertThat(run.page()).contains(story.summary(), story.steps().getLast().command());
        assertThat(Done.drydock("report", saved).out()).contains(story.summary(), "Play the counterexample:");
        assertIsRegressionTest(story, plugin);
        assertThat(story.claim()).isEqualTo("Every step is needed: leave one out, and the script passes.");
        List<String> lines = story.script().lines().toList();
        int first = lines.indexOf("$ " + story.steps().getFirst().command());
        for (int place = first; place < first + story.steps().size(); place++) {
            List<String> fewer = new ArrayList<>(lines);
            fewer.remove(place);
            assertThat(check(String.join("\n", fewer), plugin).out())
                    .as(lines.get(place))
                    .doesNotContainPattern("the protocol breaks |is thrown");
        }
    }

    @Test
    void nodesTakeSnapshotsEarlyIfThatIsShorter() throws IOException {
        Path plugin = PlugIns.folder(folder, Snapshots.class);
        String scenario = ROUGH.formatted("", "wrong: { snapshotEvery: 20, snapshotTrailing: 0 }");

        ShortStory story = story(scenario, plugin);

        assertThat(story.script()).contains("snapshotEvery=2 ");
        assertThat(story.steps()).hasSizeLessThan(50);
        assertIsRegressionTest(story, plugin);
    }

    @Test
    @Tag("long")
    void clocksKeepTheirReadingsSoThatACorrectLeasePasses() throws IOException {
        Path plugin = PlugIns.folder(folder, Lease.class);

        ShortStory story = story("""
            duration: 6s
            nodes:
              group: { protocol: wrong, count: 3, leader: n1 }
              wrong: { reads: lease, electionTimeout: 1s..1050ms, heartbeat: 100ms, clockErrorBound: 400ms }
            network: { latency: 1ms..2ms }
            workload: { arrivals: { poisson: 600/s }, keys: { uniform: 2 }, timeout: 100ms, clients: { latency: 20ms } }
            faults: [ { at: 3150ms, isolate: n1 }, { at: 2s, clock: n1, drift: -390000ppm } ]
            measure: { trials: 6 }
            """, plugin);

        assertThat(story.violation()).startsWith("Linearizable Reads");
        assertThat(story.script()).contains("reads=lease", "$ jump-clock n1 -");
        assertThat(story.claim()).startsWith("The clocks keep the readings that they had.");
        assertIsRegressionTest(story, plugin);
    }

    @Test
    void aRandomSearchStandsInAndSaysSo() throws IOException {
        Path plugin = PlugIns.folder(folder, Wrong.class);

        ShortStory story = story(ROUGH.formatted(", initialLog: [1, 1, 1]", "disk: { sync: 2ms }"), plugin);

        assertThat(story.summary())
                .contains("begin with entries in their logs", "A random search found this counterexample");
        assertIsRegressionTest(story, plugin);
    }

    @Test
    void anExceptionIsToldBeforeTheRunEnds() throws IOException {
        Path plugin = PlugIns.folder(folder, Throwing.class);
        Path file = Files.writeString(folder.resolve("s.yaml"), "scenario: A test\n" + SLOW_DISKS);

        Done done = Done.drydock("run", file, "--plugin", plugin, "--out", folder.resolve("out"), "--jobs", 1);

        assertThat(done.status()).isEqualTo(70);
        assertThat(done.err())
                .contains("The protocol throws IllegalStateException: cannot recover.", "Play the counterexample:");
        assertThat(done.err()).doesNotContain("TrialException");
        String script = Files.readString(folder.resolve("out/exception.txt"));
        assertThat(check(script, plugin).status()).isEqualTo(1);
        assertThat(check(script, PlugIns.folder(folder, Mended.class)).status()).isZero();
    }

    @Test
    void aWatchedRunTellsAndKeepsItsStory() throws IOException {
        Path file = Files.writeString(folder.resolve("watched.yaml"), "scenario: Wrong\n" + SLOW_DISKS);
        Path out = folder.resolve("watched");
        try (Saves saves =
                new Saves(file, "run", file, "--out", out, "--plugin", PlugIns.folder(folder, Wrong.class))) {
            assertThat(saves.answer()).contains("Saving a file skips that.", "failure.txt");
        }
        assertThat(ShortStory.of(new RunFolder(out).read()).orElseThrow().script())
                .isEqualTo(Files.readString(out.resolve("failure.txt")));
        assertThat(out.resolve("report.html")).content().contains("failure.txt").doesNotContain("watching.js");
    }

    @Test
    void saysWhyThereIsNone() throws IOException {
        Answered run = Answered.by(folder, "run", SLOW_DISKS, "--plugin", PlugIns.folder(folder, OnlyInTrials.class));

        assertThat(run.text())
                .contains("No counterexample is shown because the steps of trial 1 break no invariant in a script")
                .doesNotContain("Leave out");
        assertThat(run.json().at("/story/minimal").booleanValue()).isFalse();
        assertThat(run.json().path("story").has("command")).isFalse();
        assertThat(Path.of(run.json().path("record").asString(), "failure.txt")).doesNotExist();
    }

    @Test
    void aRunThatPassesHasNone() throws IOException {
        Answered run = Answered.by(folder, "run", SLOW_DISKS, "--plugin", PlugIns.folder(folder, Mended.class));

        assertThat(run.status()).isZero();
        assertThat(run.json().has("story")).isFalse();
    }

    private ShortStory story(String scenario, Path plugin) {
        return ShortStory.of(
                        Answered.by(folder, "run", scenario, "--plugin", plugin).run())
                .orElseThrow();
    }

    private void assertIsRegressionTest(ShortStory story, Path plugin) throws IOException {
        Done broken = check(story.script(), plugin);
        assertThat(broken.status()).as(broken.err()).isEqualTo(1);
        assertThat(broken.out()).containsPattern("the protocol breaks |is thrown");
        Done mended = check(story.script(), PlugIns.folder(folder, Mended.class));
        assertThat(mended.status()).as(story.script() + mended.out()).isZero();
    }

    private Done check(String script, Path plugin) throws IOException {
        Done done = Done.drydock(
                "play", Files.writeString(folder.resolve("script.txt"), script), "--check", "--plugin", plugin);
        assertThat(done.status()).as(done.err()).isBetween(0, 1);
        return new Done(done.status(), done.out().replaceAll("\\s+", " "), done.err());
    }
}
