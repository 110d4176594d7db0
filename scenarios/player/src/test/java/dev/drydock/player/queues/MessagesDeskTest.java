package dev.drydock.player.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.player.PlayerDesk;
import dev.drydock.protocol.InputException;
import dev.drydock.report.text.JsonMap;
import dev.drydock.scenario.Protocols;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The questions of a page about queues. */
class MessagesDeskTest {
    private static final String FOUR = Recorded.scenario("1s", """
            rabbitmq: { prefetch: 1, requeue: false, dead-letter-exchange: parked }
            backlog: 4
            poison: { at: [0s] }
            consumers: { count: 1, work: 10ms }
            """);

    private static PlayerDesk open(String scenario, Object... more) {
        PlayerDesk desk = new PlayerDesk(Protocols.builtIn(), name -> name);
        Map<String, Object> situation = JsonMap.of(more);
        situation.put("scenario", scenario);
        desk.open(situation);
        assertThat(desk.advance(1e9)).contains("\"finished\":true");
        return desk;
    }

    @Test
    void findsMessagesByKindByRankAndByPlace() {
        PlayerDesk desk = open(FOUR);
        JsonNode third = Recorded.json(desk.messagesWay(0, 3));
        JsonNode orders = Recorded.json(desk.messagesOverview()).path("queues").path(0);

        assertThat(third.path("outcome").asString()).isEqualTo("done after 31 ms");
        assertThat(third.path("rank").asInt()).isEqualTo(2);
        assertThat(third.path("previous").toString())
                .isEqualTo("{\"any\":2,\"slowest\":4,\"redelivered\":0,\"poison\":1,\"duplicate\":0,\"dead letter\":1,"
                        + "\"lost\":0,\"refused\":0,\"unfinished\":0}");
        assertThat(third.path("next").path("slowest").asInt()).isEqualTo(2);
        assertThat(third.path("next").path("unfinished").asInt()).isZero();
        assertThat(orders.path("broker").asString()).isEqualTo("RabbitMQ, classic queue, prefetch 1");
        assertThat(orders.path("firsts").path("slowest").asInt()).isEqualTo(4);
        assertThat(Recorded.json(desk.messagesWay(1, 1)).path("kinds").toString())
                .isEqualTo("[\"unfinished\"]");
        assertThat(desk.messagesNear(0, 0, 25e6, 0)).isEqualTo(3);
        assertThat(desk.messagesNear(0, 0, 45e6, 5e6)).isEqualTo(4);
        assertThat(desk.messagesNear(0, 0, 50e6, 5e6)).isZero();
        assertThat(desk.messagesNear(1, -1, 10e6, 5e6)).isEqualTo(1);
    }

    @Test
    void aBrokerInPlaceOfAPolicyIsAQueueAndOtherServicesKeepTheirRequests() {
        String api = """
                scenario: a test
                duration: 1s
                services:
                  api:
                    traffic: { arrivals: { constant: 20/s } }
                    work: 1ms
                    servers: { count: 2 }
                    balancer: { policy: rabbitmq }
                """;
        PlayerDesk alone = open(api);
        PlayerDesk both = open(api + """
                    calls: [ { service: db } ]
                  db: { work: 2ms, servers: { count: 3 }, balancer: { policy: random } }
                """);

        assertThat(alone.overview()).contains("\"services\":null,\"queues\":true");
        assertThat(alone.messagesWay(0, 2)).contains("s2 finishes it after 1 ms.");
        assertThat(both.overview()).contains("\"services\":true,\"queues\":true");
        assertThat(both.messagesWay(0, 2)).contains("s2 finishes it after 3 ms.");
        assertThat(Recorded.json(both.servicesOverview()).path("servers")).hasSize(3);
        assertThat(both.servicesRequest(1)).contains("served it in 2 ms");
    }

