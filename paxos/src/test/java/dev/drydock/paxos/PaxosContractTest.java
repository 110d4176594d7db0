package dev.drydock.paxos;

import dev.drydock.check.schedule.contract.ProtocolContract;
import dev.drydock.paxos.epaxos.EPaxosProvider;
import dev.drydock.paxos.fast.FastProvider;
import dev.drydock.paxos.multi.MultiPaxosProvider;
import dev.drydock.paxos.synod.SynodProvider;
import dev.drydock.protocol.ProtocolProvider;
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
        return Stream.of(new SynodProvider(), new FastProvider(), new MultiPaxosProvider(), new EPaxosProvider())
                .map(PaxosContractTest::checks);
    }

    private static DynamicContainer checks(ProtocolProvider<?, ?, ?> provider) {
        return DynamicContainer.dynamicContainer(
                provider.name(),
                new ProtocolContract<>(provider)
                        .withSchedules(12).checks().stream()
                                .map(check -> DynamicTest.dynamicTest(check.name(), check::run)));
    }
}
