package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.http.Draws;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.protocol.NodeId;
import dev.drydock.sim.fault.ActiveFaults;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.NodeSelector;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LiveNodesTest {
    private static final NodeSelector FIRST = new NodeSelector.Named(List.of("n1"));
    private static final NodeSelector SECOND = new NodeSelector.Named(List.of("n2"));

    private final InjectedFaults played = new InjectedFaults(List.of(new NodeId(1), new NodeId(2)));
    private ActiveFaults faults;

    @BeforeEach
    void start() throws Exception {
        faults = new ActiveFaults(played.start(), played.ports.logbook);
    }

    @AfterEach
    void end() {
        played.close();
    }

    private Runnable begin(Fault fault) {
        return fault.begin(faults, new Draws(1));
    }

    private String cut(String node) {
        return played.ports.lastBody(node, "/control/cut").get("to").toString();
    }

    private double loss(String node) {
        return played.ports.lastBody(node, "/control/impair").get("loss").asDouble();
    }

    private double slowness(String node) {
        return played.ports.lastBody(node, "/control/slow-disk").get("amount").asDouble();
    }

    @Test
    void aNodeThatStoodStillWhileFaultsEndedIsToldSoAfterwards() {
        Runnable joined = begin(new Fault.Partition(List.of(FIRST)));
        Runnable calm = begin(new Fault.Network(0.5, 0, 0, 1));
        Runnable fast = begin(new Fault.SlowDisk(FIRST, 3));
        assertThat(cut("n1")).isEqualTo("[2]");
        assertThat(cut("n2")).isEqualTo("[1]");
        assertThat(loss("n1")).isEqualTo(0.5);
        assertThat(slowness("n1")).isEqualTo(3);

        Runnable goesOn = begin(new Fault.Pause(FIRST));
        List.of(joined, calm, fast).forEach(Runnable::run);
        assertThat(cut("n1")).isEqualTo("[2]");
        assertThat(cut("n2")).isEqualTo("[]");
        goesOn.run();

        assertThat(cut("n1")).isEqualTo("[]");
        assertThat(loss("n1")).isZero();
        assertThat(slowness("n1")).isEqualTo(1);
    }

    @Test
    void aNodeLearnsWhoCannotReachIt() {
        Runnable joined = begin(new Fault.OneWay(FIRST, SECOND));
        assertThat(played.ports.lastBody("n2", "/control/cut")).hasToString("{\"to\":[],\"from\":[1]}");

        joined.run();

        assertThat(played.ports.lastBody("n2", "/control/cut")).hasToString("{\"to\":[],\"from\":[]}");
    }

    @Test
    void aNodeWhoseHaltIsReportedAfterTheFaultRestarts() {
        IdleProcess first = (IdleProcess) played.ports.processes.container("n1");
        played.ports.register("n1", "/control/ran-out", body -> {
            CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS)
                    .execute(() -> first.emit(System.nanoTime(), LiveEvent.What.HALTED));
            return Map.of("ranOut", true);
        });

        begin(new Fault.FullDisk(FIRST)).run();

        assertThat(played.ports.processes.lives("n1")).isEqualTo(2);
    }

    @Test
    void aClockThatIsSetWrongGoesAsBeforeInTheEnd() {
        Runnable right = begin(new Fault.Clock(FIRST, -5, OptionalDouble.of(200)));
        assertThat(played.ports
                        .lastBody("n1", "/control/clock-jump")
                        .get("amount")
                        .asLong())
                .isEqualTo(-5);
        assertThat(played.ports
                        .lastBody("n1", "/control/clock-drift")
                        .get("amount")
                        .asDouble())
                .isEqualTo(200);

        right.run();

        assertThat(played.ports.lastBody("n1", "/control/clock-drift")).isEmpty();
    }

    @Test
    void aNodeIsToldBeforeItIsKilled() {
        List<Boolean> wasUp = new CopyOnWriteArrayList<>();
        played.ports.register("n1", ControlPort.DYING, body -> wasUp.add(played.ports.processes.isUp("n1")));

        begin(new Fault.Crash(FIRST, false));

        assertThat(wasUp).containsExactly(true);
        assertThat(played.ports.processes.isUp("n1")).isFalse();
    }
}
