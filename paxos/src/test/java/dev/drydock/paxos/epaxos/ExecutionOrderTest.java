package dev.drydock.paxos.epaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Word;
import dev.drydock.paxos.epaxos.EPaxosMessage.Commit;
import dev.drydock.paxos.epaxos.EPaxosMessage.PreAccept;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Start;
import dev.drydock.testing.FixedSeeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the shortcuts of {@link Components} change neither what is executed in a step nor its order. Method: a replica
 * learns of random graphs with long chains, cycles, gaps and no-ops, side by side with {@link PlainExecution}.
 */
class ExecutionOrderTest {
    private static final int REPLICAS = 4;
    private static final int INSTANCES = 30;
    private static final List<NodeId> GROUP =
            IntStream.rangeClosed(1, REPLICAS).mapToObj(NodeId::new).toList();
    private static final EPaxos EPAXOS = new EPaxos(EPaxosOptions.DEFAULTS);

    private record Arrival(int time, Instance instance, EPaxosMessage message) {}

    @Test
    @Tag("simulation")
    void executesAsThePlainAlgorithmDoes() {
        compare(30);
    }

    @Test
    @Tag("long")
    void executesManyMoreGraphsAsThePlainAlgorithmDoes() {
        compare(FixedSeeds.ofLongSearch(1_000, 200));
    }

    private static void compare(int graphs) {
        int stepsWithBlockers = 0;
        for (int seed = 0; seed < graphs; seed++) {
            RecordedEffects<EPaxosMessage> effects = new RecordedEffects<>();
            EPaxosState state = EPAXOS.start(Start.fresh(GROUP.get(0), GROUP), effects);
            PlainExecution plain = new PlainExecution(GROUP);
            for (Arrival arrival : arrivals(new SplittableRandom(seed))) {
                state = EPAXOS.step(
                        state, new Input.Receive<>(arrival.instance().replica(), arrival.message()), effects);
                assertThat(applied(effects.take())).as("seed %d", seed).isEqualTo(plain.receive(arrival.message()));
                assertThat(waiting(state)).as("seed %d", seed).isEqualTo(plain.waiting());
                stepsWithBlockers += state.waits().blockers().isEmpty() ? 0 : 1;
            }
            assertThat(state.executed()).isEqualTo(Deps.of(0, INSTANCES, INSTANCES, INSTANCES));
            assertThat(state.waits().blockers().isEmpty()).isTrue();
        }
        assertThat(stepsWithBlockers).isGreaterThan(6 * graphs);
    }

    /** Returns a Commit, and mostly a PreAccept, for each instance of the other replicas, more or less out of order. */
    private static List<Arrival> arrivals(SplittableRandom random) {
        int parts = 1 + random.nextInt(3);
        int reach = 1 + random.nextInt(INSTANCES);
        int disorder = 1 + random.nextInt(8);
        List<Arrival> arrivals = new ArrayList<>();
        for (int place = 1; place < REPLICAS; place++) {
            for (int number = 1; number <= INSTANCES; number++) {
                Instance instance = new Instance(GROUP.get(place), number);
                ClientRequest command = new ClientRequest(
                        new RequestId(random.nextInt(20), number),
                        new Word("k" + random.nextInt(parts), instance.toString(), random.nextInt(4) == 0));
                Attributes attributes = new Attributes(random.nextInt(10), deps(random, place, number, reach));
                if (random.nextInt(30) > 0) {
                    int time = random.nextInt(10) == 0 ? number : 0;
                    arrivals.add(new Arrival(time, instance, new PreAccept(instance, command, attributes)));
                }
                Value value = random.nextInt(15) == 0 ? Value.noOp(REPLICAS) : Value.of(command, attributes);
                int delay = random.nextInt(random.nextInt(20) == 0 ? INSTANCES : disorder);
                arrivals.add(new Arrival(number + delay, instance, new Commit(instance, value)));
            }
        }
        arrivals.sort(Comparator.comparingInt(Arrival::time));
        return arrivals;
    }

    /** Returns dependencies on all earlier instances of the owner, and on those of others up to a reach around it. */
    private static Deps deps(SplittableRandom random, int owner, int number, int reach) {
        long[] numbers = new long[REPLICAS];
        for (int place = 1; place < REPLICAS; place++) {
            numbers[place] = Math.max(0, Math.min(INSTANCES, number + random.nextInt(-reach, reach)));
        }
        numbers[owner] = number - 1L;
        return Deps.of(numbers);
    }

    private static List<ClientRequest> applied(List<Effect<EPaxosMessage>> effects) {
        List<ClientRequest> applied = new ArrayList<>();
        for (Effect<EPaxosMessage> effect : effects) {
            if (effect instanceof Effect.Apply<EPaxosMessage> apply) {
                applied.add(apply.request());
            }
        }
        return applied;
    }

    private static List<List<Instance>> waiting(EPaxosState state) {
        List<List<Instance>> waiting = new ArrayList<>();
        state.waits()
                .waiting()
                .forEach((missing, waiters) -> waiting.add(
                        waiters.toList().stream().map(Waits.Waiter::instance).toList()));
        return waiting;
    }
}
