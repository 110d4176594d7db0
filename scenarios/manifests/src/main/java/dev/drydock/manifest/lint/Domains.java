package dev.drydock.manifest.lint;

import java.util.Locale;

/** Failure domains of machines. */
final class Domains {
    static final String ZONE = "topology.kubernetes.io/zone";

    private Domains() {}

    /** True if a label names the zone, datacenter, region or rack of a machine. */
    static boolean isPlace(String key) {
        return key.toLowerCase(Locale.ROOT).matches(".*(zone|region|rack|datacenter|\\bdc\\b|\\baz\\b).*");
    }
}
