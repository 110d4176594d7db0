package dev.drydock.manifest.kube;

import dev.drydock.scenario.text.YamlValue;
import java.util.List;
import java.util.Optional;

/** Checks of the API server for a Service (kubernetes, pkg/apis/core/validation). */
final class ServiceRules {
    private ServiceRules() {}

    static void check(Refusals refusals, String type, YamlValue value) {
        if (type.equals("Service")) {
            if (Refusals.under(value, "spec").isEmpty()) {
                refusals.atKey(value, "spec", "a Service must have a spec with ports");
            }
            return;
        }
        List<YamlValue> ports = Refusals.elements(value, "ports");
        String kind = Refusals.text(value, "type");
        if (kind.equals("ExternalName") && Refusals.text(value, "externalName").isEmpty()) {
            refusals.atKey(value, "externalName", "the type ExternalName needs an externalName, such as example.com");
        }
        if (ports.isEmpty()
                && !kind.equals("ExternalName")
                && !Refusals.text(value, "clusterIP").equals("None")) {
            refusals.atKey(
                    value, "ports", "a Service must have at least one port, such as { port: 80 }, or clusterIP: None");
        }
        if (kind.matches("NodePort|LoadBalancer")
                && Refusals.text(value, "clusterIP").equals("None")) {
            refusals.atKey(
                    value, "clusterIP", "a " + kind + " cannot be headless: remove clusterIP: None, or the type");
        }
        if (ports.size() > 1) {
            ports.stream()
                    .filter(each -> Refusals.text(each, "name").isEmpty())
                    .forEach(each -> refusals.atKey(each, "name", "each of several ports must have a name"));
        }
        refusals.twice(ports, each -> each.under("name").flatMap(YamlValue::text), "the port name");
        refusals.twice(ports, ServiceRules::port, "the port");
        if (kind.isEmpty() || kind.equals("ClusterIP")) {
            ports.stream()
                    .filter(each -> Refusals.whole(each, 0, "nodePort") != 0)
                    .forEach(each ->
                            refusals.atKey(each, "nodePort", "only allowed for the types NodePort and LoadBalancer"));
            Refusals.under(value, "externalTrafficPolicy")
                    .filter(each -> !each.text().orElse("").isEmpty()
                            && Refusals.elements(value, "externalIPs").isEmpty())
                    .ifPresent(each -> refusals.at(
                            each, "only allowed for the types NodePort and LoadBalancer, or with externalIPs"));
        }
    }

    private static Optional<String> port(YamlValue port) {
        String protocol = Refusals.text(port, "protocol");
        return Optional.of((protocol.isEmpty() ? "TCP" : protocol) + " " + Refusals.text(port, "port"));
    }
}
