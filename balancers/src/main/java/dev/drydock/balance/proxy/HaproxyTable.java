package dev.drydock.balance.proxy;

/** The settings of a backend of HAProxy. {@link ProxyTable} explains the columns. */
final class HaproxyTable {
    private static final String DIRECTIVES = """
            maxconn | balancer.maxconn | LIMIT | e.g. 5 | server ... maxconn %s | for each server; caller.limit is for all together
            timeout queue | balancer.queueTimeout | MILLIS | e.g. 5s
            timeout connect | balancer.connections.connectTimeout | MILLIS | e.g. 5s
            timeout server | caller.timeout | MILLIS | e.g. 1s
            timeout check | balancer.health.active.timeout | MILLIS | e.g. 1s
            retries | caller.retries.most | COUNT | 3 | retries %s + option redispatch
            option redispatch | caller.retries.elsewhere | OTHER | e.g. true | option redispatch
            retry-on | caller.retries.on | OTHER | e.g. [failed, rejected, timed-out] | | list only the outcomes that you retry
            inter | balancer.health.active.interval | MILLIS | 2s | server ... check inter %s
            fall | balancer.health.active.unhealthyThreshold | LIMIT | 3 | server ... check fall %s
            rise | balancer.health.active.healthyThreshold | LIMIT | 2 | server ... check rise %s
            option httpchk | balancer.health.active.deep | OTHER | e.g. true | option httpchk GET /YOUR-HEALTH-PATH
            error-limit | balancer.health.outliers.consecutiveErrors | LIMIT | 10 | server ... check observe layer7 on-error mark-down error-limit %s | for on-error mark-down
            slowstart | balancer.health.slowStart.window | MILLIS | e.g. 30s | server ... check slowstart %s
            pool-max-conn | balancer.connections.maxIdle | COUNT | e.g. 8 | server ... pool-max-conn %s
            max-reuse | balancer.connections.maxRequests | REUSES | e.g. 1000 | server ... max-reuse %s | the first request counts too
            pool-purge-delay | balancer.connections.idleTimeout | MILLIS | 5s | server ... pool-purge-delay %s
            balance random | balancer.policy.haproxy-random.draws | LIMIT | 2 | balance random(%s)
            hash-balance-factor | balancer.policy.bounded-ring-hash.balanceFactor | HUNDREDTHS | e.g. 1.25 | | a factor, not percent
            hash-preserve-affinity | balancer.hashPreserveAffinity | AFFINITY | always
            """;

    private static final String METHODS = """
            roundrobin | weighted-round-robin | SAME | balance roundrobin
            roundrobin | round-robin | UNWEIGHTED | balance roundrobin
            static-rr | weighted-round-robin | SAME | balance static-rr
            leastconn | haproxy-leastconn | SAME | balance leastconn
            leastconn | least-outstanding | NEAR | balance leastconn
            leastconn | least | NEAR | balance leastconn
            random | haproxy-random | SAME | balance random
            random | two-choices | NEAR | balance random
            random | power-of-d | NEAR | balance random
            random(1) | weighted-random | SAME | balance random(1)
            random(1) | random | UNWEIGHTED | balance random(1)
            hdr | ring-hash | SAME | balance hdr(KEY) + hash-type consistent
            hdr | bounded-ring-hash | SAME | balance hdr(KEY) + hash-type consistent
            source | ring-hash | SAME | balance source
            uri | ring-hash | SAME | balance uri
            url_param | ring-hash | SAME | balance url_param KEY
            hash | ring-hash | SAME | balance hash KEY
            rdp-cookie | ring-hash | SAME | balance rdp-cookie
            """;

    private static final String IMPLIED = """
            balancer.connections | balancer.connections.mode | http-proxy
            balancer.connections | balancer.connections.protocol | http1
            balancer.health | balancer.health.panic.threshold | 0%
            balancer.health.active | balancer.health.active.errorsCount | true
            balancer.health.outliers | balancer.health.outliers.maxEjectionShare | 100%
            """;

    static final ProxyTable TABLE = new ProxyTable("NAME %s", DIRECTIVES, METHODS, IMPLIED);

    private HaproxyTable() {}
}
