package dev.drydock.manifest.change;

import dev.drydock.manifest.KubeFacts.ServiceAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds changes of the {@code clusterIP} of Services, which is immutable. */
public final class ServiceChanges {
    private ServiceChanges() {}

    /** Returns the changes that are refused, may be refused, or have no effect. */
    public static List<Consequence> between(List<ServiceAddress> before, List<ServiceAddress> after) {
        Map<List<String>, ServiceAddress> old = new HashMap<>();
        before.forEach(each -> old.put(key(each), each));
        return after.stream()
                .flatMap(each -> change(old.getOrDefault(key(each), each), each).stream())
                .toList();
    }

    private static List<String> key(ServiceAddress service) {
        return List.of(service.namespace(), service.name());
    }

    private static Optional<Consequence> change(ServiceAddress was, ServiceAddress is) {
        // A Service keeps its address if the file names none, and an ExternalName has none.
        boolean keeps = is.clusterIp().isEmpty();
        if (was.clusterIp().equals(is.clusterIp())
                || (keeps && !was.isHeadless())
                || List.of(was.type(), is.type()).contains("ExternalName")) {
            return Optional.empty();
        }
        if (keeps && !is.needsAddress()) {
            return of(is, DeployEffect.UPDATED, "it stays headless unless you delete it first");
        }
        if (was.clusterIp().isEmpty() && !is.isHeadless()) {
            return of(is, DeployEffect.UPDATED, "this is refused unless it already has that address");
        }
        return of(is, DeployEffect.REFUSED, "this is immutable: delete the object first");
    }

    private static Optional<Consequence> of(ServiceAddress service, DeployEffect effect, String note) {
        return Optional.of(new Consequence("Service/" + service.name(), effect, List.of("spec.clusterIP"), note));
    }
}
