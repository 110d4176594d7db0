package dev.drydock.record;

import java.util.List;
import java.util.SortedMap;

/**
 * A change of a service, as its proxy's file has it.
 *
 * @param proxy its name, such as {@code HAProxy}
 * @param lacking the changed keys, or the policy, for which no line is known
 */
public record ProxyLines(String service, String proxy, List<String> lines, List<String> lacking) {
    public ProxyLines {
        lines = List.copyOf(lines);
        lacking = List.copyOf(lacking);
    }

    /** Returns true if a proxy's file decides this key of a service. */
    public static boolean isOfProxy(String key) {
        return key.matches(
                "(caller|servers.overprovisioning|balancer.(policy|health|connections|maxconn|queueTimeout|hashPreserveAffinity)).*");
    }

    /** Returns true if an argument of {@code --set} changes such a key of this service. */
    public static boolean isOfProxy(String service, String setting) {
        String path = "services." + service + ".";
        return setting.startsWith(path) && isOfProxy(setting.substring(path.length()));
    }

    /** What sets the variant with these settings apart from those that it is compared with. */
    public record OfVariant(SortedMap<String, String> settings, List<ProxyLines> services) {}
}
