package dev.drydock.balance.proxy;

/** The settings of a DestinationRule's trafficPolicy, and of a VirtualService's route. {@link ProxyTable} explains the columns. */
final class IstioTable {
    private static final String DIRECTIVES = """
            connectionPool.tcp.connectTimeout | balancer.connections.connectTimeout | DURATION | 10s
            connectionPool.http.http2MaxRequests | caller.limit.requests | LIMIT | e.g. 1024
            connectionPool.http.http1MaxPendingRequests | caller.limit.queue | LIMIT | e.g. 1024
            outlierDetection.consecutive5xxErrors | balancer.health.outliers.consecutiveErrors | COUNT | 5
            outlierDetection.consecutiveGatewayErrors | balancer.health.outliers.consecutiveErrors | COUNT | e.g. 5
            outlierDetection.interval | balancer.health.outliers.interval | DURATION | 10s
            outlierDetection.baseEjectionTime | balancer.health.outliers.baseEjectionTime | DURATION | 30s
            outlierDetection.maxEjectionPercent | balancer.health.outliers.maxEjectionShare | PERCENT | 10%
            outlierDetection.minHealthPercent | balancer.health.panic.threshold | PERCENT | 0%
            loadBalancer.warmupDurationSecs | balancer.health.slowStart.window | DURATION | e.g. 30s
            timeout | caller.deadline | DURATION | e.g. 5s
            retries.attempts | caller.retries.most | COUNT | 2
            retries.perTryTimeout | caller.timeout | DURATION | e.g. 1s
            """;

    private static final String METHODS = """
            LEAST_REQUEST | envoy-least-request | SAME | loadBalancer: { simple: LEAST_REQUEST }
            ROUND_ROBIN | weighted-round-robin | SAME | loadBalancer: { simple: ROUND_ROBIN }
            ROUND_ROBIN | round-robin | UNWEIGHTED | loadBalancer: { simple: ROUND_ROBIN }
            RANDOM | random | SAME | loadBalancer: { simple: RANDOM }
            """;

    private static final String IMPLIED = """
            balancer.connections | balancer.connections.mode | http-proxy
            balancer.connections | balancer.connections.protocol | http1
            balancer.health.outliers | balancer.health.panic.threshold | 0%
            """;

    static final ProxyTable TABLE = new ProxyTable("", DIRECTIVES, METHODS, IMPLIED);

    private IstioTable() {}
}
