package dev.drydock.record.cause;

import java.util.List;

/** The causes of a service's requests. */
@SuppressWarnings("ImmutableEnumChecker") // The list in a row cannot be modified.
public enum RequestKind implements CauseKind {
    // Failures.
    CRASHED("crashed-server", "requests to crashed servers", "they went to {servers:crashed server}", ""),
    SINKHOLE("failing-server", "requests to failing servers", "they went to {servers:failing server}", ""),
    ERRORS("erring-server", "requests to partly failing servers", "they went to {servers:partly failing server}", ""),
    BLACK_HOLE("silent-server", "requests to silent servers", "they went to {servers:unresponsive server}", ""),
    LEAK("leaking-server", "requests to leaking servers", "they went to {servers:server}, which dropped responses", ""),
    DROPPED(
            "dropped",
            "requests lost in a crash",
            "they were in flight when {servers:server} crashed",
            "caller.retries"),
    ALL_DOWN("all-down", "requests with all servers down", "no working server was left", "servers.count"),
    UNLISTED(
            "unlisted",
            "requests with no server listed",
            "{registry} listed none of the working servers",
            "balancer.discovery"),
    LIST_DROPPED(
            "list-dropped",
            "requests with no list of servers",
            "balancers dropped server lists that the registry had not refreshed",
            "dropAfter: {time}"),
    ALL_UNHEALTHY("all-unhealthy", "requests with no healthy server", "{why none was healthy}", ""),
    NO_CHOICE("no-choice", "requests that the policy refused", "the policy chose no server", "balancer.policy"),
    OLD_ADDRESSES(
            "old-addresses",
            "requests to old addresses",
            "clients had only stale server addresses",
            "connections.resolveInterval: {time}"),
    OLD_CONNECTION(
            "old-connection",
            "requests on dead connections",
            "connections stayed open to servers that were out of service",
            "connections.keepalive"),
    NOT_CONNECTED(
            "not-connected",
            "requests without a connection",
            "clients had failed to connect, or were backing off",
            "caller.retries"),
    BACKING_OFF(
            "backing-off",
            "requests during a long back-off",
            "clients were still backing off after a server recovered",
            "connections.maxBackoff: {time}"),
    CLOSED_IDLE(
            "closed-idle",
            "requests on closing connections",
            "servers closed idle connections after {time}, before clients did",
            "connections.idleTimeout"),
    NOT_PUBLISHED(
            "not-published",
            "requests with refused messages",
            "the broker of {queues:queue} refused or lost their messages",
            ""),
    CLONED("cloned", "copies sent at once", "each is sent more than once", "caller.hedge"),
    LIMIT("limit", "requests over the caller's limit", "too many were in progress", "caller.limit"),
    LIMIT_HELD("limit", "requests over the caller's limit", "`caller.limit` was used up by {calls}", ""),
    BREAKER("breaker", "requests stopped by the breaker", "the breaker was open", "caller.breaker"),
    THROTTLE("throttle", "throttled requests", "the throttle held them back", "caller.throttle"),
    ENDED_BY_CALLER("ended-by-caller", "requests that the caller ended", "their caller ended them", "caller"),
    SENDER_DOWN(
            "sender-down",
            "requests of servers that went down",
            "the server that made them went down before it could send them",
            ""),
    IN_CALL("{callee}-{cause}", "{cause} ({callee})", "in calls to `{callee}`, {cause}", ""),
    LOST_IN_GROUP(
            "group-{cause}", "failed calls to the group ({cause:alt})", "calls to the group failed when {cause}", ""),
    KEPT_FROM_GROUP("group-{cause}", "{cause} (group)", "in calls to the group, {cause}", ""),
    STORM(
            "storm-{cause}",
            "requests in a retry storm at {service}",
            "a retry storm kept `{service}` overloaded long after {trouble}{retries}",
            "",
            CauseTrait.STORM),
    STORM_IN_GROUP(
            "storm-{cause}",
            "requests in a retry storm in the group",
            "a retry storm kept the group overloaded long after {trouble}{retries}",
            "",
            CauseTrait.STORM),
    AT_CALLEE("{callee}-{cause}", "{cause}", "{cause}", ""),

