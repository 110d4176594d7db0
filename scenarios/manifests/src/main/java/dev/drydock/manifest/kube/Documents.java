package dev.drydock.manifest.kube;

import dev.drydock.manifest.Finding;
import dev.drydock.manifest.mesh.Istio;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.DocumentStream;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.TextPosition;
import dev.drydock.scenario.text.YamlValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads the objects of files one after the other: the supported kinds, each checked against its type. */
final class Documents {
    private static final int DEEPEST_LIST = 3;

    private final Findings findings;
    private final Consumer<Manifest> to;
    private final Set<String> keys = new HashSet<>();
    private final Set<String> jobs = new HashSet<>();
    private final Map<String, String> securityLevels = new HashMap<>();
    private final SortedMap<String, String> jobTemplates = new TreeMap<>();
    private final Inventory inventory = new Inventory();
    private final MeshObjects mesh;
    private boolean anyRead;
    private Optional<Consumer<RawObject>> diverted = Optional.empty();

    /**
     * @param to receives each object; a later one replaces an earlier one with the same name, as if the files were
     *     applied in order
     */
    Documents(Findings findings, Consumer<Manifest> to) {
        this.findings = findings;
        this.to = to;
        this.mesh = new MeshObjects(findings);
    }

    MeshObjects mesh() {
        return mesh;
    }

    Inventory inventory() {
        return inventory;
    }

    /** Keys of Jobs and CronJobs, which are not simulated. */
    Set<String> jobs() {
        return jobs;
    }

    /** The pod template of each Job as it is written, by name. */
    SortedMap<String, String> jobTemplates() {
        return jobTemplates;
    }

    /** The level of Pod Security that each namespace enforces; an empty text for none. */
    Map<String, String> securityLevels() {
        return securityLevels;
    }

    /** Passes on the objects of all kinds as they are, instead of checking them. */
    void divertTo(Consumer<RawObject> receiver) {
        diverted = Optional.of(receiver);
    }

    /**
     * Reads one more file.
     *
     * @return true if it could be read completely
     */
    boolean read(ScenarioText text) {
        findings.file(text.name());
        boolean[] empty = {true};
        try {
            DocumentStream.read(JsonStream.documented(text), document -> {
                empty[0] = empty[0] && document.root().isNothing();
                read(document);
            });
        } catch (Mistakes e) {
            findings.leaveOut(text.name());
            Optional<TextPosition> template = Templates.find(text.text());
            if (template.isPresent()) {
                findings.add(Finding.Kind.ERROR, text.name(), template.get(), "", Templates.REASON);
            } else {
                findings.add(e);
            }
            return false;
        }
        if (empty[0]) {
            findings.add(Finding.Kind.WARNING, text.name(), new TextPosition(0, 0), "", "the file contains no objects");
        }
        return true;
    }

    private void read(Document document) {
        YamlValue root = document.root();
        if (root.isNothing()) {
            return;
        }
        anyRead = false;
        object(document.name(), root, new Heading("", ""), 0);
        if (anyRead) {
            try {
                document.complain();
            } catch (Mistakes e) {
                findings.add(e);
            }
        }
    }

    /** Fields that the elements of a list of a single kind omit. */
    private record Heading(String kind, String apiVersion) {}

    private void object(String file, YamlValue value, Heading outer, int depth) {
        String kind = text(value, "kind", outer.kind());
        String version = text(value, "apiVersion", outer.apiVersion());
        if (!value.isMap() || kind.isEmpty() || version.isEmpty()) {
            String missing = !value.isMap()
                    ? "expected a map of keys"
                    : kind.isEmpty() ? "it has no kind" : "it has no apiVersion";
            String reason = value.inline().contains("{{") ? Templates.REASON : "not a Kubernetes manifest: " + missing;
            findings.add(Finding.Kind.ERROR, file, value.place(), value.path(), reason);
            return;
        }
        if (kind.endsWith("List") && (value.under("items").isPresent() || kind.equals("List"))) {
            list(file, value, new Heading(kind.substring(0, kind.length() - 4), version), depth);
            return;
        }
        if (diverted.isPresent()) {
            diverted.get().accept(RawObject.of(file, value, kind, version));
            return;
        }
        Optional<Kinds.Kind> read = Kinds.read(kind, version);
        inventory.add(file, kind, version, namespace(value.under("metadata").orElse(value)), value);
        if (Istio.reads(kind, version)) {
            mesh.add(file, kind, namespace(value.under("metadata").orElse(value)), nameOf(value), value);
        }
        if (read.isPresent()) {
            anyRead |= !read.get().isAuxiliary();
            manifest(file, value, read.get(), version);
        } else if (!Istio.reads(kind, version)) {
            other(file, value, kind, version);
        }
    }

