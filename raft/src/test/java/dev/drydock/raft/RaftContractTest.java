package dev.drydock.raft;

import dev.drydock.check.schedule.contract.ProtocolContract;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Few schedules suffice here, because the tests of random schedules run many. */
@Tag("simulation")
class RaftContractTest {

    @TestFactory
    Stream<DynamicTest> keepsTheContract() {
        return new ProtocolContract<>(new RaftProvider())
                .withSchedules(12).checks().stream().map(check -> DynamicTest.dynamicTest(check.name(), check::run));
    }
}