    // Limits that turn a part of the time into a loss or a repetition.
    TIMEOUT("timeout-{part}", "timeouts {part:alt}", "they timed out {part}", ""),
    DEADLINE("deadline-{part}", "deadlines {part:alt}", "their deadline passed {part}", ""),
    CONNECT("connect-{part}", "failures to connect {part:alt}", "connecting timed out {part}", ""),
    KEEPALIVE("keepalive-{part}", "broken connections {part:alt}", "{keepalive or TCP} gave up {part}", ""),
    NO_ROOM("no-room-{part}", "rejections {part:alt}", "there was no room {part}", ""),
    ADMISSION("admission-{part}", "requests shed {part:alt}", "they were shed {part}", ""),
    QUEUE_TIMEOUT("queue-timeout-{part}", "timeouts {part:alt}", "they hit `queueTimeout` {part}", ""),
    NO_WAITING("queue-timeout-{part}", "rejections {part:alt}", "`queueTimeout` allows no wait {part}", ""),
    NO_QUEUE("queue-timeout-{part}", "rejections {part:alt}", "`max_conns` allows no wait {part}", ""),
    HEDGE("hedge-{part}", "hedges {part:alt}", "they were hedged while {part}", ""),
    STUCK("stuck-{part}", "requests stuck {part:alt}", "they were still {part}", ""),

    // Parts of the time. The second title follows a noun.
    WORK(
            "{service}-work",
            "work at {service}|during work at {service}",
            "executing in `{service}`",
            "work",
            CauseTrait.WORK),
    SLOWEST_LEG(
            "{service}-slowest-leg",
            "slowest leg of {service}|on the slowest leg of {service}",
            "waiting for the slowest of {answers:response} from `{service}`",
            "fanOut"),
    QUEUE("{service}-queue", "queue of {service}|in the queue of {service}", "in the queue for `{service}`", ""),
    SHARING(
            "{service}-queue",
            "shared cores of {service}|sharing the cores of {service}",
            "sharing the cores of `{service}`",
            ""),
    NETWORK(
            "{service}-network",
            "network to {service}|on the network to {service}",
            "on the network to `{service}`",
            "balancer.latency"),
    ZONES(
            "{service}-zones",
            "between zones of {service}|between the zones of {service}",
            "between the zones of `{service}`",
            "balancer.betweenZones"),
    CONNECTION(
            "{service}-connection",
            "connection to {service}|waiting for a connection to {service}",
            "waiting for a connection to `{service}`",
            "connections.size",
            CauseTrait.IN_BALANCER),
    MAXCONN(
            "{service}-maxconn",
            "balancer's queue for {service}|in the balancer's queue for {service}",
            "in the balancer's queue for `{service}`",
            "balancer.maxconn: {most}",
            CauseTrait.IN_BALANCER),
    BROKER(
            "{service}-broker",
            "broker of {queues:queue}|waiting for the broker of {queues:queue}",
            "waiting for the broker of {queues:queue}",
            ""),
    CALLER(
            "{service}-caller",
            "caller of {service}|at the caller of {service}",
            "at the caller of `{service}`",
            "caller.limit"),
    BACKOFF(
            "{service}-backoff",
            "back-off from {service}|waiting to retry {service}",
            "waiting to retry `{service}`",
            "retries.backoff"),
    SENDER_HELD(
            "{service}-sender-held",
            "frozen or cut-off callers of {service}",
            "in frozen or cut-off callers of `{service}`",
            ""),
    GROUP_SENDER_HELD(
            "{service}-group-sender-held",
            "frozen or cut-off servers of {service}",
            "in frozen or cut-off servers of `{service}`, before calls to the group",
            ""),
    CALLS_CUT_OFF(
            "{service}-calls-cut-off",
            "cut-off machines of {service}",
            "waiting for calls on cut-off machines of `{service}`",
            "machines.faults"),
    IN_GROUP(
            "{service}-group-{cause}",
            "group: {cause:alt}|in the group ({cause:alt})",
            "in the group, {cause:alt}",
            "",
            CauseTrait.CALLEE_FAULT),
    GROUP_BACKOFF(
            "{service}-group-backoff",
            "back-off from the group|waiting to retry the group",
            "waiting to retry the group",
            "retries.backoff"),
    HEDGE_DELAY(
            "{service}-hedge-delay",
            "before hedges to {service}|waiting to hedge at {service}",
            "waiting to hedge at `{service}`",
            "caller.hedge.after"),
    FAILED_ATTEMPTS(
            "{service}-failed-attempts",
            "failed attempts at {service}|in failed attempts at {service}",
            "in failed attempts at `{service}`",
            ""),
    THROTTLED(
            "{service}-throttled",
            "CPU throttling of {service}|at throttled replicas of {service}",
            "under CPU throttling; {why}",
            "",
            CauseTrait.LACK_OF_CPU),
    CORES_SHARED(
            "{service}-cores-shared",
            "wait for a core at {service}|for lack of cores at {service}",
            "waiting for CPU; {why}",
            "",
            CauseTrait.LACK_OF_CPU),
    FROZEN(
            "{service}-frozen",
            "frozen servers of {service}|at frozen servers of {service}",
            "at {servers:frozen server} of `{service}`",
            ""),
    PAUSING(
            "{service}-pausing",
            "pausing servers of {service}|at pausing servers of {service}",
            "waiting for {servers:paused server} in `{service}`",
            "servers.pauses"),
    SLOWED(
            "{service}-slowed",
            "slowed servers of {service}|at slowed servers of {service}",
            "at {servers:server} of `{service}`, which a fault had slowed",
            "balancer.policy"),
    WARMING(
            "{service}-warming",
            "warming servers of {service}|at warming servers of {service}",
            "in `{service}`, on {servers:newly started server}",
            "servers.warmup"),
    UNSTEADY(
            "{service}-unsteady",
            "unsteady servers of {service}|at unsteady servers of {service}",
            "in `{service}`, on {servers:server} whose speed fluctuated",
            "balancer.policy"),
    SLOWER(
            "{service}-slower",
            "slower servers of {service}|at slower servers of {service}",
            "in `{service}`, on {servers:slower server}",
            "balancer.policy"),

