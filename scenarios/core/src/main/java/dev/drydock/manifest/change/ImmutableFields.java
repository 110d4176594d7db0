package dev.drydock.manifest.change;

import dev.drydock.manifest.KubeFacts;
import dev.drydock.manifest.KubeFacts.DataObject;
import dev.drydock.manifest.KubeFacts.ServiceAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds changes of the {@code clusterIP} of Services, and of immutable ConfigMaps and Secrets. */
public final class ImmutableFields {
    private static final String IMMUTABLE = "this is immutable: delete the object first";

    private ImmutableFields() {}

    /** Returns the changes that are refused, may be refused, or have no effect. */
    public static List<Consequence> changed(KubeFacts before, KubeFacts after) {
        Map<List<String>, ServiceAddress> old = new HashMap<>();
        before.services().forEach(each -> old.put(key(each), each));
        List<Consequence> all = new ArrayList<>();
        after.services()
                .forEach(each -> change(old.getOrDefault(key(each), each), each).ifPresent(all::add));
        Map<List<String>, DataObject> oldData = new HashMap<>();
        before.data().forEach(each -> oldData.put(List.of(each.namespace(), each.title()), each));
        for (DataObject is : after.data()) {
            DataObject was = oldData.getOrDefault(List.of(is.namespace(), is.title()), is);
            if (was.immutable() && !was.equals(is)) {
                all.add(new Consequence(
                        is.title(), DeployEffect.REFUSED, List.of(is.immutable() ? "data" : "immutable"), IMMUTABLE));
            }
        }
        return all;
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
        return of(is, DeployEffect.REFUSED, IMMUTABLE);
    }

    private static Optional<Consequence> of(ServiceAddress service, DeployEffect effect, String note) {
        return Optional.of(new Consequence("Service/" + service.name(), effect, List.of("spec.clusterIP"), note));
    }
}
