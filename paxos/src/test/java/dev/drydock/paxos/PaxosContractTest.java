package dev.drydock.paxos;

import dev.drydock.check.schedule.contract.ProtocolContract;
import dev.drydock.paxos.epaxos.EPaxosOptions;
import dev.drydock.paxos.epaxos.EPaxosProvider;
import dev.drydock.paxos.fast.FastProvider;
import dev.drydock.paxos.multi.MultiPaxosOptions;
import dev.drydock.paxos.multi.MultiPaxosProvider;
import dev.drydock.paxos.synod.SynodProvider;
import dev.drydock.protocol.ProtocolProvider;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Few schedules suffice here, because the tests of random schedules run many. */
@Tag("simulation")
class PaxosContractTest {

    @TestFactory
    Stream<DynamicContainer> keepsTheContract() {
        return Stream.<ProtocolProvider<?, ?, ?>>of(
                        new SynodProvider(), new FastProvider(), new MultiPaxosProvider(), new EPaxosProvider())
                .map(provider -> checks(provider.name(), new ProtocolContract<>(provider)));
    }

    @TestFactory
    Stream<DynamicContainer> keepsItWhenThrifty() {
        MultiPaxosOptions batching =
                MultiPaxosOptions.DEFAULTS.withThrifty(true).withBatchDelay(Duration.ofMillis(1));
        return Stream.of(
                checks("multi-paxos", new ProtocolContract<>(new MultiPaxosProvider()).withOptions(batching)),
                checks(
                        "epaxos",
                        new ProtocolContract<>(new EPaxosProvider())
                                .withOptions(EPaxosOptions.DEFAULTS.withThrifty(true))));
    }

    private static DynamicContainer checks(String name, ProtocolContract<?, ?, ?> contract) {
        return DynamicContainer.dynamicContainer(
                name,
                contract.withSchedules(12).checks().stream()
                        .map(check -> DynamicTest.dynamicTest(check.name(), check::run)));
    }
}
