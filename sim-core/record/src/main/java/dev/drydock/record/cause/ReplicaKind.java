package dev.drydock.record.cause;

import java.util.List;

/** The causes of requests to servers that run in containers. */
@SuppressWarnings("ImmutableEnumChecker") // The list in a row cannot be modified.
public enum ReplicaKind implements CauseKind {
    // What became of the requests.
    ARRIVING("{state}", "requests to {state} {pod}s", "they went to `{workload}` {pod}s that {state}", ""),
    ACCEPTED(
            "in-progress-{state}",
            "requests lost in {state} {pod}s",
            "they were at `{workload}` {pod}s that {state}",
            ""),
    AFTER_GRACE(
            "killed-after-grace",
            "requests lost in killed {pod}s",
            "`{workload}` {pod}s were killed before finishing them",
            "grace: {time}"),
    ABSENT("none-ready-{state}", "errors while all {pod}s were {state}", "all `{workload}` {pod}s {state}", ""),
    UNSCHEDULED(
            "none-ready-unscheduled",
            "errors while all {pod}s were pending",
            "no `{workload}` {pod} could be scheduled",
            "machines"),
    NOT_LISTED_YET(
            "not-listed-yet",
            "requests before {pod}s of {workload} were listed",
            "{registry} did not list working `{workload}` {pod}s {until}",
            ""),
    REPLACED(
            "replaced-before-listed",
            "requests before new {pod}s of {workload} were listed",
            "old `{workload}` {pod}s left before {registry} listed the new ones",
            ""),

    // The state of the replicas. Its title is an adjective.
    NOT_LISTENING("not-listening", "starting", "were not listening yet", ""),
    NOT_STARTED("not-started", "unstarted", "had not started yet", "replicas"),
    NEVER_STARTING("{state}", "starting", "need {ready} to start, but {check} allows {allowed}", "{key}"),
    STOPPED("stopped", "stopped", "had stopped", ""),
    KILLED("killed", "killed", "were killed", "caller.retries"),
    RESTARTED(
            "restarted-by-probe",
            "restarted",
            "were restarted when their probes got stuck behind requests",
            "{check}.queued"),
    RESTARTED_THROTTLED(
            "throttled-restarted-by-probe",
            "throttled",
            "were restarted for late checks while throttled",
            "cpuLimit: {limit}",
            CauseTrait.NEEDS_REPLICAS),
    RESTARTED_STARVED(
            "cores-shared-restarted-by-probe",
            "starved",
            "were restarted for late checks while waiting for a core",
            "machines.cpu"),
    PROBES_QUEUED(
            "probes-queued",
            "overloaded",
            "were overloaded, and their health checks queued behind requests",
            "{check}.queued"),
    PROBES_PAUSED("probes-paused", "paused", "failed their checks during pauses", "{check}"),
    PROBES_THROTTLED(
            "probes-throttled",
            "throttled",
            "failed their checks while throttled",
            "cpuLimit: {limit}",
            CauseTrait.NEEDS_REPLICAS),
    PROBES_STARVED("probes-cores-shared", "starved", "failed their checks while waiting for a core", "machines.cpu"),
    NEED_UNMET("need-unmet", "waiting", "failed their checks without {needs:workload}", "ready.needs"),
    OUT_OF_MEMORY("out-of-memory", "OOM-killed", "ran out of memory", "memoryLimit"),
    EXITED("exited", "crashed", "had exited", "exits"),
    HANGS("hangs", "hanging", "had stopped answering", ""),
    MACHINE_DOWN("machine-down", "dead", "were on a dead machine", ""),
    CUT_OFF("cut-off", "unreachable", "were on a cut-off machine", ""),

    // Details.
    UNFINISHED(" without finishing them", "stop"),
    TOO_SOON(" before others had started", "{key}"),
    STILL_ROUTED("; routing updates take {proxySync}", "preStop: {time}"),
    NO_OTHER(", while no other was ready", "replicas"),
    CUT_SHORT(", with {delay} cut short", "grace: {time}"),
    TOO_LARGE(": each requests {request}{limit}, but machines have {largest}", "{resource}"),
    CORES("{cores:core}", ""),
    AS_LIMIT(", its {resource}Limit", "");

    private final Row row;

    ReplicaKind(String reason, String key, CauseTrait... traits) {
        this("", "", reason, key, traits);
    }

    ReplicaKind(String name, String title, String reason, String key, CauseTrait... traits) {
        row = new Row("replica", name, title, reason, key, List.of(traits));
    }

    @Override
    public Row row() {
        return row;
    }
}