    @Test
    void containersThatComeAndGoEachHaveALane() {
        PlayerDesk desk = open("""
                scenario: a test
                duration: 20s
                machines: { count: 1, cpu: 4, memory: 8GiB }
                nodes:
                  orchestrator: swarm
                  containers: { worker: { replicas: 1, cpu: 1, memory: 256MiB } }
                  changes: [ { at: 8s, update: worker, with: { image: { name: next } } } ]
                queues:
                  orders:
                    rabbitmq: {}
                    publish: { constant: 2/s }
                    consumers: { containers: worker, work: 10ms }
                """);
        JsonNode orders = Recorded.json(desk.messagesOverview()).path("queues").path(0);

        assertThat(orders.path("servers")).hasSize(2);
        assertThat(orders.path("servers").path(1).path("opened").asLong()).isGreaterThanOrEqualTo(8_000_000_000L);
        assertThat(orders.path("events").toString()).contains("\"server\":0,\"text\":\"down\"");
        assertThat(desk.messagesWay(0, 12)).contains("s1 finishes it");
        assertThat(desk.messagesWay(0, 38)).contains("s2 finishes it");
    }

    /** The last point is that of the only message; the trial runs for at least twice its duration. */
    @Test
    void anUnfinishedMessageIsAsHighAsItHasWaited() {
        Recorded trial =
                Recorded.of("1s", "kafka: {}\nbacklog: 1\npoison: { at: [0s] }\nconsumers: { count: 1, work: 100ms }");
        ByteBuffer points = ByteBuffer.wrap(trial.desk().columns()).order(ByteOrder.LITTLE_ENDIAN);

        assertThat(points.getFloat(points.limit() - 4)).isEqualTo(3f);
        assertThat(points.getFloat(points.limit() - 8))
                .isGreaterThanOrEqualTo(2_000f)
                .isEqualTo(trial.record().simulatedNanos() / 1e6f);
    }

    /** Message 120,001 starts at 120 s. */
    @Test
    @Tag("simulation")
    void aMomentLateInALargeBacklogLoadsTheMessagesThatAreHandledThen() {
        PlayerDesk desk = open(
                Recorded.scenario(
                        "130s", "rabbitmq: { prefetch: 1 }\nbacklog: 125000\nconsumers: { count: 1, work: 1ms }"),
                "at",
                120);

        assertThat(Recorded.json(desk.messagesOverview()).path("message").asInt())
                .isEqualTo(120_001);
        assertThat(desk.messagesWay(0, 120_001)).contains("After 120 s in the queue");
    }

    /** A message is published every millisecond, and handled much later. */
    @Test
    void theMomentAtWhichAMessageIsPublishedOpensThatMessage() {
        String scenario = Recorded.scenario(
                "2s", "rabbitmq: { prefetch: 1 }\npublish: { constant: 1000/s }\nconsumers: { count: 1, work: 10ms }");
        PlayerDesk desk = open(scenario, "at", 1.001);

        int chosen = Recorded.json(desk.messagesOverview()).path("message").asInt();

        assertThat(Recorded.json(desk.messagesWay(0, chosen))
                        .at("/lines/0/time")
                        .asLong())
                .isEqualTo(1_001_000_000L);
    }

    @Test
    void opensAMessageByItsNameAndRefusesOthers() {
        assertThat(open(FOUR, "message", "parked/1").messagesOverview()).contains("\"queue\":1,\"message\":1,");
        assertThat(open(FOUR, "message", "3").messagesOverview()).contains("\"queue\":0,\"message\":3,");
        assertThatThrownBy(() -> open(FOUR, "message", "mail/1"))
                .isInstanceOf(InputException.class)
                .hasMessage("the queue of the message must be orders or parked, not 'mail'");
        assertThatThrownBy(() -> open(FOUR, "message", "orders/0"))
                .hasMessageContaining("such as orders/17, not 'orders/0'");
        assertThatThrownBy(() -> open(FOUR).messagesWay(0, 5))
                .hasMessage("a message of orders must be from 1 to 4, not 5");
    }
}
