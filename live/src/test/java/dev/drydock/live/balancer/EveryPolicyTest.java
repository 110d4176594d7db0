package dev.drydock.live.balancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.engine.balance.Priorities;
import dev.drydock.live.http.Draws;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.BalancerPart.BoardPlan;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.service.TestServers;
import dev.drydock.live.service.TestServers.TestProcess;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Setup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class EveryPolicyTest {
    private static final Optional<BoardPlan> BOARD = Optional.of(new BoardPlan(10_000_000, true, 1));
    private final TestServers harbour = new TestServers();

    @AfterEach
    void close() throws Exception {
        harbour.close();
    }

    private static BalancerPart part(
            String policy, JsonNode options, int balancers, Optional<BoardPlan> board, List<ServerPart> servers)
            throws Exception {
        BalancerPart usual = TestServers.balancer(policy, servers);
        return new BalancerPart(
                "api",
                0,
                balancers,
                0,
                List.of(),
                usual.address(),
                policy,
                options,
                usual.servers(),
                Optional.empty(),
                Optional.empty(),
                board,
                usual.probes(),
                usual.limits(),
                5,
                Optional.empty(),
                Priorities.NONE,
                true);
    }

    private static <O extends Record> List<Hears> hears(PolicyProvider<O> provider) {
        return provider.hears(provider.defaults());
    }

    @Test
    @Tag("simulation")
    void servesOrIsRefusedWithASentence() throws Exception {
        List<ServerPart> servers = harbour.servers(3);
        List<String> refused = new ArrayList<>();
        for (PolicyProvider<?> provider : ServiceLoader.load(PolicyProvider.class)) {
            Optional<BoardPlan> board = Optional.empty();
            BalancerPart part = part(provider.name(), Plans.json().valueToTree(provider.defaults()), 1, board, servers);
            if (hears(provider).contains(Hears.WORK)) {
                refused.add(provider.name());
                assertThatThrownBy(() -> create(part))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("the policy " + provider.name() + " needs the")
                        .hasMessageContaining("in a live run");
                board = BOARD;
            }
            TestProcess balancer = harbour.start(part(provider.name(), null, 1, board, servers));
            for (int i = 0; i < 6; i++) {
                assertThat(harbour.work(balancer.at(), 100_000, "x-drydock-key", "user" + i)
                                .get()
                                .statusCode())
                        .as(provider.name())
                        .isEqualTo(200);
            }
            assertThat(harbour.counter(balancer, "requests.ok")).isEqualTo(6);
            balancer.kill();
        }
        assertThat(refused).containsExactlyInAnyOrder("clairvoyant", "least-work", "least-work-of-d", "sita");
    }

    @Test
    void whatSeveralBalancersCannotKnowIsRefusedUnlessServersReport() throws Exception {
        List<ServerPart> servers = List.of(TestServers.server(0), TestServers.server(1));
        create(part("jsq", null, 1, Optional.empty(), servers));
        create(part("jsq", null, 2, BOARD, servers));
        assertThatThrownBy(() -> create(part("jsq", null, 2, Optional.empty(), servers)))
                .hasMessageContaining("which 2 balancers cannot know");
    }

    @Test
    void optionsAreBoundAndWrongOnesRefused() throws Exception {
        List<ServerPart> servers = List.of(TestServers.server(0), TestServers.server(1));
        create(part("power-of-d", Plans.json().createObjectNode().put("d", 5), 1, Optional.empty(), servers));
        assertThatThrownBy(() -> create(
                        part("power-of-d", Plans.json().createObjectNode().put("d", 0), 1, Optional.empty(), servers)))
                .hasMessageContaining("d must be between 1 and 10000");
        assertThatThrownBy(() -> create(
                        part("power-of-d", Plans.json().createObjectNode().put("e", 1), 1, Optional.empty(), servers)))
                .hasMessageContaining("invalid options for policy power-of-d");
        assertThatThrownBy(() -> create(part("round-robbin", null, 1, Optional.empty(), servers)))
                .hasMessageContaining("unknown policy 'round-robbin'; use one of")
                .hasMessageContaining("round-robin");
    }

    private static void create(BalancerPart part) {
        Policies.create(
                part, new Setup(part.number(), part.count(), part.zone(), part.zones(), new Draws(part.seed())));
    }
}