    // What only live runs record, where they cannot see more.
    REST(
            "{service}-rest",
            "work, {more}network and retries|in work, {more}network and retries",
            "on work, {more}the network and retries, which a live run cannot tell apart",
            ""),
    IN_CALLEE("{callee}-call", "calls to {callee}|in calls to {callee}", "in calls to `{callee}`", ""),
    IN_CONTAINERS("", "throttling, shared cores, ", "throttling, shared cores, ", ""),
    NO_ANSWER("no-answer", "missing answers", "no response arrived within {time}", "caller.timeout"),
    NO_SERVER("no-server", "requests with no server", "the balancer had no server to choose", "health"),
    BALANCER_BROKE(
            "balancer-{broken}",
            "requests {broken} by the balancer",
            "the connection to the balancer was {broken}",
            ""),
    SERVER_BROKE(
            "connection-{broken}",
            "requests {broken} by a server",
            "the connection to a server without a fault was {broken}",
            ""),
    SHED_BY_CALLER(
            "shed-by-caller", "requests that the caller shed", "a limit, breaker or throttle held them back", "caller"),
    SHED("shed", "requests shed", "a server rejected them", "servers.queue"),
    TOO_SLOW("timeout", "timeouts at working servers", "a server without a fault took too long", "caller.timeout"),
    HTTP_STATUS("status-{code}", "HTTP {code} answers", "they ended with HTTP {code}", ""),
    ENDED("status-{outcome}", "{outcome} answers", "they ended with {outcome}", ""),
    WHILE_FAULTY("{cause}-{faulty}", "{cause} with {faulty} servers", "{cause} while there were {faulty} servers", ""),

