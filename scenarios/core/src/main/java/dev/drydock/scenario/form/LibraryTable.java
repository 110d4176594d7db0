package dev.drydock.scenario.form;

import dev.drydock.balance.proxy.ProxyTable;

/** Settings that only hints know, mostly those of client libraries. {@link ProxyTable} explains the columns. */
final class LibraryTable {
    private static final String DIRECTIVES = """
            queueTimeout | balancer.queueTimeout | DURATION | e.g. 5s
            load_balancing_weight | servers.weight | LIMIT | e.g. 3 | | for unequal weights, write it in each of servers.groups
            subset_size | balancer.policy.random-subsetting.size | LIMIT | e.g. 20
            minDeterministicAperture | balancer.policy.deterministic-aperture.size | LIMIT | 12
            max-failures | balancer.health.outliers.consecutiveErrors | LIMIT | 7 | | only roughly: Linkerd tests a server with one request
            failure-accrual | balancer.health.outliers.consecutiveErrors | OTHER | 7 | | only roughly: Linkerd tests a server with one request
            min-penalty | balancer.health.outliers.baseEjectionTime | SECONDS | 1s | | only roughly: Linkerd doubles the time
            max-penalty | balancer.health.outliers.maxEjectionTime | SECONDS | 1m | | only roughly: Linkerd doubles the time
            max_connection_age | balancer.connections.maxAge | DURATION | e.g. 1h
            retryPolicy.maxAttempts | caller.retries.most | TRIES | e.g. 2 | | the first attempt does not count
            retryPolicy.retryableStatusCodes | caller.retries.on | OTHER | e.g. [failed, timed-out] | | list only the outcomes that you retry
            retryPolicy.initialBackoff | caller.retries.backoff.base | DURATION | e.g. 25ms
            retryRatio | caller.retries.budget.tokens.share | RATIO | 20%
            percentCanRetry | caller.retries.budget.tokens.share | RATIO | 20%
            retryThrottling.maxTokens | caller.retries.budget.throttling.tokens | COUNT | e.g. 10
            hedgingPolicy.hedgingDelay | caller.hedge.after | DURATION | e.g. 1s
            hedgingPolicy.maxAttempts | caller.hedge.most | TRIES | e.g. 1 | | the first attempt does not count
            failureRateThreshold | caller.breaker.failureRate | PERCENT | 50%
            slidingWindowSize | caller.breaker.calls | COUNT | 100
            minimumNumberOfCalls | caller.breaker.minimum | COUNT | 100
            waitDurationInOpenState | caller.breaker.wait | MILLIS | 60s
            permittedNumberOfCallsInHalfOpenState | caller.breaker.probes | COUNT | 10
            """;

    private static final String IMPLIED = """
            balancer.connections | balancer.connections.mode | client
            balancer.health | balancer.health.outliers.interval | 1s
            balancer.health | balancer.health.outliers.maxEjectionShare | 100%
            balancer.health | balancer.health.panic.threshold | 0%
            """;

    static final ProxyTable TABLE = new ProxyTable("", DIRECTIVES, "", IMPLIED);

    private LibraryTable() {}
}
