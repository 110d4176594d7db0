package dev.drydock.sim.service.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.server.Discipline;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.Brokers;
import dev.drydock.sim.service.queue.rabbitmq.RabbitMq;
import dev.drydock.sim.service.queue.rabbitmq.RabbitMqSpec;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.MessageRoutes;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.service.traffic.RequestTarget;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The law between queues finds a message that one queue has let go and the next never got. */
class JourneysTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Window WINDOW = new Window(0, 2 * SECOND, SECOND);

    private static ServiceSpec queue(String name, RabbitMqSpec settings) {
        return ServiceSpec.of(
                        name,
                        Optional.empty(),
                        Distribution.constant(1),
                        new ServersSpec(List.of(ServerSpec.DEFAULTS), Optional.empty(), Discipline.FIFO),
                        new BalancerSpec(List.of(Brokers.policy(settings)), 1, Optional.empty()))
                .withQueue(Optional.of(QueueSpec.PLAIN));
    }

    /** One message expires from a queue into another. No consumer ever starts. */
    private static List<String> brokenLaws(UnaryOperator<RequestTarget> way) {
        Simulation simulation = new Simulation(1);
        List<ServiceSpec> specs = List.of(
                queue(
                        "first",
                        RabbitMqSpec.DEFAULTS
                                .withMessageTtlNanos(OptionalLong.of(SECOND))
                                .withDeadLetters(Optional.of("second"))),
                queue("second", RabbitMqSpec.DEFAULTS));
        MessageRoutes routes = new MessageRoutes(specs);
        Handovers handovers = new Handovers();
        List<QueueParts> parts = specs.stream()
                .map(spec -> QueueParts.of(
                        simulation, spec, WINDOW, new SimServers(simulation, spec), new ServiceStats(WINDOW), false))
                .toList();
        List<Journeys> journeys = parts.stream()
                .map(each -> new Journeys(each, WINDOW, routes, handovers))
                .toList();
        List<RabbitMq> brokers = parts.stream()
                .map(each ->
                        new RabbitMq(each, (RabbitMqSpec) each.spec().broker().orElseThrow()))
                .toList();
        DeadLetters.Target second =
                new DeadLetters.Target(specs.getLast(), way.apply(brokers.getLast()), journeys.getLast());
        parts.getFirst()
                .ledger()
                .forwardDeadLetters(
                        new DeadLetters(specs.getFirst(), routes, name -> second, handovers, simulation.stream("way")));
        brokers.getFirst().begin(new RequestDraw(), null, 0);
        simulation.runUntil(2 * SECOND);
        journeys.forEach(each -> each.over(2 * SECOND));
        brokers.forEach(broker -> broker.close(2 * SECOND));
        return QueueLaws.verdicts(brokers.stream().map(Broker::laws).toList()).stream()
                .filter(verdict -> verdict.status() == Verdict.Status.BROKEN)
                .map(Verdict::name)
                .toList();
    }

    @Test
    void aMessageThatWaitsInTheNextQueueIsAccountedFor() {
        assertThat(brokenLaws(target -> target)).isEmpty();
    }

    @Test
    void aMessageThatIsDroppedOnItsWayBreaksOnlyThatLaw() {
        assertThat(brokenLaws(target -> (draw, origin, tag) -> {})).containsExactly(QueueLaws.FOLLOWED);
    }
}
