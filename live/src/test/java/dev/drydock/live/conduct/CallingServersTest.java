package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.server.Discipline;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.load.Callees;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.service.HangGuard;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallingServersTest {
    private static final Address NOWHERE = new Address("127.0.0.1", 9);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerReportsItsOpenCallsAtTheEndEvenIfItIsFrozen(boolean frozen) throws Exception {
        try (ControlPorts ports = new ControlPorts()) {
            ports.add("api-s1", List.of(Callees.END));
            ports.processes.awaitReady("api-s1", System.nanoTime() + HangGuard.NANOS);
            if (frozen) {
                ports.processes.pause("api-s1");
            }

            new CallingServers(ports.processes, List.of(caller())).end(new ProcessOutput());

            assertThat(ports.lastBody("api-s1", Callees.END)).isNotNull();
            assertThat(ports.processes.isUp("api-s1")).isFalse();
        }
    }

    private static Member caller() {
        CallsPlan.Target db = new CallsPlan.ToService("db", List.of(NOWHERE), CallsPlan.Spread.RANDOM, 1);
        ServerPart part = new ServerPart(
                "api",
                0,
                NOWHERE,
                1,
                1,
                Optional.empty(),
                Discipline.FIFO,
                ServerPart.Manner.SLEEP,
                ServerPart.PacePlan.STEADY,
                Delays.NONE,
                Optional.empty(),
                1_000_000_000,
                List.of(),
                HttpLimits.DEFAULT,
                1,
                Optional.empty(),
                new CallsPlan(
                        List.of(new CallsPlan.Call(1, 1, Longs.of(1), db)), false, false, false, 1, Optional.empty()));
        return new Member(
                "api-s1",
                Member.Kind.SERVER,
                part,
                new ProcessAddress(NOWHERE, NOWHERE, NOWHERE, ""),
                Member.Limits.NONE);
    }
}
