package dev.drydock.manifest.files;

import dev.drydock.manifest.Definition;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Imported.Origin;
import dev.drydock.manifest.Target;
import dev.drydock.manifest.compose.ComposeFiles;
import dev.drydock.manifest.kube.KubernetesManifests;
import dev.drydock.manifest.kube.RawObject;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads Compose files and manifests after determining their kind. */
public final class Manifests {
    /** Maximum size of a manifest, in bytes; the limit for Compose files is lower. */
    public static final int LARGEST_BYTES = KubernetesManifests.LARGEST_BYTES;

    private Manifests() {}

    /**
     * Reads files that belong together: Compose files merged in order, or Kubernetes manifests as if they were applied
     * to one cluster. Errors are among the findings; nothing is thrown.
     *
     * @param files at least one
     */
    public static Imported read(List<Path> files, ImportOptions options) {
        return read(files, options, ScenarioFiles.AS_NAMED);
    }

    /** Like the other method, for the files of a scenario. */
    public static Imported read(List<Path> files, ImportOptions options, ScenarioFiles source) {
        return source.parsed(
                new Request(List.copyOf(files), options), Imported.class, () -> parse(files, options, source));
    }

    /** Returns the objects of the Kubernetes manifests among these files. */
    public static List<RawObject> objects(List<Path> files) {
        return RawObject.in(new Given(files).manifests);
    }

    private record Request(List<Path> files, ImportOptions options) {}

    private static Imported parse(List<Path> files, ImportOptions options, ScenarioFiles source) {
        Given given = new Given(files, source);
        List<Finding> findings = given.errors();
        Origin origin = given.manifests.isEmpty() && !given.anyLarge ? Origin.COMPOSE : Origin.KUBERNETES;
        if (!given.manifests.isEmpty() && !given.compose.isEmpty()) {
            findings.add(error(
                    given.compose.get(0),
                    "a Compose file cannot be combined with Kubernetes manifests ("
                            + given.manifests.get(0).name() + "); import them separately"));
        }
        Optional<Target> other =
                options.target().filter(target -> (target == Target.KUBERNETES) != (origin == Origin.KUBERNETES));
        if (other.isPresent()) {
            String what = origin == Origin.KUBERNETES ? "Kubernetes manifests" : "Compose files";
            findings.add(error(files.get(0), other.get().command() + " does not accept " + what));
        }
        if (!findings.isEmpty()) {
            return Imported.empty(origin, findings);
        }
        return origin == Origin.COMPOSE
                ? ComposeFiles.read(given.compose, options, source)
                : given.complete(KubernetesManifests.read(
                        given.manifests, options.target().isPresent()));
    }

    private static Finding error(Path file, String text) {
        return new Finding(Finding.Kind.ERROR, file.toString(), 0, 0, "", text);
    }

    /** The given files by kind, with errors about unsupported ones. */
    private static final class Given {
        private final List<ScenarioText> manifests = new ArrayList<>();
        private final List<Path> compose = new ArrayList<>();
        private final List<Finding> findings = new ArrayList<>();
        /** Kustomizations, which are often in the same folder as their manifests. */
        private final List<Finding> kustomizations = new ArrayList<>();

        private boolean anyLarge;

        Given(List<Path> files) {
            this(files, ScenarioFiles.AS_NAMED);
        }

        Given(List<Path> files, ScenarioFiles source) {
            for (Path file : files) {
                try {
                    add(file, source.manifest(file, LARGEST_BYTES));
                } catch (Mistakes e) {
                    anyLarge |= isLarge(source.locate(file, ScenarioFiles.Kind.MANIFEST));
                    findings.addAll(Finding.errors(e));
                }
            }
        }

        private void add(Path file, ScenarioText text) {
            FileOrigin origin = FileOrigin.of(text);
            if (origin.other().isPresent()) {
                YamlKind kind = origin.other().get();
                Finding finding =
                        error(file, kind.insteadOf("a Compose file or a Kubernetes manifest", file.toString()));
                (kind == YamlKind.KUSTOMIZATION ? kustomizations : findings).add(finding);
            } else if (origin.origin() == Origin.KUBERNETES) {
                manifests.add(text);
            } else {
                compose.add(file);
            }
        }

        List<Finding> errors() {
            if (manifests.isEmpty()) {
                findings.addAll(kustomizations);
            }
            return findings;
        }

        /** Adds findings about files that were ignored. */
        Imported complete(Imported read) {
            List<Finding> all = new ArrayList<>(read.findings());
            kustomizations.forEach(each -> all.add(new Finding(
                    Finding.Kind.IGNORED, each.file(), 1, 1, "", "ignored: build it with 'kubectl kustomize'")));
            return read.with(all);
        }

        /** True if the file is larger than the limit for Compose files. */
        private static boolean isLarge(Path file) {
            try {
                return Files.isRegularFile(file) && Files.size(file) > ScenarioText.LARGEST_BYTES;
            } catch (IOException e) {
                return false;
            }
        }
    }

    /**
     * Returns all settings of each workload, to compare them with other files.
     *
     * @param files that {@link #read} accepts
     */
    public static List<Definition> definitions(List<Path> files, ImportOptions options) {
        Given given = new Given(files);
        return given.manifests.isEmpty()
                ? ComposeFiles.definitions(files, options)
                : KubernetesManifests.definitions(given.manifests);
    }
}
