package dev.drydock.balance.proxy;

/** The settings of a cluster of Envoy, and of the routes to it. {@link ProxyTable} explains the columns. */
final class EnvoyTable {
    private static final String DIRECTIVES = """
            connect_timeout | balancer.connections.connectTimeout | DURATION | 5s
            least_request_lb_config.choice_count | balancer.policy.envoy-least-request.choiceCount | COUNT | 2
            least_request_lb_config.active_request_bias | balancer.policy.envoy-least-request.activeRequestBias | NUMBER | 1 | least_request_lb_config: { active_request_bias: { default_value: %s, runtime_key: bias } }
            ring_hash_lb_config.minimum_ring_size | balancer.policy.ring-hash.minimumRingSize | COUNT | 1024
            maglev_lb_config.table_size | balancer.policy.maglev.tableSize | COUNT | 65537
            round_robin_lb_config.slow_start_config.slow_start_window | balancer.health.slowStart.window | DURATION | e.g. 30s | -
            round_robin_lb_config.slow_start_config.min_weight_percent | balancer.health.slowStart.minimumWeight | PERCENT | 10% | -
            round_robin_lb_config.slow_start_config.aggression | balancer.health.slowStart.aggression | NUMBER | 1 | -
            common_lb_config.healthy_panic_threshold | balancer.health.panic.threshold | PERCENT | 50% | common_lb_config: { healthy_panic_threshold: { value: %s } }
            common_lb_config.zone_aware_lb_config.fail_traffic_on_panic | balancer.health.panic.failTraffic | FLAG | false
            load_assignment.policy.overprovisioning_factor | servers.overprovisioning | HUNDREDTHS | 1.4 | | a factor, not percent
            health_checks.interval | balancer.health.active.interval | DURATION | e.g. 2s | health_checks: [{ interval: %s }]
            health_checks.timeout | balancer.health.active.timeout | DURATION | e.g. 1s | health_checks: [{ timeout: %s }]
            health_checks.unhealthy_threshold | balancer.health.active.unhealthyThreshold | LIMIT | e.g. 3 | health_checks: [{ unhealthy_threshold: %s }]
            health_checks.healthy_threshold | balancer.health.active.healthyThreshold | LIMIT | e.g. 2 | health_checks: [{ healthy_threshold: %s }]
            health_checks.http_health_check.retriable_statuses | balancer.health.active.errorsCount | OTHER | e.g. true
            outlier_detection.consecutive_5xx | balancer.health.outliers.consecutiveErrors | COUNT | 5
            outlier_detection.consecutive_gateway_failure | balancer.health.outliers.consecutiveErrors | COUNT | e.g. 5
            outlier_detection.interval | balancer.health.outliers.interval | DURATION | 10s
            outlier_detection.base_ejection_time | balancer.health.outliers.baseEjectionTime | DURATION | 30s
            outlier_detection.max_ejection_time | balancer.health.outliers.maxEjectionTime | DURATION | 300s
            outlier_detection.max_ejection_percent | balancer.health.outliers.maxEjectionShare | PERCENT | 10%
            outlier_detection.always_eject_one_host | balancer.health.outliers.alwaysEjectOne | FLAG | false
            outlier_detection.success_rate_stdev_factor | balancer.health.outliers.successRate.factor | THOUSANDTHS | 1.9 | | a factor, not thousandths
            outlier_detection.success_rate_minimum_hosts | balancer.health.outliers.successRate.minimumServers | COUNT | 5
            outlier_detection.success_rate_request_volume | balancer.health.outliers.successRate.minimumRequests | COUNT | 100
            outlier_detection.failure_percentage_threshold | balancer.health.outliers.failurePercentage.threshold | PERCENT | 85% | outlier_detection: { failure_percentage_threshold: %s, enforcing_failure_percentage: 100 }
            outlier_detection.failure_percentage_minimum_hosts | balancer.health.outliers.failurePercentage.minimumServers | COUNT | 5 | -
            outlier_detection.failure_percentage_request_volume | balancer.health.outliers.failurePercentage.minimumRequests | COUNT | 50 | -
            outlier_detection.successful_active_health_check_uneject_host | balancer.health.outliers.checkUnejects | FLAG | true
            circuit_breakers.thresholds.max_requests | caller.limit.requests | COUNT | 1024 | circuit_breakers: { thresholds: [{ max_requests: %s, max_connections: %s }] } | connections.maxRequests is the number of requests in a connection's life
            circuit_breakers.thresholds.max_pending_requests | caller.limit.queue | COUNT | 1024 | circuit_breakers: { thresholds: [{ max_pending_requests: %s }] }
            circuit_breakers.thresholds.max_connections | caller.limit.requests | LIMIT | 1024 | - | for HTTP/1.1; that of per_host_thresholds is connections.size
            circuit_breakers.per_host_thresholds.max_connections | balancer.connections.size | LIMIT | e.g. 1024 | circuit_breakers: { per_host_thresholds: [{ max_connections: %s }] }
            circuit_breakers.thresholds.max_retries | caller.retries.atOnce | COUNT | 3 | circuit_breakers: { thresholds: [{ max_retries: %s }] } | for Envoy's limit on retries at a time; most limits those of one request
            circuit_breakers.thresholds.retry_budget.budget_percent | caller.retries.budget.underWay.share | PERCENT | 20% | circuit_breakers: { thresholds: [{ retry_budget: { budget_percent: { value: %s } } }] }
            circuit_breakers.thresholds.retry_budget.min_retry_concurrency | caller.retries.budget.underWay.least | COUNT | 3 | circuit_breakers: { thresholds: [{ retry_budget: { min_retry_concurrency: %s } }] }
            common_http_protocol_options.max_requests_per_connection | balancer.connections.maxRequests | LIMIT | e.g. 1000
            max_requests_per_connection | balancer.connections.maxRequests | LIMIT | e.g. 1000
            common_http_protocol_options.idle_timeout | balancer.connections.idleTimeout | DURATION | 1h
            common_http_protocol_options.max_connection_duration | balancer.connections.maxAge | DURATION | e.g. 1h
            http2_protocol_options.max_concurrent_streams | balancer.connections.streams | LIMIT | 1024
            http2_protocol_options.connection_keepalive.interval | balancer.connections.keepalive.time | DURATION | e.g. 30s | -
            http2_protocol_options.connection_keepalive.timeout | balancer.connections.keepalive.timeout | DURATION | e.g. 5s | -
            route.timeout | caller.deadline | DURATION | 15s
            route.retry_policy.num_retries | caller.retries.most | COUNT | 1
            route.retry_policy.per_try_timeout | caller.timeout | DURATION | e.g. 1s
            route.retry_policy.retry_on | caller.retries.on | OTHER | e.g. [failed, timed-out] | | list only the outcomes that you retry
            route.retry_policy.retry_host_predicate | caller.retries.elsewhere | OTHER | e.g. true
            route.retry_policy.retry_back_off.base_interval | caller.retries.backoff.base | DURATION | 25ms
            route.retry_policy.retry_back_off.max_interval | caller.retries.backoff.most | DURATION | e.g. 250ms
            route.hedge_policy.hedge_on_per_try_timeout | caller.hedge.after | OTHER | e.g. 1s | | the time is per_try_timeout
            """;

    private static final String METHODS = """
            ROUND_ROBIN | weighted-round-robin | SAME | lb_policy: ROUND_ROBIN
            ROUND_ROBIN | round-robin | UNWEIGHTED | lb_policy: ROUND_ROBIN
            LEAST_REQUEST | envoy-least-request | SAME | lb_policy: LEAST_REQUEST
            RANDOM | random | SAME | lb_policy: RANDOM
            RING_HASH | ring-hash | SAME | lb_policy: RING_HASH
            MAGLEV | maglev | SAME | lb_policy: MAGLEV
            """;

    private static final String IMPLIED = """
            balancer.connections.streams | balancer.connections.protocol | http2
            balancer.connections.keepalive | balancer.connections.protocol | http2
            balancer.connections | balancer.connections.mode | http-proxy
            balancer.connections | balancer.connections.protocol | http1
            balancer.connections.maxAge | balancer.connections.jitter | 0%
            """;

    static final ProxyTable TABLE = new ProxyTable("", DIRECTIVES, METHODS, IMPLIED);

    private EnvoyTable() {}
}
