package dev.drydock.live.proxy;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.caller.RetryOptions;
import dev.drydock.balance.health.EjectionOptions;
import dev.drydock.balance.health.Panic;
import dev.drydock.balance.proxy.Directive;
import dev.drydock.balance.proxy.Method;
import dev.drydock.balance.proxy.ProxyTable;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.balance.Ended;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The settings of a scenario in the units of a proxy, and notes on where the proxy differs from them. Refuses what plain
 * proxies such as nginx and HAProxy lack.
 */
public final class ProxySettings {
    /** The largest weight of a server. */
    public static final int HEAVIEST = 256;

    private static final long MILLI = 1_000_000;

    /** Stands for no timeout: clients give up long before. */
    private static final long NEVER_MILLIS = 3_600_000;

    /** Servers close idle connections after a minute, and a request that is sent at that moment fails. */
    private static final long MOST_IDLE_MILLIS = 55_000;

    private final ProxyPart part;
    private final List<String> notes = new ArrayList<>();

    /** @throws InputException if the scenario needs more than a plain proxy */
    public ProxySettings(ProxyPart part) {
        this.part = part;
        CallerOptions caller = part.caller();
        refuseIf(caller.hedge().isPresent(), "send hedged requests", "remove caller.hedge");
        refuseIf(caller.breaker().isPresent(), "act as a circuit breaker", "remove caller.breaker");
        refuseIf(caller.throttle().isPresent(), "throttle attempts", "remove caller.throttle");
        refuseIf(caller.limit().isPresent(), "limit requests as a caller does", "remove caller.limit");
        refuseIf(
                !caller.tell() && timeoutMillis() != NEVER_MILLIS,
                "give up an attempt without closing its connection",
                "remove caller.tell");
        caller.retries().filter(retries -> retries.most() > 0).ifPresent(this::require);
        part.health().outliers().ifPresent(this::require);
        Panic panic = part.health().panic();
        if (panic.threshold() > 0
                && (part.health().active().isPresent()
                        || part.health().outliers().isPresent())) {
            refuseIf(panic.failTraffic(), "fail requests in panic mode", "remove balancer.health.panic.failTraffic");
            note("has no panic mode, as with health.panic.threshold: 0%");
        }
    }

    private void require(RetryOptions retries) {
        refuseIf(retries.backoff().baseNanos() > 0, "wait before a retry", "remove caller.retries.backoff");
        refuseIf(retries.budget().isPresent(), "keep a budget of retries", "remove caller.retries.budget");
        refuseIf(retries.atOnce().isPresent(), "limit concurrent retries", "remove caller.retries.atOnce");
        refuseIf(!retries.elsewhere(), "ignore earlier attempts in a retry", "remove caller.retries.elsewhere");
        long attempt = part.caller().timeoutNanos().orElse(Long.MAX_VALUE);
        refuseIf(
                part.caller()
                        .deadlineNanos()
                        .filter(deadline -> deadline / (retries.most() + 1) < attempt)
                        .isPresent(),
                "end a request with retries at a deadline",
                "replace caller.deadline by caller.timeout");
    }

    private void require(EjectionOptions outliers) {
        refuseIf(
                outliers.rules().successRate().isPresent()
                        || outliers.rules().failurePercentage().isPresent(),
                "eject servers by their error rate",
                "keep only consecutiveErrors of the rules in balancer.health.outliers");
        refuseIf(
                outliers.maxEjectionShare() < 1,
                "limit the share of ejected servers",
                "set balancer.health.outliers.maxEjectionShare to 100%");
    }

    /**
     * Refuses a setting.
     *
     * @param what completes "nginx cannot"
     * @throws InputException if it was asked for
     */
    public void refuseIf(boolean asked, String what, String remedy) {
        if (asked) {
            throw new InputException(part.system() + " cannot " + what + ": " + remedy);
        }
    }

    /** Returns the refusal of the scenario's policy. */
    public InputException lacksPolicy(String... policies) {
        return new InputException(part.system() + " has no policy " + part.policy() + ": set balancer.policy to one of "
                + String.join(", ", policies));
    }

    /** Returns the proxy's method for the scenario's policy, or throws its refusal. */
    Method method(ProxyTable table) {
        return table.methodFor(part.policy())
                .orElseThrow(() -> lacksPolicy(
                        table.methods().stream().map(Method::policy).distinct().toArray(String[]::new)));
    }

    /** Returns the directive of a key with a count in the proxy's unit, or with a time as it is given. */
    static String directive(ProxyTable table, String key, String separator, Object value) {
        Directive row = table.directiveFor(key).orElseThrow();
        return row.name()
                + separator
                + (value instanceof Integer ? row.unit().write(value.toString()).orElseThrow() : value);
    }

    /** Adds a note that begins with the name of the proxy. */
    public void note(String rest) {
        notes.add(part.system() + " " + rest + ".");
    }

