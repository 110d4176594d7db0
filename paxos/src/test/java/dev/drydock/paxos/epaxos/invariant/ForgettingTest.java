package dev.drydock.paxos.epaxos.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Word;
import dev.drydock.paxos.epaxos.Attributes;
import dev.drydock.paxos.epaxos.Deps;
import dev.drydock.paxos.epaxos.EPaxos;
import dev.drydock.paxos.epaxos.EPaxosMessage;
import dev.drydock.paxos.epaxos.EPaxosMessage.Commit;
import dev.drydock.paxos.epaxos.EPaxosOptions;
import dev.drydock.paxos.epaxos.EPaxosState;
import dev.drydock.paxos.epaxos.EPaxosTimer;
import dev.drydock.paxos.epaxos.EPaxosWords;
import dev.drydock.paxos.epaxos.Instance;
import dev.drydock.paxos.epaxos.Value;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Start;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The laws forget the instances that all replicas have dropped, and still find violations that involve them. */
class ForgettingTest {
    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);
    private static final EPaxos EPAXOS = new EPaxos(
            EPaxosOptions.DEFAULTS.with().checkpointEvery(5).maxRetained(5).build());

    private final List<Invariant<EPaxosState>> laws = EPaxosLaws.all();
    private final Group<EPaxosState, EPaxosMessage> group = new Group<>(3, EPAXOS, laws, new EPaxosWords());
    private int commands;

    @Test
    void memoryDoesNotGrowWithTheRun() {
        group.startAll();
        serve(300, 3);
        for (Invariant<EPaxosState> law : laws) {
            assertThat(((InstanceLaw) law).remembered()).as(law.name()).isLessThan(50);
        }
    }

    @Test
    void whatAStoppedReplicaStillHoldsIsRemembered() {
        group.startAll();
        serve(30, 3);
        group.crash(3);
        serve(100, 2);
        assertThat(law("Consistency").remembered()).isGreaterThan(100);
        group.start(3);
        serve(60, 3);
        assertThat(law("Consistency").remembered()).isLessThan(50);
    }

    @Test
    void aReplicaThatLostItsJournalCannotUseAnInstanceAgain() {
        group.startAll();
        serve(60, 3);
        EPaxosState after = commit(empty(), new Instance(N2, 1));
        assertThat(law("Consistency").stepped(N1, empty(), after).orElseThrow())
                .endsWith("in n2.1, which all replicas had executed and dropped");
        assertThat(law("Execution Consistency").stepped(N1, empty(), after))
                .contains("n1 executed n2.1, which all replicas had executed and dropped");
    }

    @Test
    void aCommandMustDependOnForgottenOnes() {
        group.startAll();
        group.write(1, 1_000, "old:a");
        serve(60, 3);
        EPaxosState before = group.state(1);
        Instance next = new Instance(N2, before.space(1).highest() + 1);
        assertThat(law("Visibility").stepped(N1, before, commit(before, next)))
                .contains(next + " does not depend on n1.1, which interferes with it and which all replicas had"
                        + " executed");
    }

    @Test
    void aWriteMustFollowForgottenOnes() {
        group.startAll();
        group.write(1, 1_000, "old:a");
        serve(60, 3);
        InstanceLaw law = law("Execution Consistency");
        assertThat(law.started(N1, empty())).isEmpty();
        assertThat(law.stepped(N1, empty(), commit(empty(), new Instance(N2, 100))))
                .contains("n1 executed n2.100 as write number 1 of part old, where another replica executed one that"
                        + " has been dropped");
    }

    /** Has the first replicas take turns to lead reads and writes, and report their progress. */
    private void serve(int count, int replicas) {
        for (int left = count; left > 0; left--) {
            int node = 1 + commands++ % replicas;
            if (commands % 4 == 0) {
                group.read(node, commands);
            } else {
                group.write(node, commands, "w" + commands);
            }
            group.timeout(node, EPaxosTimer.RESEND);
            group.settleAll();
        }
        assertThat(group.violations()).isEmpty();
    }

    private InstanceLaw law(String name) {
        return (InstanceLaw)
                laws.stream().filter(law -> law.name().equals(name)).findFirst().orElseThrow();
    }

    private static EPaxosState empty() {
        return EPAXOS.start(Start.fresh(N1, List.of(N1, N2, new NodeId(3))), new RecordedEffects<>());
    }

    /** Returns a state after it learned of a committed write to the part {@code old} that depends on nothing. */
    private static EPaxosState commit(EPaxosState state, Instance instance) {
        ClientRequest command = new ClientRequest(new RequestId(2_000, 1), Word.write("old:b"));
        Commit commit = new Commit(instance, new Value(Optional.of(command), new Attributes(1, Deps.none(3))));
        return EPAXOS.step(state, new Input.Receive<>(N2, commit), new RecordedEffects<>());
    }
}
