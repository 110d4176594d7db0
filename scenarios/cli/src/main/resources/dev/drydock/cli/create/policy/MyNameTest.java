package mypackage;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drydock.check.schedule.contract.PolicyContract;
import dev.drydock.junit.Scenario;
import dev.drydock.junit.ScenarioResult;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class MyNameTest {
    /** What every policy must do. */
    @TestFactory
    Stream<DynamicTest> keepsTheContract() {
        return new PolicyContract<>(new MyNameProvider())
                .checks().stream().map(check -> DynamicTest.dynamicTest(check.name(), check::run));
    }

    /** With this option the contract fails unless the provider's hears lists what the policy asks for. */
    @Test
    void declaresWhatItHears() {
        new PolicyContract<>(new MyNameProvider())
                .withOptions(new MyNameProvider.Options(2, true))
                .run();
    }

    /** A service in the simulator. The scenario's own expectations are checked too. */
    @Scenario(value = "scenario.yaml", set = "services.api.balancer.policy=my-name")
    void answersQuickly(ScenarioResult result) {
        assertTrue(
                result.time("latency.p99").compareTo(Duration.ofMillis(200)) < 0,
                () -> "99 % were answered within " + result.time("latency.p99"));
    }
}
