package dev.drydock.balance.proxy;

/** The settings of an upstream of nginx, and of the locations that use it. {@link ProxyTable} explains the columns. */
final class NginxTable {
    private static final String DIRECTIVES = """
            max_conns | balancer.maxconn | LIMIT | e.g. 5 | server ... max_conns=%s; | nginx has no queue
            max_fails | balancer.health.outliers.consecutiveErrors | LIMIT | 1 | server ... max_fails=%s; | nginx also counts failures that are not in a row
            fail_timeout | balancer.health.outliers.baseEjectionTime | WHOLE_SECONDS | 10s | server ... fail_timeout=%s;
            fail_timeout | balancer.health.outliers.maxEjectionTime | WHOLE_SECONDS | 10s | -
            slow_start | balancer.health.slowStart.window | SECONDS | e.g. 30s | -
            health_check | balancer.health.active.interval | OTHER | e.g. 5s
            keepalive | balancer.connections.maxIdle | COUNT | e.g. 8 | - | maxIdle is for each server; nginx counts all servers together
            keepalive_requests | balancer.connections.maxRequests | LIMIT | 1000
            keepalive_timeout | balancer.connections.idleTimeout | SECONDS | 60s | | for the proxy; that of a server is servers.keepAliveTimeout
            keepalive_time | balancer.connections.maxAge | SECONDS | 1h
            proxy_connect_timeout | balancer.connections.connectTimeout | SECONDS | 60s
            proxy_read_timeout | caller.timeout | SECONDS | 60s
            proxy_timeout | caller.timeout | SECONDS | 600s | -
            proxy_next_upstream | caller.retries.on | OTHER | e.g. [failed, timed-out] | | list only the outcomes that you retry
            proxy_next_upstream_tries | caller.retries.most | TRIES | e.g. 2 | | the first attempt does not count
            proxy_next_upstream_timeout | caller.deadline | SECONDS | e.g. 5s | - | which also ends the attempt under way
            """;

    private static final String METHODS = """
            round robin | weighted-round-robin | SAME
            round robin | round-robin | UNWEIGHTED
            random | weighted-random | SAME | random;
            random | random | UNWEIGHTED | random;
            least_conn | nginx-least-conn | SAME | least_conn;
            least_conn | least-outstanding | NEAR | least_conn;
            least_conn | least | NEAR | least_conn;
            random two | two-choices | SAME | random two least_conn;
            random two | power-of-d | NEAR | random two least_conn;
            hash | ring-hash | SAME | hash KEY consistent;
            ip_hash | ring-hash | NEAR | ip_hash;
            """;

    private static final String IMPLIED = """
            balancer.connections | balancer.connections.mode | http-proxy
            balancer.connections | balancer.connections.protocol | http1
            balancer.connections.maxAge | balancer.connections.jitter | 0%
            balancer.maxconn | balancer.queueTimeout | 0s
            balancer.health | balancer.health.panic.threshold | 0%
            balancer.health.outliers | balancer.health.outliers.interval | 1s
            balancer.health.outliers | balancer.health.outliers.maxEjectionShare | 100%
            """;

    static final ProxyTable TABLE = new ProxyTable("NAME %s;", DIRECTIVES, METHODS, IMPLIED);

    private NginxTable() {}
}
