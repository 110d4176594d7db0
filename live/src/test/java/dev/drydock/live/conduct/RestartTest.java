package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.service.HangGuard;
import dev.drydock.protocol.NodeId;
import dev.drydock.sim.fault.Damage;
import dev.drydock.sim.fault.NodeMeans.State;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that needs some time to get ready after a start. */
class RestartTest {
    private static final long SECOND = 1_000_000_000L;
    private static final List<String> NODE = List.of("n1");

    private final ControlPorts ports = new ControlPorts();
    private final Processes processes = ports.processes;
    private final IdleProcess process = new IdleProcess("n1") {
        @Override
        public void start() {}
    };

    @BeforeEach
    void start() throws Exception {
        ports.add(process, List.of("/control/cut"));
        process.ready(System.nanoTime());
        processes.kill("n1", "");
    }

    @AfterEach
    void end() {
        ports.close();
    }

    private void awaitTold(String what) {
        HangGuard.await("a command", () -> ports.lastBody("n1", "/control/cut") != null);
        assertThat(ports.lastBody("n1", "/control/cut").asString()).isEqualTo(what);
    }

    @Test
    @Tag("simulation")
    void whatHappensMeanwhileIsToldWhenItIsReady() throws Exception {
        processes.startStopped(NODE);
        assertThat(processes.state("n1")).isEqualTo(State.STARTING);
        processes.commands().set("n1", "/control/cut", "from all");
        assertThat(ports.lastBody("n1", "/control/cut")).isNull();

        process.ready(System.nanoTime());

        assertThat(processes.state("n1")).isEqualTo(State.RUNNING);
        awaitTold("from all");
    }

    @Test
    @Tag("simulation")
    void oneThatIsFrozenOrDueToBeIsNotAboutToRun() {
        processes.startStopped(NODE);
        for (Consumer<String> pause : List.<Consumer<String>>of(processes::pause, processes::pauseWhenReady)) {
            assertThat(processes.isAboutToRun("n1")).isTrue();
            pause.accept("n1");
            assertThat(processes.isAboutToRun("n1")).isFalse();
            processes.unpause("n1");
        }
    }

    @Test
    @Tag("simulation")
    void aStartThatIsFrozenIsNotMeasured() {
        int before = processes.starts().size();
        for (boolean frozen : List.of(true, false)) {
            processes.startStopped(NODE);
            if (frozen) {
                processes.pause("n1");
                processes.unpause("n1");
            }
            process.ready(System.nanoTime());

            assertThat(processes.starts()).hasSize(frozen ? before : before + 1);
            processes.kill("n1", "");
        }
    }

    @Test
    @Tag("simulation")
    void aSecondStartWaitsForItsOwnLife() throws Exception {
        processes.startStopped(NODE);
        long first = System.nanoTime();
        processes.kill("n1", "");
        assertThat(processes.state("n1")).isEqualTo(State.DOWN);
        processes.startStopped(NODE);
        processes.startStopped(NODE);
        assertThat(processes.lives("n1")).isEqualTo(3);

        process.ready(first);
        assertThat(processes.state("n1")).isEqualTo(State.STARTING);
        assertThat(processes.awaitReady("n1", System.nanoTime() + SECOND / 100)).isFalse();

        process.ready(System.nanoTime());
        assertThat(processes.awaitReady("n1", System.nanoTime())).isTrue();
        assertThat(processes.starts()).hasSize(2);
    }

    /** A number slows the disk by that factor, and each comma begins another instant. The load ends after the last one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3, start, 1                               | 1
            3, start                                  | 1
            start, jump                               | 1
            start, jump, ready                        | 0
            3, 1                                      | 0
            3, start 1                                | 0
            3, start, ready, crash start, 1           | 0
            3, start, crash, 1                        | 1
            3, start, pause, 1                        | 1
            start pause, 3, 1                         | 0
            start, 2, 6, ready, 1                     | 0
            2, start, ready, crash start, 6, 2, ready | 1
            """)
    void aFaultThatARestartingNodeNeverReceivesIsMissing(String script, int missing) {
        ports.register("n1", "/control/slow-disk", body -> null);
        ports.register("n1", "/control/clock-jump", body -> null);
        List<NodeId> first = List.of(new NodeId(1));
        LiveNodes nodes = new LiveNodes(
                new RunPlan.Group(first, first, 1, null, null, null, null, false, 0, List.of()),
                List.of(),
                processes,
                ports.logbook,
                hit -> {});
        AtomicLong instant = new AtomicLong(1);
        ports.logbook.follow(instant::get);

        for (String steps : script.split(", ", -1)) {
            for (String step : steps.split(" ", -1)) {
                switch (step) {
                    case "start" -> nodes.start(first);
                    case "jump" -> nodes.damage(Damage.CLOCK_JUMP, new TreeMap<>(Map.of(first.getFirst(), 1.0)));
                    case "crash" -> nodes.crash(first, false);
                    case "pause" -> nodes.pause(first);
                    case "ready" -> {
                        CompletableFuture<Boolean> caughtUp = new CompletableFuture<>();
                        processes.whenReady("n1", () -> caughtUp.complete(true));
                        process.ready(System.nanoTime());
                        HangGuard.await("the node", caughtUp::isDone);
                    }
                    default ->
                        nodes.damage(Damage.SLOW_DISK, new TreeMap<>(Map.of(first.getFirst(), Double.valueOf(step))));
                }
            }
            instant.incrementAndGet();
        }
        nodes.endLoad();

        assertThat(ports.logbook.missing()).hasSize(missing);
    }
}