    private void list(String file, YamlValue value, Heading heading, int depth) {
        Heading inner = heading.kind().isEmpty() ? new Heading("", "") : heading;
        if (depth < DEEPEST_LIST) {
            value.under("items")
                    .ifPresent(items -> items.elements().forEach(item -> object(file, item, inner, depth + 1)));
        } else {
            findings.add(Finding.Kind.ERROR, file, value.place(), value.path(), "lists of lists are nested too deeply");
        }
    }

    private static String text(YamlValue value, String key, String otherwise) {
        return value.under(key).flatMap(YamlValue::text).orElse(otherwise);
    }

    private void other(String file, YamlValue value, String kind, String version) {
        String group = version.contains("/") ? version.substring(0, version.indexOf('/')) : "";
        Optional<List<String>> known = Kinds.builtIn(group);
        TextPosition place = value.placeOf("kind");
        if (known.isPresent() && (Kinds.named(kind).isPresent() || !known.get().contains(kind))) {
            String hint = Kinds.named(kind)
                    .map(right -> "; the version of " + kind + " is " + right.version())
                    .orElseGet(() -> Nearest.to(kind, known.get())
                            .map(near -> "; did you mean '" + near + "'?")
                            .orElse(""));
            findings.add(
                    Finding.Kind.ERROR,
                    file,
                    place,
                    "kind",
                    "unknown kind '" + kind + "' in version '" + version + "'" + hint);
            return;
        }
        RemovedVersions.objection(kind, version)
                .ifPresent(text -> findings.refuse(
                        file, value.placeOf("apiVersion"), kind + "/" + nameOf(value), "apiVersion", text));
        if (kind.endsWith("Job") && group.equals("batch")) {
            jobs.add(Manifest.key(kind, namespace(value.under("metadata").orElse(value)), nameOf(value)));
        }
        if (kind.equals("Job") && group.equals("batch")) {
            Refusals.under(value, "spec", "template")
                    .ifPresent(template -> jobTemplates.put(nameOf(value), template.inline()));
        }
        if (kind.equals("Namespace")) {
            securityLevels.put(nameOf(value), Refusals.text(value, "metadata", "labels", PodSecurity.LABEL));
        }
        String of = known.isPresent() ? "" : " of " + version;
        findings.add(new Finding(
                Finding.Kind.IGNORED,
                file,
                place.line(),
                place.column(),
                kind + "/" + nameOf(value),
                "objects of kind " + kind + of + " are not simulated",
                UnusedObjects.omission(group, kind, nameOf(value), value)));
    }

    private static String nameOf(YamlValue value) {
        return value.under("metadata")
                .map(metadata -> text(metadata, "name", "?"))
                .orElse("?");
    }

    private void manifest(String file, YamlValue value, Kinds.Kind kind, String version) {
        YamlValue metadata = value.under("metadata").orElse(value);
        String name = text(metadata, "name", text(metadata, "generateName", "").replaceAll("-+$", ""));
        ObjectFindings objectFindings =
                new ObjectFindings(findings, file, kind, name.isEmpty() ? "?" : name, value.path());
        new Strict(objectFindings, kind.isOld(version)).check(value, kind.otherType(version));
        if (kind.needsSpec()
                && value.under("spec").filter(each -> !each.isNothing()).isEmpty()) {
            objectFindings.report(Finding.Kind.ERROR, value.placeOf("spec"), "spec", "required key 'spec' is missing");
        }
        if (name.isEmpty() || name.contains("{{")) {
            objectFindings.report(
                    Finding.Kind.ERROR,
                    metadata.placeOf("name"),
                    "metadata.name",
                    name.isEmpty() ? "it has no name" : Templates.REASON);
            return;
        }
        if (kind.isOld(version)) {
            objectFindings.refuse(
                    value.placeOf("apiVersion"),
                    "apiVersion",
                    RemovedVersions.objection(kind.name(), version)
                            .orElse("clusters no longer serve " + version + ": write " + kind.version()));
        }
        Manifest manifest = new Manifest(kind, version, namespace(metadata), name, Part.root(objectFindings, value));
        boolean known = !keys.add(manifest.key());
        to.accept(manifest);
        if (known) {
            objectFindings.report(
                    Finding.Kind.WARNING,
                    value.place(),
                    "",
                    "duplicate " + kind.name() + ": this one replaces the one defined earlier");
        }
    }

    private static String namespace(YamlValue metadata) {
        return text(metadata, "namespace", Manifest.DEFAULT_NAMESPACE);
    }
}
