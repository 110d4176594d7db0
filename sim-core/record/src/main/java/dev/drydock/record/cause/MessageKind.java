package dev.drydock.record.cause;

import java.util.List;

/** The causes of a queue's messages. */
@SuppressWarnings("ImmutableEnumChecker") // The list in a row cannot be modified.
public enum MessageKind implements CauseKind {
    // Root causes, and the other things on which messages spend time.
    TAKEN_BACK("taken-back", "returned messages", "the broker took messages back before they were acknowledged", ""),
    LOAD("busy-consumers", "busy consumers", "the consumers were busy", ""),
    BACKLOG("initial-backlog", "the initial backlog", "the consumers began with a backlog", ""),
    NO_CONSUMERS("no-consumers", "absent consumers", "no consumer was running", ""),
    PREFETCH("prefetch", "the prefetch", "one consumer held messages that others could have handled", ""),
    SINGLE_ACTIVE(
            "single-active-consumer",
            "the single consumer",
            "only one consumer gets messages",
            "single-active-consumer"),
    ASSIGNOR("uneven-assignment", "the assignor", "some consumers have more partitions than others", ""),
    PARTITIONS("too-few-partitions", "too few partitions", "there are too few partitions", ""),
    HOT_PARTITION("hot-partition", "hot partitions", "popular keys send more messages to some partitions", "keys"),
    SLOWER("slower-consumer", "slower consumers", "some partitions have a slower consumer than others", ""),
    BURSTS("producer-batches", "producer batches", "the producer fills one partition at a time", "ignoreKeys"),
    OUTAGE("broker-down", "broker outages", "the broker was down", "outages"),
    REBALANCE("rebalance", "rebalances", "consumers joined or left", "", CauseTrait.PAUSE),
    LONG_POLL("poll-too-long", "overlong polls", "a poll took too long", ""),
    BACK_OFF("back-off-too-long", "overlong back-offs", "a back-off took too long", ""),
    ACK_TIMEOUT("consumer-timeout", "consumer_timeout", "a message was not acknowledged in time", ""),
    POISON("poison", "poison messages", "a poison message kept failing", "poison"),
    POISON_CRASH("poison-crash", "crashes on poison", "a poison message crashed its consumer", "poison"),
    FAILURE("handler-failed", "failing handlers", "a handler failed", ""),
    CALL_FAILURE("call-failed", "failing calls", "a handler's call failed", ""),
    UNACKNOWLEDGED("not-acknowledged", "lost acknowledgements", "a consumer did not acknowledge its message", ""),
    HUNG("consumer-hung", "hung consumers", "a handler hung", ""),
    FROZEN("consumer-frozen", "frozen consumers", "a consumer froze or was cut off", "", CauseTrait.PAUSE),
    CRASH("consumer-crashed", "crashed consumers", "one or more consumers crashed", "", CauseTrait.PAUSE),
    MACHINE("machine-died", "dead machines", "a consumer's machine died", "", CauseTrait.PAUSE),
    MEMORY("out-of-memory", "the memory limit", "a consumer ran out of memory", "memoryLimit"),
    STOPPED("consumer-stopped", "stopped consumers", "a consumer was stopped", "", CauseTrait.PAUSE),
    KILLED("killed-after-grace", "killed consumers", "consumers were killed mid-job at shutdown", "", CauseTrait.PAUSE),
    SLOW("slow-consumer", "slowed consumers", "a consumer ran below its usual speed", ""),
    LATENCY("broker-latency", "the broker's latency", "consumers waited for the broker", ""),
    WORK("work", "the handler", "the handler worked", "", CauseTrait.WORK),
    CALLS("calls", "the handler's calls", "the handler waited for its calls", ""),
    THROTTLED("throttled", "CPU throttling", "consumers were throttled", "", CauseTrait.LACK_OF_CPU),
    CORES_SHARED("cores-shared", "shared cores", "consumers waited for a core", "", CauseTrait.LACK_OF_CPU),
    FETCH("parked-fetch", "parked fetches", "each retry waited for a fetch that the broker held", ""),
    DELAY("delay", "the delay", "waiting out a delay", ""),

    // What a root cause did to the messages.
    EXPIRED("expired-{root}", "expiries due to {root}", "they expired while {why}", ""),
    OVERFLOW("overflow-{root}", "overflows due to {root}", "the queue overflowed while {why}", ""),
    GIVEN_UP("given-up-{root}", "messages dropped due to {root}", "{why}", ""),
    REFUSED("refused-{root}", "refusals due to {root}", "{why}", ""),
    UNSENT("unsent-{root}", "unsent messages due to {root}", "{why}", ""),
    VANISHED("vanished-{root}", "losses due to {root}", "{why}", ""),
    CYCLE(
            "dead-letter-cycle",
            "cycles of dead letters",
            "the broker drops dead letters that return to `{queue}` without a rejection",
            "dead-letter-exchange"),
    ENDLESS(
            "endless-retries-{root}",
            "endless retries due to {root}",
            "{why}, and retries go on forever",
            "retry.maxAttempts: not set"),
    ELSEWHERE("{cause}-in-{queue:exact}", "{cause} in {queue}", "in `{queue}`, {cause}", ""),
    LEFT("{root}", "{message}s held up by {root}", "{why}", ""),
    REPEATED("{root}", "{things} due to {root}", "{why}", ""),
    JOINS("rebalance", "rebalances due to joins and leaves", "{why}", ""),
    WAITING("{root}", "{root}", "waiting because {why}", ""),
    SPENT("{root}", "{root}", "{where}", ""),

    // Details of any broker.
    IN_HANDLER("in the handler", "work"),
    IN_CALLS("in calls to {callees:service}", ""),

