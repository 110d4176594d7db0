package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Round;
import dev.drydock.regression.RoundState.Progress;
import dev.drydock.regression.RoundWatch;
import dev.drydock.regression.RoundWatch.Step;
import dev.drydock.turns.Connection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TurnTakingTest {
    private final TurnTaking conductor = new TurnTaking(3);

    @AfterEach
    void close() {
        conductor.close();
    }

    private FakeProcess process(int side, FakeProcess.Script script) {
        return new FakeProcess("side" + side, conductor, side, script);
    }

    @Test
    void processesTakeTurnsOneAfterTheOther() throws Exception {
        AtomicInteger working = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        FakeProcess.Script script = connection -> {
            for (int i = 0; i < 20; i++) {
                FakeProcess.ready(connection);
                most.accumulateAndGet(working.incrementAndGet(), Math::max);
                LockSupport.parkNanos(1000);
                working.decrementAndGet();
                FakeProcess.report(connection);
            }
            return Optional.empty();
        };
        List<ProcessTurn> turns = conductor
                .round(
                        List.of(process(0, script), process(1, script), process(2, script)),
                        new Random(1),
                        RoundWatch.NONE)
                .turns();
        assertThat(most).hasValue(1);
        assertThat(turns).hasSize(60);
        for (int i = 3; i < turns.size(); i++) {
            assertThat(turns.get(i).side()).isEqualTo(turns.get(i - 3).side());
        }
        assertThat(turns.get(0))
                .isEqualTo(
                        new ProcessTurn(turns.get(0).side(), false, 1000, 20.5, 21.5, 1.5, 16, Map.of("events", 3.0)));
    }

    @Test
    void theFirstSideIsDrawnForEachRound() throws Exception {
        Random random = new Random(5);
        Set<Integer> first = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            first.add(conductor
                    .round(
                            List.of(process(0, FakeProcess.turns(1)), process(1, FakeProcess.turns(1))),
                            random,
                            RoundWatch.NONE)
                    .turns()
                    .get(0)
                    .side());
        }
        assertThat(first).containsExactlyInAnyOrder(0, 1);
    }

    @Test
    void aProcessThatIsDoneEarlierDoesNotHoldUpTheOthers() throws Exception {
        List<ProcessTurn> turns = conductor
                .round(
                        List.of(process(0, FakeProcess.turns(2)), process(1, FakeProcess.turns(7))),
                        new Random(1),
                        RoundWatch.NONE)
                .turns();
        assertThat(turns).filteredOn(turn -> turn.side() == 0).hasSize(2);
        assertThat(turns).filteredOn(turn -> turn.side() == 1).hasSize(7);
    }

    @Test
    void aProcessThatDiesEndsTheRound() {
        FakeProcess partner = process(0, FakeProcess.turns(1_000_000));
        FakeProcess dying = process(1, connection -> {
            FakeProcess.ready(connection);
            return Optional.of("Forked VM failed with exit code 137");
        });
        assertThatThrownBy(() -> conductor
                        .round(List.of(partner, dying), new Random(1), RoundWatch.NONE)
                        .turns())
                .isInstanceOf(BrokenBenchmark.class)
                .hasMessage("side1: Forked VM failed with exit code 137\n  last words of side1");
        assertThat(partner.isKilled()).isTrue();
    }

    @Test
    void aProcessThatHangsInItsTurnIsEnded() {
        CountDownLatch never = new CountDownLatch(1);
        FakeProcess partner = process(0, FakeProcess.turns(1_000_000));
        FakeProcess hanging = process(1, connection -> {
            connection.send("ready", "50", "20", "100");
            connection.receive();
            awaitQuietly(never);
            return Optional.empty();
        });
        assertThatThrownBy(() -> conductor
                        .round(List.of(partner, hanging), new Random(1), RoundWatch.NONE)
                        .turns())
                .isInstanceOf(BrokenBenchmark.class)
                .hasMessageStartingWith("side1: took too long for one iteration");
        assertThat(hanging.isKilled()).isTrue();
        assertThat(partner.isKilled()).isTrue();
    }

    @Test
    void theWatchCanStartTheOtherSideAndEndTheRound() {
        CountDownLatch never = new CountDownLatch(1);
        AtomicInteger granted = new AtomicInteger();
        FakeProcess.Script firstHangs = connection -> {
            FakeProcess.ready(connection);
            if (granted.incrementAndGet() > 1) {
                FakeProcess.report(connection);
                FakeProcess.ready(connection);
            }
            awaitQuietly(never);
            return Optional.empty();
        };
        List<FakeProcess> processes = List.of(process(0, firstHangs), process(1, firstHangs));

        Round round = conductor.round(
                processes,
                new Random(1),
                state -> !state.turns().isEmpty() ? Step.END : granted.get() == 1 ? Step.START_OTHERS : Step.GO_ON);

        int quick = round.turns().getFirst().side();
        List<Progress> sides = round.cut().orElseThrow().sides();
        assertThat(sides.get(quick).turns()).isOne();
        assertThat(sides.get(quick).working()).isZero();
        assertThat(sides.get(1 - quick).working()).isPositive();
        assertThat(processes).allMatch(FakeProcess::isKilled);
    }

    @Test
    void aProcessThatNeverConnectsIsEnded() {
        try (TurnTaking hasty = new TurnTaking(1, new HangLimits(Duration.ofMillis(50), Duration.ofMinutes(1)))) {
            CountDownLatch never = new CountDownLatch(1);
            FakeProcess silent = new FakeProcess("silent", hasty, 0, connection -> {
                awaitQuietly(never);
                return Optional.empty();
            });
            assertThatThrownBy(() -> hasty.round(List.of(silent), new Random(1), RoundWatch.NONE)
                            .turns())
                    .isInstanceOf(BrokenBenchmark.class)
                    .hasMessageStartingWith("silent: did not start to measure");
        }
    }

    @Test
    void aProcessWithoutAMeasurementIsNoSuccess() {
        assertThatThrownBy(() -> conductor
                        .round(List.of(process(0, connection -> Optional.empty())), new Random(1), RoundWatch.NONE)
                        .turns())
                .isInstanceOf(BrokenBenchmark.class)
                .hasMessageStartingWith("side0: ended without a measurement");
    }

    @Test
    void rubbishIsNoReport() {
        for (String[] rubbish : new String[][] {{"done", "x"}, {}, {"done", "false", "1", "a", "b", "c"}, {"hello"}}) {
            FakeProcess talking = process(0, connection -> {
                FakeProcess.ready(connection);
                connection.send(rubbish);
                connection.receive();
                return Optional.empty();
            });
            assertThatThrownBy(() -> conductor
                            .round(List.of(talking), new Random(1), RoundWatch.NONE)
                            .turns())
                    .isInstanceOf(BrokenBenchmark.class)
                    .hasMessageStartingWith("side0: sent something that is not a report");
        }
    }

    @Test
    void strangersAreSentAway() throws Exception {
        String place = conductor.environment(0).get(Connection.VARIABLE);
        int port = Integer.parseInt(place.substring(0, place.indexOf(' ')));
        FakeProcess.Script withStrangers = connection -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                    Connection wrongToken = new Connection(socket)) {
                wrongToken.send("0123456789abcdef", "turns");
                wrongToken.send("done", "false", "1", "1", "1", "1", "1");
                assertThatThrownBy(wrongToken::receive).isInstanceOf(IOException.class);
            }
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                assertThat(socket.getInputStream().read()).isNegative();
            }
            return FakeProcess.turns(3).run(connection);
        };
        assertThat(conductor
                        .round(List.of(process(0, withStrangers)), new Random(1), RoundWatch.NONE)
                        .turns())
                .hasSize(3);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
