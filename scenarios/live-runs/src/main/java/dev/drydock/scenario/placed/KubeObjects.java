package dev.drydock.scenario.placed;

import dev.drydock.live.kube.Applied;
import dev.drydock.live.kube.KubeApi;
import dev.drydock.live.kube.KubeObject;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.scenario.text.Visible;
import java.nio.file.Path;
import java.util.List;

/** Brings the objects of manifests to a real control plane. */
public final class KubeObjects {
    private KubeObjects() {}

    /** Returns all objects in the order of the files. */
    public static List<KubeObject> read(List<Path> files) {
        return Manifests.objects(files).stream()
                .map(each -> new KubeObject(each.file(), each.line(), KubeApi.JSON.valueToTree(each.content())))
                .toList();
    }

    /** Returns a sentence for each object that was not stored as it is written. */
    public static List<String> notes(List<Applied> applied) {
        return applied.stream()
                .filter(each -> !each.reason().isEmpty())
                .map(each -> Visible.of(each.object() + " " + fate(each.outcome()) + ": " + each.reason() + "."))
                .toList();
    }

    private static String fate(Applied.Outcome outcome) {
        return switch (outcome) {
            case ACCEPTED -> "was changed";
            case REFUSED -> "was refused";
            case UNDEFINED -> "was not checked";
            case LEFT_OUT -> "is valid, but was left out";
        };
    }
}
