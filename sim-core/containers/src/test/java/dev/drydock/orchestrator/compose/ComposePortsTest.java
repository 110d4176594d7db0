package dev.drydock.orchestrator.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Dependency.Condition;
import dev.drydock.sim.orchestration.HostPort;
import dev.drydock.sim.orchestration.HostPort.Protocol;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.PublishedPort;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two containers of one machine cannot publish the same port. */
class ComposePortsTest extends OneMachine {
    private static final PublishedPort HTTP = PublishedPort.of(HostPort.tcp(8080));

    private static WorkloadSpec service(String name, int replicas, PublishedPort port) {
        return WorkloadSpec.of(name, replicas, ContainerSpec.of(name)).publishing(List.of(port));
    }

    @Test
    void theSecondReplicaOfAFixedPortDoesNotStart() {
        Orchestrator compose =
                compose(service("web", 3, HTTP), service(ContainerSpec.of("proxy"), 1, on("web", Condition.STARTED)));
        simulation.runFor(5 * SECOND);
        assertThat(compose.available("web")).isEqualTo(1);
        assertThat(reports)
                .containsExactly(
                        "web: container 2 is not started: port 8080/tcp is already allocated",
                        "proxy: not started: web did not start");
    }

    @Test
    void aRangeHasAPortForEachReplicaUntilItIsUsedUp() {
        PublishedPort range = new PublishedPort(HostPort.tcp(8080), 8082, true);
        Orchestrator compose = compose(service("web", 4, range));
        simulation.runFor(5 * SECOND);
        assertThat(compose.available("web")).isEqualTo(3);
        assertThat(reports).containsExactly("web: container 4 is not started: port 8080-8082/tcp is already allocated");
    }

    @Test
    void protocolsAndAddressesHavePortsOfTheirOwn() {
        Orchestrator compose = compose(
                service("tcp", 1, PublishedPort.of(HostPort.tcp(53))),
                service("udp", 1, PublishedPort.of(new HostPort("", Protocol.UDP, 53))),
                service("one", 1, PublishedPort.of(new HostPort("127.0.0.1", Protocol.TCP, 80))),
                service("two", 1, PublishedPort.of(new HostPort("127.0.0.2", Protocol.TCP, 80))),
                service("all", 1, PublishedPort.of(new HostPort("0.0.0.0", Protocol.TCP, 80))));
        simulation.runFor(5 * SECOND);
        assertThat(reports)
                .containsExactly("all: container 1 is not started: port 0.0.0.0:80/tcp is already allocated");
        assertThat(compose.available("udp")).isEqualTo(1);
    }

    @Test
    void anUpdateFreesThePortBeforeTheNewContainerTakesIt() {
        Orchestrator compose = compose(service("web", 1, HTTP));
        simulation.runFor(5 * SECOND);
        compose.change(new Change.Update("web", List.of(ContainerSpec.of("web2"))));
        simulation.runFor(5 * SECOND);
        assertThat(compose.available("web")).isEqualTo(1);
        assertThat(reports).containsExactly("web UPDATING", "web COMPLETED");
    }

    @Test
    void scalingDownLetsTheServiceStartAgain() {
        Orchestrator compose = compose(service("web", 2, HTTP));
        simulation.runFor(5 * SECOND);
        compose.change(new Change.Scale("web", 1));
        simulation.runFor(5 * SECOND);
        compose.change(new Change.Update("web", List.of(ContainerSpec.of("web2"))));
        simulation.runFor(5 * SECOND);
        assertThat(compose.available("web")).isEqualTo(1);
        assertThat(reports).endsWith("web COMPLETED");
    }
}
