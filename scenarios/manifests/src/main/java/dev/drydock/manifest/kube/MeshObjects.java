package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.KubeFacts.Meshed;
import dev.drydock.manifest.KubeFacts.ServiceAddress;
import dev.drydock.manifest.Omission;
import dev.drydock.manifest.mesh.Field;
import dev.drydock.manifest.mesh.Istio;
import dev.drydock.manifest.mesh.Upstream;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.YamlValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Attaches Istio's objects to the workloads behind their hosts, and reports what is left out. */
final class MeshObjects {
    private final Map<List<String>, Field> objects = new LinkedHashMap<>();
    private final Findings findings;

    MeshObjects(Findings findings) {
        this.findings = findings;
    }

    /** Adds an object; it replaces an earlier one with the same name. */
    void add(String file, String kind, String namespace, String name, YamlValue value) {
        objects.put(List.of(kind, namespace, name), Istio.object(file, kind, value));
    }

    /** Returns the settings by workload. A host without a Service in the files is the workload of that name. */
    Map<String, Meshed> attach(Workloads workloads, List<ServiceAddress> services) {
        Map<String, Meshed> meshed = new LinkedHashMap<>();
        Istio istio = new Istio(workloads.all().stream()
                .map(each -> each.kube().orElseThrow().namespace())
                .collect(Collectors.toSet()));
        Optional<Field> any = objects.values().stream().filter(istio::isUnused).findFirst();
        if (any.isEmpty()) {
            return meshed;
        }
        objects.values().forEach(object -> leniently(object, () -> istio.add(object)));
        Map<String, List<String>> hosts = new LinkedHashMap<>();
        services.forEach(service -> hosts.put(
                service.name() + "." + service.namespace(),
                workloads.chosen(service.namespace(), Selector.ofLabels(service.selector())).stream()
                        .filter(each -> service.selectsPods())
                        .map(each -> each.workload().name())
                        .toList()));
        Map<String, String> names = workloads.originalNames();
        workloads
                .all()
                .forEach(each -> hosts.putIfAbsent(
                        names.getOrDefault(each.name(), each.name()) + "."
                                + each.kube().orElseThrow().namespace(),
                        List.of(each.name())));
        hosts.forEach((host, behind) -> {
            if (!meshed.keySet().containsAll(behind)) {
                leniently(
                        any.get(),
                        () -> istio.upstream(host + Istio.DOMAIN)
                                .map(this::reported)
                                .ifPresent(settings -> behind.forEach(name -> meshed.putIfAbsent(name, settings))));
            }
        });
        objects.forEach((key, object) -> {
            if (istio.isUnused(object)) {
                String what = "the " + object.name() + " '" + key.getLast() + "'";
                report(
                        object,
                        object.name() + "/" + key.getLast(),
                        "applied to no workload in the files",
                        ignored(what));
            }
        });
        return meshed;
    }

    /** Keeps an invalid object from stopping commands that do not need it. */
    private void leniently(Field near, Runnable step) {
        try {
            step.run();
        } catch (InputException e) {
            String text = e.getMessage().replaceFirst(".*[/\\\\]", "");
            report(near, "", text, Omission.warning(text, Concern.REQUESTS));
        }
    }

    private Meshed reported(Upstream upstream) {
        for (Upstream.Gap gap : upstream.gaps()) {
            Field field = gap.field();
            String what = "Istio's " + field.name() + " (" + field.file().replaceFirst(".*[/\\\\]", "") + ":"
                    + field.place().line() + ")";
            boolean isLeftOut = gap.instead().isEmpty();
            String how = isLeftOut ? "not simulated" : "simulated as " + gap.instead();
            report(
                    field,
                    field.name(),
                    "'" + field.name() + "' is " + how,
                    isLeftOut ? ignored(what) : Omission.warning(what + " is " + how, Concern.REQUESTS));
        }
        return new Meshed(
                upstream.values(),
                upstream.values().keySet().stream()
                        .anyMatch(key -> key.startsWith(Upstream.CONNECTIONS)
                                && upstream.source(key).isPresent()));
    }

    private static Omission ignored(String what) {
        return new Omission(what, "change what happens to requests", Concern.REQUESTS);
    }

    private void report(Field at, String path, String text, Omission omission) {
        Finding.Kind kind = omission.effect().isEmpty() ? Finding.Kind.WARNING : Finding.Kind.IGNORED;
        findings.add(new Finding(
                kind, at.file(), at.place().line(), at.place().column(), path, text, Optional.of(omission)));
    }
}