    /** Returns a configuration with the notes so far. */
    public ProxySystem.Configuration configuration(String file, String text) {
        return new ProxySystem.Configuration(file, text, notes);
    }

    /** Returns the time that an attempt may take. */
    public long timeoutMillis() {
        CallerOptions caller = part.caller();
        return Stream.of(caller.timeoutNanos(), caller.deadlineNanos())
                .flatMap(Optional::stream)
                .min(Long::compare)
                .map(nanos -> millis(nanos, "the caller's timeout"))
                .orElse(NEVER_MILLIS);
    }

    /** Returns the time that connecting to a server may take. */
    public long connectMillis() {
        return Math.min(
                timeoutMillis(),
                part.pool()
                        .map(pool -> millis(pool.connectTimeoutNanos(), "balancer.connections.connectTimeout"))
                        .orElse(NEVER_MILLIS));
    }

    /** Returns the time after which an idle connection to a server is closed. */
    public long idleMillis() {
        long wanted = part.pool()
                .flatMap(ProxyPart.Pool::idleTimeoutNanos)
                .map(nanos -> millis(nanos, "balancer.connections.idleTimeout"))
                .orElse(MOST_IDLE_MILLIS);
        if (wanted > MOST_IDLE_MILLIS) {
            note("closes idle connections after 55s, before the servers do");
        }
        return Math.min(wanted, MOST_IDLE_MILLIS);
    }

    /**
     * Converts a time.
     *
     * @throws InputException if it is not a whole number of milliseconds that proxies can count
     */
    public long millis(long nanos, String key) {
        refuseIf(nanos % MILLI != 0, "count fractions of a millisecond", "round " + key);
        refuseIf(nanos / MILLI > Integer.MAX_VALUE, "count more than 24 days", "shorten " + key);
        return nanos / MILLI;
    }

    /** Returns the largest number of retries of a request. */
    public int retries() {
        return retries(Ended.FAILED) || retries(Ended.REJECTED) || retries(Ended.TIMED_OUT)
                ? part.caller().retries().orElseThrow().most()
                : 0;
    }

    /** Returns true if an attempt that ends like this is retried. */
    public boolean retries(Ended how) {
        return part.caller()
                .retries()
                .filter(retries -> retries.most() > 0 && retries.on().contains(how))
                .isPresent();
    }

    /** Returns true if some servers are backups. */
    public boolean hasBackups() {
        return part.servers().stream().anyMatch(ProxyPart.Server::backup);
    }

    /** Refuses a policy that compares anything but the proxy's own outstanding requests, now. */
    public void requireOutstanding() {
        JsonNode options = part.policyOptions();
        refuseIf(
                !options.path("metric").asString("outstanding").equalsIgnoreCase("outstanding"),
                "compare servers by anything but their outstanding requests",
                "remove metric from the policy");
        refuseIf(options.path("memory").asInt(0) > 0, "remember candidates", "remove memory from the policy");
    }

    /** Returns the smallest whole numbers in the ratio of the servers' weights. */
    public List<Integer> weights() {
        double heaviest = part.servers().stream()
                .mapToDouble(ProxyPart.Server::weight)
                .max()
                .orElseThrow();
        for (int most = 1; most <= HEAVIEST; most++) {
            Optional<List<Integer>> whole = scaled(most / heaviest);
            if (whole.isPresent()) {
                return whole.get();
            }
        }
        throw new InputException(part.system() + " needs weights in the ratio of whole numbers from 1 to " + HEAVIEST
                + ": round the weights of the servers");
    }

    /**
     * Returns the weights that give each server as many points on the ring as the policy does.
     *
     * @param points of a server of weight 1 in the proxy
     */
    public List<Integer> ringWeights(int points) {
        refuseIf(
                part.policyOptions().path("minimumRingSize").asInt(0) > 0,
                "give its ring a minimum size",
                "remove minimumRingSize from the policy");
        note("has its own hash function, so it sends keys to other servers than the simulation does");
        return scaled(part.policyOptions().path("virtualNodes").asDouble() / points)
                .orElseThrow(() -> new InputException(part.system() + " needs a multiple of " + points
                        + " points on its ring for each server, at most " + points * HEAVIEST
                        + ": change virtualNodes or the weights of the servers"));
    }

    /** Returns the weights times a factor, if all are whole numbers in range. */
    private Optional<List<Integer>> scaled(double factor) {
        List<Integer> weights = new ArrayList<>();
        for (ProxyPart.Server server : part.servers()) {
            double exact = server.weight() * factor;
            if (exact < 0.5 || exact > HEAVIEST + 0.5 || Math.abs(exact - Math.rint(exact)) > 1e-6) {
                return Optional.empty();
            }
            weights.add((int) Math.rint(exact));
        }
        return Optional.of(weights);
    }
}
