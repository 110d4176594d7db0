package dev.drydock.orchestrator.kube.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.HostPort;
import dev.drydock.sim.orchestration.HostPort.Protocol;
import dev.drydock.sim.orchestration.HostPorts;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.random.RandomStream;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases of kubernetes' own test of the plugin (plugins/nodeports/node_ports_test.go), and some more. */
class NodePortsTest {
    private final NodeTable nodes = new NodeTable(List.of(MachineSpec.of("m1", Resources.of(4_000, 1 << 30))));
    private final KubeScheduler scheduler = new KubeScheduler(nodes, FitStrategy.LEAST_ALLOCATED, new RandomStream(1));

    private static PodClass pod(String name, String ports) {
        List<HostPort> all = Stream.of(ports.split(" ", -1))
                .map(text -> text.split("/", -1))
                .map(parts -> new HostPort(
                        parts[1].equals("*") ? "" : parts[1], Protocol.valueOf(parts[0]), Integer.parseInt(parts[2])))
                .toList();
        KubeTerms terms = KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .ports(new HostPorts(all))
                .build();
        return new PodClass(
                name, Collections.emptySortedMap(), Resources.of(100, 1), Resources.of(100, 1), List.of(), terms);
    }

    @ParameterizedTest
    @CsvSource({
        "UDP/127.0.0.1/8080, UDP/127.0.0.1/9090, true",
        "UDP/127.0.0.1/8080, UDP/127.0.0.1/8080, false",
        "TCP/127.0.0.1/8080, TCP/127.0.0.1/8080, false",
        "TCP/127.0.0.1/8080, TCP/127.0.0.2/8080, true",
        "UDP/127.0.0.1/8080, TCP/127.0.0.1/8080, true",
        "UDP/127.0.0.1/8000 UDP/127.0.0.1/8080, UDP/127.0.0.1/8080, false",
        "TCP/127.0.0.1/8001 UDP/127.0.0.1/8080, TCP/127.0.0.1/8001 UDP/127.0.0.1/8081, false",
        "TCP/*/8001, TCP/127.0.0.1/8001, false",
        "TCP/10.0.10.10/8001 TCP/*/8001, TCP/127.0.0.1/8001, false",
        "TCP/127.0.0.1/8001, TCP/*/8001, false",
        "UDP/127.0.0.1/8001, TCP/*/8001, true",
        "UDP/127.0.0.1/8001, TCP/*/8001 UDP/*/8001, false",
        "SCTP/*/53, TCP/*/53 UDP/*/53, true"
    })
    void aPodGoesWhereNoPortClashes(String wanted, String there, boolean fits) {
        nodes.add(0, new PlacedPod(1, pod("there", there), 1));
        assertThat(scheduler.schedule(pod("wanted", wanted), true)).isEqualTo(fits ? 0 : KubeScheduler.NOWHERE);
        if (!fits) {
            assertThat(scheduler.failure()).contains("1 node(s) didn't have free ports for the requested pod ports");
        }
    }

    @Test
    void aPodThatGoesFreesItsOwnPortOnly() {
        PlacedPod tcp = new PlacedPod(1, pod("tcp", "TCP/*/53"), 1);
        PlacedPod udp = new PlacedPod(2, pod("udp", "UDP/*/53"), 2);
        nodes.add(0, tcp);
        nodes.add(0, udp);
        nodes.remove(0, tcp);
        assertThat(scheduler.schedule(pod("a", "UDP/*/53"), false)).isEqualTo(KubeScheduler.NOWHERE);
        assertThat(scheduler.schedule(pod("b", "TCP/*/53"), false)).isZero();
    }
}
