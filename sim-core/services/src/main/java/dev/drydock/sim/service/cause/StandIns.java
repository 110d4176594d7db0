package dev.drydock.sim.service.cause;

import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.service.spec.ServiceSpec;

/** Names a proxy's own setting where a scenario's keys only stand in for it. */
final class StandIns {
    private StandIns() {}

    /** Returns true for nginx, where active checks stand in for the count of failed requests. */
    static boolean checks(ServiceSpec spec) {
        return spec.proxy().orElse("").equals("nginx");
    }

    static RequestKind noWaiting(ServiceSpec spec) {
        return checks(spec) ? RequestKind.NO_QUEUE : RequestKind.NO_WAITING;
    }

    static Term maxconn(ServiceSpec spec, int most) {
        Term cause = RequestKind.MAXCONN.of(spec.name(), most);
        return checks(spec) ? cause.keyed("max_conns", most) : cause;
    }

    static Term named(ServiceSpec spec, Term cause) {
        String own = key(spec, cause.key());
        return own.equals(cause.key()) ? cause : cause.keyed(own);
    }

    static String key(ServiceSpec spec, String key) {
        return switch (spec.proxy().orElse("") + " " + key.replaceFirst(".*\\.", "")) {
            case "nginx healthyThreshold", "nginx baseEjectionTime" -> "fail_timeout";
            case "nginx outliers", "nginx consecutiveErrors", "nginx maxEjectionShare" -> "max_fails";
            case "haproxy interval" -> "inter";
            case "haproxy healthyThreshold", "haproxy baseEjectionTime" -> "rise";
            case "haproxy outliers", "haproxy consecutiveErrors", "haproxy maxEjectionShare" -> "error-limit";
            default -> key;
        };
    }
}
