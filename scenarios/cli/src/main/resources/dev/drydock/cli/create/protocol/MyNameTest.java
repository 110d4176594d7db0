package mypackage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drydock.check.schedule.contract.ProtocolContract;
import dev.drydock.junit.Scenario;
import dev.drydock.junit.ScenarioResult;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.Start;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class MyNameTest {
    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);

    /** What every protocol must do. */
    @TestFactory
    Stream<DynamicTest> keepsTheContract() {
        return new ProtocolContract<>(new MyNameProvider())
                .checks().stream().map(check -> DynamicTest.dynamicTest(check.name(), check::run));
    }

    /** One step: this state and this input have these effects. */
    @Test
    void followersAcknowledgeWhatIsDurable() {
        var protocol = new MyNameProvider().create(new MyNameProvider().defaults());
        var effects = new RecordedEffects<MyName.MyMessage>();
        var start = new Start(N2, List.of(N1, N2), List.of(), Start.Condition.INTACT);
        MyName.State state = protocol.start(start, effects);
        effects.take(); // Those of the start.

        protocol.step(state, new Input.Receive<>(N1, new MyName.Copy(0, List.of(), 0)), effects);

        assertEquals(
                List.of(new Effect.AwaitPersisted<>(), new Effect.Send<>(N1, new MyName.Stored(0))), effects.take());
    }

    /** A cluster in the simulator. The scenario's own expectations are checked too. */
    @Scenario(value = "scenario.yaml", set = "nodes.group.protocol=my-name")
    void survivesCrashes(ScenarioResult result) {
        assertTrue(result.mean("throughput") > 30, () -> "operations per second: " + result.mean("throughput"));
    }
}
