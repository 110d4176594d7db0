package dev.drydock.raft;

import dev.drydock.check.schedule.contract.ProtocolContract;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

@Tag("simulation")
class RaftContractTest {

    @TestFactory
    Stream<DynamicTest> keepsTheContract() {
        return new ProtocolContract<>(new RaftProvider())
                .checks().stream().map(check -> DynamicTest.dynamicTest(check.name(), check::run));
    }
}
