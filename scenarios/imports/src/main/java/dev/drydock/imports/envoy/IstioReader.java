package dev.drydock.imports.envoy;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.ImportReader;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.manifest.mesh.Field;
import dev.drydock.manifest.mesh.Istio;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Makes a service of each host of DestinationRules and VirtualServices, and lists all other objects. */
public final class IstioReader implements ImportReader {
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
        for (InputFile file : files) {
            for (YamlValue root : EnvoyFiles.documents(file, draft)) {
                for (YamlValue value :
                        root.under("items").map(YamlValue::elements).orElse(List.of(root))) {
                    String kind = value.under("kind").flatMap(YamlValue::text).orElse("");
                    objects.add(Istio.object(file.path().toString(), kind, value));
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
        }
        if (draft.services().isEmpty()) {
            throw files.getFirst().at(0).error("a DestinationRule or an http route must name a Service of the cluster");
        }
        objects.stream()
                .filter(each -> istio.isUnused(each) && !each.name().matches("Gateway|ServiceAccount|ConfigMap|Secret"))
                .map(EnvoyFiles::ignored)
                .forEach(draft.ignored()::add);
        return draft;
    }
}
