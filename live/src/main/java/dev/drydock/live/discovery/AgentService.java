package dev.drydock.live.discovery;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.ConsulPlan;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.system.SystemHttp;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A server's registration with the Consul agent on its machine. The agent runs HTTP and TCP checks; the server itself
 * updates a TTL check. A server that the agent has deregistered returns only when it starts again.
 */
final class AgentService implements Entry {
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final Address agent;
    private final ConsulPlan.Check check;
    private final ServerPart server;
    private final RandomGenerator random;
    private boolean registered;

    AgentService(Address agent, ConsulPlan.Check check, ServerPart server, RandomGenerator random) {
        this.agent = agent;
        this.check = check;
        this.server = server;
        this.random = random;
    }

    @Override
    public long keep(boolean steady) throws IOException {
        long began = System.nanoTime();
        boolean fresh = !registered;
        if (fresh) {
            put(
                    "/v1/agent/service/register",
                    Map.of(
                            "ID",
                            server.name(),
                            "Name",
                            server.service(),
                            "Port",
                            server.address().port(),
                            "Check",
                            definition(steady)));
            registered = true;
        }
        if (check.kind() != ConsulPlan.CheckKind.TTL) {
            return ClientLoop.UNTIL_WOKEN;
        }
        putIfKnown("/v1/agent/check/pass/service:" + server.name());
        return began - System.nanoTime() + (steady && fresh ? random.nextLong(check.everyNanos()) : check.everyNanos());
    }

    private Map<String, Object> definition(boolean steady) {
        Map<String, Object> definition = new TreeMap<>();
        definition.put("Status", steady || check.passing() ? "passing" : "critical");
        if (check.deregisterNanos() > 0) {
            definition.put("DeregisterCriticalServiceAfter", check.deregisterNanos() + "ns");
        }
        if (check.kind() == ConsulPlan.CheckKind.TTL) {
            definition.put("TTL", check.limitNanos() + "ns");
            return definition;
        }
        boolean http = check.kind() == ConsulPlan.CheckKind.HTTP;
        definition.put(
                check.kind().name(),
                http
                        ? "http://" + server.address() + "/healthz"
                        : server.address().toString());
        definition.put("Interval", check.everyNanos() + "ns");
        definition.put("Timeout", check.limitNanos() + "ns");
        definition.put("FailuresBeforeCritical", check.failures());
        definition.put("SuccessBeforePassing", check.successes());
        return definition;
    }

    /** Also removes the registration of an earlier process of this server, which the agent has kept. */
    @Override
    public void leave() throws IOException {
        putIfKnown("/v1/agent/service/deregister/" + server.name());
        registered = false;
    }

    private void putIfKnown(String path) throws IOException {
        try {
            put(path, Map.of());
        } catch (SystemHttp.ErrorAnswer e) {
            // The agent does not know the server.
        }
    }

    private void put(String path, Object body) throws IOException {
        SystemHttp.request("PUT", agent, path, PATIENCE_NANOS).send(body).json();
    }
}