    // Why requests wait.
    BUSY(", whose servers were {utilisation} busy", "{count key}"),
    HANDSHAKES(", where handshakes were more work than the requests", "connections.connectCost"),
    TOO_SMALL(", which cannot keep up with the traffic", "{count key}"),
    UNEXPLAINED(", whose servers were {utilisation} busy on average", ""),
    BUSIEST(", whose busiest server was {share} busy", "{key}"),
    KEPT_OUT(", while {server:server}, up since {time}, was still kept out by `{key}`", "{key}"),
    MOSTLY_IDLE(", although it was only {share} busy", "{limit}"),
    UNEVEN("; one server was {most} busy, versus an average of {mean}", "{key}"),
    BESIDE_IDLE(", often while servers sat idle", "{key}"),
    UNUSED(", while {unused} of its {all} servers got no request", "balancer.policy"),
    SUBSETS(", where subsets reach only {reached} of {all} servers", "size"),
    UNCONNECTED(", while {servers:working server} had no clients", "connections.maxAge"),
    NOT_LOOKED_UP("; clients had not discovered {servers:server}", "{key}"),
    ABANDONED(", while {servers:server} stayed IDLE after a lost connection", "balancer.policy"),
    RESET(" after `kubectl apply` reset the replicas from {from} to {to}", "spec.replicas"),
    RETRIED(", which was clogged with retries", "caller.retries"),
    HEDGED(", behind redundant hedged requests", "caller.hedge"),
    UNTOLD(", behind requests that callers had abandoned", "caller.tell: false"),
    HOLDING(", whose threads were waiting for {callees:service}", "holdsCore", CauseTrait.NEEDS_REPLICAS),
    HOLDING_ANY(", whose threads were waiting for their calls", "holdsCore", CauseTrait.NEEDS_REPLICAS),
    HELD_BY(", whose threads were waiting for {callee}", ""),
    HELD_IN_GROUP(", whose threads were in the group, {cause:alt}", "holdsCore", CauseTrait.NEEDS_REPLICAS),
    THE_GROUP("the group when {cause}", "", CauseTrait.CALLEE_FAULT),
    BEHIND(", which was held up by {calls}", ""),
    CALLS_TO("calls to {callee}", ""),
    OVERLOAD("requests to `{service}`, which is overloaded", "{count key}"),
    CALLEE_LACKS_CPU(", which waited for `{callee}`: {why}", "{key} of {callee}"),
    SLOW_MACHINES(", on slow machines", "machines.speed"),

    // Why a server that did not work was still used.
    UNWATCHED("", "balancer.health: not set"),
    NONE_LEFT(", and no working server was left", "servers.faults"),
    ONLY_SERVER(", and there is no other server", "servers.count"),
    KEPT_BY_POLICY(", which the policy kept choosing", "balancer.policy"),
    UNTIL_PING(", until a ping timed out", "connections.keepalive.timeout"),
    NO_PINGS(", which TCP takes 16 min to detect", "connections.keepalive: not set"),
    NO_PING_FAILED(", while no ping had failed", "balancer.health"),
    NO_KEEPALIVE(", unnoticed without `connections.keepalive`", "balancer.health: not set"),
    PANIC(", as health was ignored in panic mode", "health.panic.threshold"),
    UNTIL_CHECKED(", until enough checks had failed", "health.active.interval: {time}"),
    NO_OUTLIERS(", which stayed in rotation", "health.outliers: not set"),
    UNTIL_MARKED(", until `max_fails` was reached", "max_fails"),
    NOT_COUNTED(", and `max_fails` does not count status 500", "*_next_upstream"),
    FEW_EJECTED(", and {most} of {all} servers may be ejected", "health.outliers.maxEjectionShare"),
    BETWEEN_EJECTIONS(", before or between ejections", "health.outliers"),
    NEVER_EJECTED(", without causing an ejection", "health.outliers"),
    LISTED(", which stayed listed {until}", ""),
    RENEWED(", which stayed listed; every {registry} election reset its `{key}`", ""),
    OVERDUE(", which stayed listed while {registry} was leaderless or unreachable", "balancer.health"),

    // Why no server was chosen.
    FAIL_TRAFFIC("too few servers were healthy, which fails all traffic", "health.panic.failTraffic"),
    ALL_EJECTED("every server had been ejected, although some could answer", "health.outliers.maxEjectionShare"),
    ALL_OVERLOADED("the servers were overloaded, and all failed their checks", "{count key}"),
    ALL_FAILED_CHECKS("every server had failed its checks, or had not passed them again", "health.active"),
    ALL_MARKED("nginx had marked every server as failed", "fail_timeout"),
    SUBSET_OUT(": its whole subset was out of use", ""),

    // Why the caller did not make up for it.
    NO_TIMEOUT(", with no `caller.timeout`", ""),
    SAME_SERVER("; retries hit the same server", ""),
    ADDED_LOAD("; retries of `{service}` added to that load", ""),
    NO_BUDGET("; `retries.budget` was used up", ""),
    TOO_MANY_RETRIES("; `retries.atOnce` allowed no more retries", ""),
    NO_TIME_TO_RETRY("; the deadline left no time to retry", ""),
    NOT_RETRIED("; `retries.on` does not cover that", "");

    private final Row row;

    RequestKind(String reason, String key, CauseTrait... traits) {
        this("", "", reason, key, traits);
    }

    RequestKind(String name, String title, String reason, String key, CauseTrait... traits) {
        row = new Row("request", name, title, reason, key, List.of(traits));
    }

    @Override
    public Row row() {
        return row;
    }
}
