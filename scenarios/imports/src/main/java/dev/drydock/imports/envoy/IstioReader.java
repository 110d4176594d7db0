package dev.drydock.imports.envoy;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.Ignored;
import dev.drydock.imports.draft.ImportReader;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.imports.draft.Settings;
import dev.drydock.manifest.mesh.Field;
import dev.drydock.manifest.mesh.Istio;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a service of each host of DestinationRules and VirtualServices, and lists all other objects. */
public final class IstioReader implements ImportReader {
    private static final String WORKLOADS = "Deployment|StatefulSet";

    @Override
    public String format() {
        return "Istio";
    }

    @Override
    public boolean recognises(InputFile file) {
        return file.start().contains("networking.istio.io/") && file.start().contains("apiVersion");
    }

    @Override
    public Draft read(List<InputFile> files, Load load) {
        Draft draft = new Draft();
        List<Field> objects = new ArrayList<>();
        List<YamlValue> values = new ArrayList<>();
        for (InputFile file : files) {
            for (YamlValue root : EnvoyFiles.documents(file, draft)) {
                for (YamlValue value :
                        root.under("items").map(YamlValue::elements).orElse(List.of(root))) {
                    values.add(value);
                    objects.add(Istio.object(file.path().toString(), text(value, "kind"), value));
                }
            }
        }
        Istio istio = new Istio(objects.stream()
                .map(each -> each.at("metadata.namespace").text())
                .collect(Collectors.toSet()));
        objects.stream()
                .filter(each -> Istio.reads(each.name(), each.at("apiVersion").text()))
                .forEach(istio::add);
        for (String host : istio.hosts()) {
            String[] parts = host.split("\\.", 3);
            String name = draft.find(parts[0]).isEmpty() ? parts[0] : parts[0] + "." + parts[1];
            istio.upstream(host)
                    .ifPresent(own -> EnvoyFiles.copy(
                            own, draft.service(name, files.getFirst().at(0))));
            draft.find(name)
                    .ifPresent(service -> Stream.generate(Settings::new)
                            .limit(replicas(values, parts[0], parts[1]))
                            .forEach(service.servers()::add));
        }
        if (draft.services().isEmpty()) {
            throw files.getFirst().at(0).error("a DestinationRule or an http route must name a Service of the cluster");
        }
        objects.stream()
                .filter(each -> istio.isUnused(each) && !each.name().matches("Gateway|ServiceAccount|ConfigMap|Secret"))
                .map(each -> each.name().matches(WORKLOADS)
                        ? new Ignored(each.name(), EnvoyFiles.place(each), "only its replicas")
                        : EnvoyFiles.ignored(each))
                .forEach(draft.ignored()::add);
        return draft;
    }

    /** Counts the pods that a Service selects, or else those of the workload with its name; 0 if the files do not say. */
    private static long replicas(List<YamlValue> objects, String name, String namespace) {
        List<YamlValue> near = objects.stream()
                .filter(each -> List.of("", namespace).contains(text(each, "metadata.namespace")))
                .toList();
        Predicate<YamlValue> named = each -> text(each, "metadata.name").equals(name);
        Predicate<YamlValue> selected = near.stream()
                .filter(named.and(each -> text(each, "kind").equals("Service")))
                .findFirst()
                .map(service -> labels(service, "spec.selector"))
                .<Predicate<YamlValue>>map(wanted -> each -> !wanted.isEmpty()
                        && labels(each, "spec.template.metadata.labels").containsAll(wanted))
                .orElse(named);
        return near.stream()
                .filter(selected.and(each -> text(each, "kind").matches(WORKLOADS)))
                .map(each -> text(each, "spec.replicas"))
                .filter(count -> count.matches("\\d{1,4}"))
                .mapToLong(Long::parseLong)
                .sum();
    }

    private static List<String> labels(YamlValue object, String path) {
        return object.below(path).stream()
                .flatMap(map -> map.entries().entrySet().stream())
                .map(label -> label.getKey() + "=" + label.getValue().text().orElse(""))
                .toList();
    }

    private static String text(YamlValue object, String path) {
        return object.below(path).flatMap(YamlValue::text).orElse("");
    }
}
