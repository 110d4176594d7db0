package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.engine.node.guest.HostedProvider;
import dev.drydock.protocol.About;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.KeyValueStore;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.protocol.guest.Host;
import dev.drydock.record.Checks;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.RunVerdict;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The first trial of guests runs twice, and the answer says how that went. */
class RepeatedTrialTest {
    private static final NodeId SECOND = new NodeId(2);
    private static final long MILLI = 1_000_000;

    private static final String SCENARIO = """
            scenario: Does it repeat?
            duration: 1s
            nodes: { group: { protocol: sample, count: 2 } }
            workload: { arrivals: { poisson: 20/s } }
            measure: { trials: 1 }
            expect: [linearizable]
            """;

    public record Options(
            @About("Whether it runs in real time.") boolean real) {}

    /** Number of boots of n1, which serves all requests. */
    private final AtomicInteger boots = new AtomicInteger();

    /** @param action what n1 does after 100 ms, given how often it has booted */
    private ScenarioRun scenario(ObjIntConsumer<Host> action, String... settings) {
        GuestProvider<Options> provider = new GuestProvider<>() {
            @Override
            public String name() {
                return "sample";
            }

            @Override
            public String summary() {
                return "For tests.";
            }

            @Override
            public Options defaults() {
                return new Options(false);
            }

            @Override
            public boolean servesAnywhere() {
                return true;
            }

            @Override
            public Optional<String> whyNotRepeatable(Options options) {
                return Optional.of("the nodes run in real time").filter(why -> options.real());
            }

            @Override
            public Guest boot(Options options, Start start, Host host) {
                if (!start.self().equals(SECOND)) {
                    int boot = boots.incrementAndGet();
                    host.schedule(100 * MILLI, () -> action.accept(host, boot));
                }
                return new Store(start.self(), host, new KeyValueStore());
            }
        };
        Protocols usual = Protocols.builtIn();
        SortedMap<String, ProtocolProvider<?, ?, ?>> all = new TreeMap<>(usual.byName());
        all.put(provider.name(), new HostedProvider<>(provider));
        return ScenarioRun.of(
                new ScenarioText("sample.yaml", SCENARIO),
                Stream.of(settings).map(Setting::parse).toList(),
                new Protocols(all, usual.policies(), usual.placements(), usual.orchestrators()));
    }

    private record Store(NodeId self, Host host, KeyValueStore values) implements Guest {
        @Override
        public void receive(NodeId from, Object message) {}

        @Override
        public void request(ClientRequest request) {
            host.reply(
                    request.id(),
                    self.equals(SECOND)
                            ? new Reply.NotLeader(Optional.of(new NodeId(1)))
                            : new Reply.Answered(values.apply(request.command())));
        }
    }

    private static Optional<Verdict> repeatable(RunRecord run) {
        return run.variants().getFirst().verdicts().stream()
                .filter(verdict -> verdict.name().equals(Checks.REPEATABLE))
                .findFirst();
    }

    private String detail(ObjIntConsumer<Host> action) {
        boots.set(0);
        return repeatable(scenario(action).run()).orElseThrow().detail();
    }

    @Test
    void onlyTheFirstTrialRunsTwiceAndTheAnswerSaysSo() {
        RunRecord run = scenario((host, boot) -> host.send(SECOND, host.seed()), "measure.trials=3")
                .run();

        assertThat(boots).hasValue(4);
        assertThat(Answer.of(run).orElseThrow()).endsWith("Trial 1 ran twice with the same events.");
        assertThat(RunVerdict.status(run)).isEqualTo(Verdict.Status.HELD);
    }

    @Test
    void aDifferenceIsNamedAndLeavesTheRunUndecidedWithoutFailingIt() {
        RunRecord run = scenario((host, boot) -> host.send(SECOND, "x".repeat(100) + " boot " + boot))
                .run();

        assertThat(Answer.selection(run).caveats()).extracting(Finding::kind).contains(Finding.Kind.NOT_REPEATABLE);
        assertThat(repeatable(run).orElseThrow().detail())
                .containsPattern("trial 1 ran twice and first differed in message \\d+, from n1 to n2 at 0.100 s");
        assertThat(repeatable(run).orElseThrow().detail()).contains("xx boot 1', and then '...xx", "xx boot 2'");
        assertThat(RunVerdict.status(run)).isEqualTo(Verdict.Status.UNDECIDED);
        assertThat(RunVerdict.isAsExpected(run)).isTrue();
    }

    @Test
    void timesAndTimersCountAsDifferences() {
        assertThat(detail((host, boot) -> host.schedule(boot, () -> host.send(SECOND, "hello"))))
                .contains("it was sent at 0.100000001 s, and then at 0.100000002 s");
        assertThat(detail((host, boot) -> host.schedule(boot, () -> {}))).contains("its timers or writes");
    }

    @Test
    void aGuestThatCrashesOnlyInTheSecondRunFailsTheRun() {
        assertThatThrownBy(() -> detail((host, boot) -> assertThat(boot).isOne()))
                .matches(thrown -> GuestFailure.in(thrown).isPresent());
    }

    @Test
    void aRunInSlicesHasTheSameVerdict() {
        ScenarioRun scenario = scenario((host, boot) -> host.send(SECOND, boot));
        SlicedRunner sliced = scenario.slicedRunner();
        while (sliced.advance(() -> true)) {}
        boots.set(0);

        assertThat(repeatable(scenario.record(sliced))).isPresent().isEqualTo(repeatable(scenario.run()));
    }

    @Test
    void guestsThatCannotRepeatGetANoticeInstead() {
        RunRecord run = scenario((host, boot) -> host.send(SECOND, boot), "nodes.sample.real=true")
                .run();

        assertThat(boots).hasValue(1);
        assertThat(repeatable(run)).isEmpty();
        assertThat(run.notes()).anyMatch(note -> note.contains("because the nodes run in real time"));
        assertThat(RunVerdict.status(run)).isEqualTo(Verdict.Status.HELD);
    }

    @Test
    void guestsCannotBeARegistry() {
        String services =
                "services={ api: { traffic: { arrivals: { poisson: 10/s } }, work: 1ms, servers: { count: 2 },"
                        + " balancer: { policy: random, discovery: { zookeeper: {} } } } }";

        assertThatThrownBy(() -> scenario((host, boot) -> {}, services))
                .hasMessageContaining("not a library or a program");
    }

    @Test
    void anInterruptedRepetitionLeavesTheFirstRun() {
        AtomicReference<Runner> runner = new AtomicReference<>();
        ScenarioRun scenario = scenario((host, boot) -> {
            if (boot == 2) {
                runner.get().abandon();
            }
        });
        runner.set(scenario.runner(RunProgress.SILENT));
        runner.get().run(1);

        assertThat(runner.get().done()).isOne();
        RunRecord run = scenario.record(runner.get());
        assertThat(run.interrupted()).isTrue();
        assertThat(repeatable(run)).isEmpty();
        assertThat(run.notes()).anyMatch(note -> note.contains("second run was interrupted"));
    }
}