    STILL_DELAYED("they were still waiting out a delay at the end", ""),
    HELD("the consumers were held by calls to {callee}", ""),
    STUCK("handlers were stuck in calls to {callees:service}", "calls"),
    SATURATED("the consumers were {share} busy, at {time} a {message}", ""),
    BEHIND("consumers were busy {share} of the time", ""),
    PRELOADED("the consumers began with a backlog of {count}, at {time} each", ""),
    MOSTLY_CALLS(", mostly in calls to {callees:service}", "calls"),
    UNCONSUMED("the queue has no consumers", "consumers"),
    SPEEDS("; consumer speeds differed {factor}-fold", ""),
    CALLS_FAILED("calls to {callees:service} failed", "calls"),
    FAILED_IN("calls failed in {callee}", ""),
    CALLEE_DOWN("{callee} was down", ""),
    NO_HANDOVER("consumers were stopped before others took over", "{key}"),
    ALL_STOPPED("all consumers were stopped before a new one had subscribed", "{key}"),
    READY_TOO_SOON("new consumers counted as ready before they had subscribed", "{key}"),
    DEAD_LETTERS(", and they became dead letters", ""),
    NOT_PUBLISHED(", and publishing failed", "outages"),
    NO_COPY(", and the broker had no copy", ""),
    EXHAUSTED(", and they were dropped after {attempts:attempt}", "{key}"),
    PARKED("; parked in `{queue}`", ""),

    // Details of Kafka.
    ONE_EACH("; adding consumers requires more partitions", ""),
    REFUSED_SETTING("the broker lets no consumer join: its {bound} is {limit}", "{key}: {time}"),
    LONG_BACK_OFF(
            "processing plus back-off exceeded the {interval} `maxPollInterval`, which reset the retries",
            "backOff: {time}"),
    LONG_BATCH("a batch of {messages} took longer than the {interval} `maxPollInterval`", "maxPollRecords"),
    LONG_HANDLER("polls took too long, so consumers kept rejoining", "maxPollInterval: {interval}"),
    POLLS_HELD("polls exceeded `maxPollInterval`, waiting for {callee}", ""),
    UNEVEN("one consumer was assigned {most} of {all} partitions", "assignor: {name}"),
    NO_PARTITION("{idle} of {all} consumers had no partition", ""),
    BLOCKS("a poison message blocked its partition forever", "maxAttempts: not set"),
    RETRIES_BLOCK(", and retries blocked the partition", ""),
    CRASHES_EACH("a poison message crashes each consumer that gets its partition", "poison"),
    KEEPS_PARTITIONS(", and its consumer kept its partitions", "maxPollInterval: {interval}"),
    STATIC_MISSED("stopped static members were not back under the same name in time", "groupInstanceId"),
    STATIC_BACK("stopped static members kept their partitions until they were back", "groupInstanceId"),
    NOT_LEAVING("consumers stopped without leaving the group", "leaveGroupOnClose: false"),
    REJOINING("consumers left and rejoined the group on restart", "groupInstanceId: false"),
    WITH_HEARTBEATS(", and partitions move only with heartbeats", "heartbeatInterval: {time}"),
    TWO_ROUNDS(", and a partition needs two rebalances to move", "groupProtocol: classic"),
    STOPS_ALL(", and each rebalance stops all partitions", "assignor: {name}"),
    LONGEST_JOB(", and the rebalance waited for the longest job", "{key}: {value}"),
    SESSION(", and the group waited for the session timeout", "sessionTimeout: {time}"),
    STATIC_SESSION(", and its partitions waited for its return or expiry", "sessionTimeout: {time}"),
    UNCOMMITTED(" before offsets were committed", "{key}: {value}"),
    PRODUCER_DIED(", and their producer stopped", "outages"),
    PRODUCER_GAVE_UP(", and the producer gave up", "deliveryTimeout: {time}"),

    // Details of RabbitMQ.
    HEARTBEATS(", unnoticed until heartbeats were missed", "heartbeat: {time}"),
    AWAITS_ACK(", and the broker kept waiting", "consumer_timeout: {time}"),
    NO_ACK_TIMEOUT(", and in RabbitMQ 4.3 only quorum queues have a `consumer_timeout`", "type: classic"),
    DELAYED_RETRY(", and each retry is delayed", "delayed-retry-min: {time}"),
    AT_HEAD(", which ends only at the head of the queue", "expiration"),
    PREFETCHED_TOO_LONG("messages waited at their consumer beyond the `consumer_timeout` of {time}", ""),
    RUNS_AGAIN("jobs lasting up to {longest} kept timing out{how often}", "consumer_timeout: {time}"),
    UP_TO_LIMIT(" until they hit the `delivery-limit`", ""),
    FOR_EVER(" on every attempt", ""),
    NACK_UNCOUNTED(", and RabbitMQ 4.3 does not count nacks towards `delivery-limit`", "nack: true"),
    RETURNS(", and a {type} queue requeued it forever", "delivery-limit: not set"),
    WHILE_UNACKNOWLEDGED(" while messages were unacknowledged", ""),
    PREFETCHED_TOO(", and all prefetched messages reached the `delivery-limit`", ""),
    REJECTED(", and they were rejected", "requeue: false"),
    TOO_OFTEN(", and they reached the limit of {limit:return}", "delivery-limit"),
    DEFAULT_LIMIT(", and they reached the default `delivery-limit` of {limit}", "delivery-limit"),
    NOT_DURABLE(", and the queue was lost with it", "durable: false");

    private final Row row;

    MessageKind(String reason, String key, CauseTrait... traits) {
        this("", "", reason, key, traits);
    }

    MessageKind(String name, String title, String reason, String key, CauseTrait... traits) {
        row = new Row("message", name, title, reason, key, List.of(traits));
    }

    @Override
    public Row row() {
        return row;
    }
}
