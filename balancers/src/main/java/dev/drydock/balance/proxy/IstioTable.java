package dev.drydock.balance.proxy;

/** The settings of a DestinationRule's trafficPolicy, and of a VirtualService's route. {@link ProxyTable} explains the columns. */
final class IstioTable {
    private static final String DIRECTIVES = """
            connectionPool.tcp.connectTimeout | balancer.connections.connectTimeout | DURATION | 10s
            connectionPool.http.http2MaxRequests | caller.limit.requests | LIMIT | e.g. 1024 | connectionPool: { tcp: { maxConnections: %s }, http: { http2MaxRequests: %s } }
            connectionPool.http.http1MaxPendingRequests | caller.limit.queue | LIMIT | e.g. 1024
            connectionPool.http.maxRetries | caller.retries.atOnce | LIMIT | e.g. 3
            connectionPool.http.maxRequestsPerConnection | balancer.connections.maxRequests | LIMIT | e.g. 1000
            connectionPool.http.maxConcurrentStreams | balancer.connections.streams | LIMIT | e.g. 100 | -
            connectionPool.http.idleTimeout | balancer.connections.idleTimeout | DURATION | 1h
            connectionPool.tcp.idleTimeout | balancer.connections.idleTimeout | DURATION | 1h
            connectionPool.tcp.maxConnectionDuration | balancer.connections.maxAge | DURATION | e.g. 1h
            retryBudget.percent | caller.retries.budget.underWay.share | PERCENT | 20%
            retryBudget.minRetryConcurrency | caller.retries.budget.underWay.least | LIMIT | 3
            outlierDetection.consecutive5xxErrors | balancer.health.outliers.consecutiveErrors | COUNT | 5
            outlierDetection.consecutiveGatewayErrors | balancer.health.outliers.consecutiveErrors | COUNT | e.g. 5
            outlierDetection.interval | balancer.health.outliers.interval | DURATION | 10s
            outlierDetection.baseEjectionTime | balancer.health.outliers.baseEjectionTime | DURATION | 30s
            outlierDetection.maxEjectionPercent | balancer.health.outliers.maxEjectionShare | PERCENT | 10%
            outlierDetection.minHealthPercent | balancer.health.panic.threshold | PERCENT | 0%
            loadBalancer.warmupDurationSecs | balancer.health.slowStart.window | DURATION | e.g. 30s
            loadBalancer.warmup.duration | balancer.health.slowStart.window | DURATION | e.g. 30s
            loadBalancer.warmup.minimumPercent | balancer.health.slowStart.minimumWeight | PERCENT | 10%
            loadBalancer.warmup.aggression | balancer.health.slowStart.aggression | NUMBER | 1
            loadBalancer.consistentHash.ringHash.minimumRingSize | balancer.policy.ring-hash.minimumRingSize | LIMIT | 1024
            loadBalancer.consistentHash.maglev.tableSize | balancer.policy.maglev.tableSize | LIMIT | 65537
            timeout | caller.deadline | DURATION | e.g. 5s
            retries.attempts | caller.retries.most | COUNT | 2
            retries.perTryTimeout | caller.timeout | DURATION | e.g. 1s
            retries.backoff | caller.retries.backoff.base | DURATION | 25ms
            """;

    private static final String METHODS = """
            LEAST_REQUEST | envoy-least-request | SAME | loadBalancer: { simple: LEAST_REQUEST }
            ROUND_ROBIN | weighted-round-robin | SAME | loadBalancer: { simple: ROUND_ROBIN }
            ROUND_ROBIN | round-robin | UNWEIGHTED | loadBalancer: { simple: ROUND_ROBIN }
            RANDOM | random | SAME | loadBalancer: { simple: RANDOM }
            LEAST_CONN | envoy-least-request | SAME | loadBalancer: { simple: LEAST_CONN }
            ringHash | ring-hash | SAME | loadBalancer: { consistentHash: { httpHeaderName: KEY } }
            maglev | maglev | SAME | loadBalancer: { consistentHash: { httpHeaderName: KEY, maglev: {} } }
            """;

    private static final String IMPLIED = """
            balancer.connections.streams | balancer.connections.protocol | grpc
            balancer.connections | balancer.connections.mode | http-proxy
            balancer.connections | balancer.connections.protocol | http1
            balancer.connections.maxAge | balancer.connections.jitter | 0%
            balancer.health.outliers | balancer.health.panic.threshold | 0%
            """;

    static final ProxyTable TABLE = new ProxyTable("", DIRECTIVES, METHODS, IMPLIED);

    private IstioTable() {}
}
