package dev.drydock.record.cause;

import java.util.List;

/** What several models share: ways to join causes, the state of a called service, and a lack of processor time. */
@SuppressWarnings("ImmutableEnumChecker") // The list in a row cannot be modified.
public enum CommonKind implements CauseKind {
    // Joints.
    DETAILED("{cause}{detail}", ""),
    KEYED("{cause}", "{key}"),
    SET("{cause}", "{key}: {value}"),
    OWNED("{cause}", "{key} of {service}"),
    AUTOSCALED("{cause}", "", CauseTrait.NEEDS_REPLICAS),
    AS_TIME("{cause}", "{cause:alt}", "{cause:alt}", ""),
    COLON(": {detail}", ""),

    UNSET("not set", ""),

    // A called service.
    OVERLOADED("`{service}`, which is overloaded", "{key} of {service}"),
    NEARLY_FULL("`{service}`, which is {share} busy", "{key} of {service}"),

    // Why containers lack processor time.
    QUOTA("`{workload}` gets {quota} of CPU every {period}", "cpuLimit: {limit}", CauseTrait.NEEDS_REPLICAS),
    IDLE_USE("`{workload}` has an `idleCpu` of {idle}", "cpuLimit: {limit}", CauseTrait.NEEDS_REPLICAS),
    SHARED("containers shared {cores:core} on {machines:machine}", "machines.cpu"),
    COMPETING("{threads} threads shared {cores:core} on {machines:machine}", "machines.cpu"),
    PACKED("`{workload}` ran on {used} of {all} machines", "machines.cpu"),
    NEIGHBOUR("`{neighbour}`{others} used {used} of {cores:core} on {machines:machine}", ""),
    AND_OTHERS(" and others", ""),
    OUTWEIGHED(", with a weight of {other} against {own}", "{workload}.cpuShares"),
    CROWDED_OUT(", crowding out `{workload}`", "cpu"),
    UNLIMITED("", "{neighbour}.cpuLimit"),
    RESERVED(", and reservations give no weight under {system}", "{neighbour}.cpuLimit");

    private final Row row;

    CommonKind(String reason, String key, CauseTrait... traits) {
        this("", "", reason, key, traits);
    }

    CommonKind(String name, String title, String reason, String key, CauseTrait... traits) {
        row = new Row("common", name, title, reason, key, List.of(traits));
    }

    @Override
    public Row row() {
        return row;
    }
}
