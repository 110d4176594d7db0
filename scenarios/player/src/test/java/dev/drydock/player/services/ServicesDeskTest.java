package dev.drydock.player.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ServicesDeskTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static ServiceTape tape;
    private static ServicesDesk desk;

    @BeforeAll
    static void record() {
        tape = Watched.tape("""
                traffic: { arrivals: { poisson: 300/s } }
                work: { exponential: 10ms }
                servers: { count: 5, faults: [ { at: 400ms, for: 200ms, blackHole: s2 } ] }
                balancer: { policy: jsq, information: { refresh: 50ms } }
                caller: { timeout: 100ms, retries: { most: 1 } }
                """);
        desk = new ServicesDesk(tape);
    }

    private static JsonNode json(String text) {
        return JSON.readTree(text);
    }

    private static JsonNode request(int number) {
        return json(desk.servicesRequest(number));
    }

    @Test
    void theOverviewNamesServicesAndServers() {
        JsonNode overview = json(desk.servicesOverview());

        assertThat(overview.at("/services/0/policy").asString()).isEqualTo("jsq");
        assertThat(overview.at("/servers/4/name").asString()).isEqualTo("s5");
        assertThat(overview.at("/requests").asInt()).isEqualTo(tape.requests().count());
        assertThat(overview.at("/partial").isNull()).isTrue();
        assertThat(overview.at("/bands/0").toString())
                .isEqualTo("{\"server\":1,\"from\":400000000,\"until\":600000000,\"what\":\"fault\","
                        + "\"text\":\"accepts requests and never answers\"}");
    }

    @Test
    void aRequestHasItsAttemptsWithTheirReasonsAndFates() {
        int retried = json(desk.servicesFind("retried", 0, true)).at("/request").asInt();
        JsonNode request = request(retried);

        assertThat(request.at("/attempts")).hasSize(2);
        assertThat(request.at("/attempts/0/outcome").asString()).isEqualTo("timed out");
        assertThat(request.at("/attempts/0/fate").asString())
                .startsWith("No answer came within 100 ms, so the caller gave up.");
        assertThat(request.at("/attempts/0/looked")).hasSize(5);
        assertThat(request.at("/attempts/1/looked")).hasSize(4);
        assertThat(request.at("/attempts/1/why").asString()).contains("(join the shortest queue, Winston 1977)");
    }

    @Test
    void requestsLeadToTheirNeighbours() {
        int slow = json(desk.servicesFind("slow", 0, true)).at("/request").asInt();

        assertThat(request(slow).at("/slow").asBoolean()).isTrue();
        assertThat(request(1).at("/next/slow").asInt()).isEqualTo(slow);
        assertThat(request(slow + 1).at("/previous/slow").asInt()).isEqualTo(slow);
        assertThat(request(1).at("/previous/any").asInt()).isZero();
        assertThat(request(tape.requests().count()).at("/next/any").asInt()).isZero();
    }

    @Test
    void findsMoments() {
        assertThat(json(desk.servicesFind("fault", 0, true)).toString())
                .isEqualTo("{\"time\":400000000,\"request\":0,\"server\":1,"
                        + "\"text\":\"s2: accepts requests and never answers.\"}");
        assertThat(json(desk.servicesFind("fault", 1e9, false)).at("/text").asString())
                .isEqualTo("s2 has recovered.");
        assertThat(desk.servicesFind("ejected", 0, true)).isEqualTo("null");
        JsonNode longest = json(desk.servicesFind("longest", 0, true));
        JsonNode then = json(desk.servicesAt(longest.at("/time").asDouble()));
        JsonNode server = then.at("/servers/" + longest.at("/server").asInt());
        int held = server.at("/waiting").asInt() + server.at("/inService").asInt();
        assertThat(longest.at("/text").asString()).contains(" has " + held + " requests.");
    }

    @Test
    void knowsEveryServerAtATime() {
        JsonNode during = json(desk.servicesAt(500e6));

        assertThat(during.at("/servers")).hasSize(5);
        assertThat(during.at("/servers/1/fault").asString()).isEqualTo("accepts requests and never answers");
        assertThat(during.at("/servers/0/usedBy").asInt()).isEqualTo(1);
        assertThat(request(during.at("/request").asInt()).at("/arrived").asLong())
                .isLessThanOrEqualTo(500_000_000);
        assertThat(request(during.at("/request").asInt() + 1).at("/arrived").asLong())
                .isGreaterThan(500_000_000);
    }

    @Test
    void columnsHoldQueuesAndLatencies() {
        ByteBuffer bytes = ByteBuffer.wrap(desk.servicesColumns()).order(ByteOrder.LITTLE_ENDIAN);
        int servers = bytes.getInt();
        int changes = bytes.getInt();
        int requests = bytes.getInt();

        assertThat(servers).isEqualTo(5);
        assertThat(requests).isEqualTo(tape.requests().count());
        assertThat(bytes.capacity()).isEqualTo(16 + 12 * changes + 15 * requests + 4 * (servers + 1));
        assertThat(bytes.getDouble(16 + 8 * changes))
                .isEqualTo((double) tape.requests().arrived(0));
        assertThat(bytes.getInt(16 + 8 * changes + 12 * requests + 4 * servers)).isEqualTo(changes);
    }

    @Test
    void refusesWhatDoesNotExist() {
        assertThatThrownBy(() -> desk.servicesRequest(0))
                .isInstanceOf(InputException.class)
                .hasMessage("the request must be from 1 to " + tape.requests().count() + ", not 0");
        assertThatThrownBy(() -> desk.servicesFind("quick", 0, true))
                .isInstanceOf(InputException.class)
                .hasMessage("what to find must be any, slow, failed, retried, ejected, fault or longest, not 'quick'");
    }
}
