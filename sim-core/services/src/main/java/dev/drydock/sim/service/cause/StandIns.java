package dev.drydock.sim.service.cause;

import dev.drydock.record.cause.Term;
import dev.drydock.sim.service.spec.ServiceSpec;

/** Names a proxy's own setting where keys of {@code health} only stand in for it. */
final class StandIns {
    private StandIns() {}

    /** Returns true if active checks stand in for nginx's count of failed requests. */
    static boolean checks(ServiceSpec spec) {
        return spec.proxy().orElse("").equals("nginx");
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
