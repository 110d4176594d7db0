package dev.drydock.scenario.text;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * A model file: keys of a scenario that describe the environment, such as {@code nodes.disk.sync}, and replace those of
 * the scenario that names the file, because a calibration replaces assumed values. Keys for nodes or a service only
 * apply if the scenario has nodes or that service.
 */
final class ModelFile {
    /** The key in which a scenario names its model. */
    static final String KEY = "model";

    private static final List<String> ROOMS = List.of("network", "nodes", "services");

    /** Maps whose entries are replaced one by one; any other value is replaced as a whole. */
    private static final Pattern MERGED =
            Pattern.compile("network|nodes|nodes\\.(disk|cpu|clock)|services|services\\.[^.]+(\\.(balancer|servers))?");

    private static final Pattern PART = Pattern.compile("nodes|services\\.[^.]+");

    /** A parameter of a time that can be fitted. The groups are the map that has the time, its key and its shape. */
    private static final Pattern PARAMETER = Pattern.compile(
            "(network|(?:nodes|services)\\..+)\\.(work|latency|betweenZones|jitter|sync|start|per[A-Z]\\w+)\\.(\\w+).*");

    private ModelFile() {}

    /**
     * Applies the model that a scenario or a setting names to the scenario, and removes its name from the tree.
     *
     * @param document of the scenario, for errors about the name
     * @param settings the last one that names a model takes precedence over the scenario
     * @return the text of the model; empty when none is named
     * @throws Mistakes if the model cannot be read or is invalid
     */
    static Optional<ScenarioText> layOver(
            MappingNode root, List<Setting> settings, ScenarioText scenario, Document document) throws Mistakes {
        Optional<Node> name = takenName(root, settings);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        ScenarioText model = read(name.get(), scenario, document);
        MappingNode values = checked(model);
        settings.forEach(setting -> giveWay(values, setting.path()));
        scenario.unmodelled(settings).root().under("sweep").ifPresent(sweep -> giveWay(values, sweep));
        // A part that a setting creates gets its model too. The caller applies all settings again, and reports errors.
        for (Setting setting : settings) {
            Matcher part = PART.matcher(setting.path());
            if (part.lookingAt() && at(root, part.group()) == null) {
                setting.apply(root);
            }
        }
        merge(root, values, "");
        return Optional.of(model);
    }

    private static Optional<Node> takenName(MappingNode root, List<Setting> settings) {
        Optional<Node> name = taken(root, KEY);
        for (Setting setting : settings) {
            if (setting.path().equals(KEY)) {
                name = Optional.of(setting.value().node());
            }
        }
        return name;
    }

    /** Gives way to the keys of a sweep and of its points. */
    private static void giveWay(MappingNode model, YamlValue swept) {
        swept.entries().keySet().forEach(path -> giveWay(model, path));
        swept.entries().values().forEach(value -> giveWay(model, value));
        swept.elements().forEach(value -> giveWay(model, value));
    }

    /** Removes a time from the model if its distribution lacks the parameter that is to be set. */
    private static void giveWay(MappingNode model, String path) {
        Matcher time = PARAMETER.matcher(path);
        if (time.matches() && at(model, path) == null && at(model, time.group(1)) instanceof MappingNode map) {
            taken(map, time.group(2));
        }
    }

    /** Returns the value at a path, or the first list on it; null if there is none. */
    private static Node at(Node root, String path) {
        Node node = root;
        for (String step : KeyPath.steps(path.split("\\[", 2)[0])) {
            node = node instanceof MappingNode map
                    ? entry(map, step).map(NodeTuple::getValueNode).orElse(null)
                    : null;
        }
        return node;
    }

    private static Optional<NodeTuple> entry(MappingNode map, String key) {
        return map.getValue().stream().filter(each -> keyOf(each).equals(key)).findFirst();
    }

    /**
     * Removes the name of a model from the tree without applying the model. Always returns empty. Setting a parameter of
     * a distribution that only the model has is short for setting that whole time.
     */
    static Optional<ScenarioText> leaveOut(
            MappingNode root, List<Setting> settings, ScenarioText scenario, Document document) throws Mistakes {
        Optional<Node> name = takenName(root, settings);
        for (Setting setting : settings) {
            Matcher time = PARAMETER.matcher(setting.path());
            if (name.isPresent() && time.matches() && at(root, setting.path().substring(0, time.end(3))) == null) {
                MappingNode model = checked(read(name.get(), scenario, document));
                String path = setting.path().substring(0, time.end(2));
                if (at(model, setting.path()) != null) {
                    new Document(KEY, List.of(), at(model, path))
                            .root()
                            .settingOf(path)
                            .apply(root);
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Node> taken(MappingNode root, String key) {
        List<NodeTuple> others = new ArrayList<>(root.getValue());
        Optional<NodeTuple> named = entry(root, key);
        named.ifPresent(others::remove);
        root.setValue(others);
        return named.map(NodeTuple::getValueNode);
    }

    private static ScenarioText read(Node name, ScenarioText scenario, Document document) throws Mistakes {
        if (name instanceof ScalarNode scalar && !scalar.getValue().isBlank()) {
            try {
                Path file = scenario.files().locate(Path.of(scalar.getValue()), ScenarioFiles.Kind.MODEL);
                if (Files.isRegularFile(file)) {
                    return ScenarioText.read(file);
                }
                document.mistake(name, KEY, "no such file: '" + scalar.getValue() + "'");
            } catch (InvalidPathException e) {
                document.mistake(name, KEY, "'" + scalar.getValue() + "' is not a valid file name");
            }
        } else {
            document.mistake(name, KEY, "expected the name of a model file, such as calibrated.yaml");
        }
        document.complain();
        throw new IllegalStateException("a document with a mistake complains");
    }

    /** Returns the tree of a model after checking that its keys are unique and allowed in a model. */
    private static MappingNode checked(ScenarioText model) throws Mistakes {
        List<String> lines = model.text().lines().toList();
        Node root = ScenarioText.compose(model.name(), model.text(), lines)
                .orElseThrow(() -> Mistakes.ofFile(
                        model.name(), "the file is empty; a model needs keys such as nodes and network"));
        if (!(root instanceof MappingNode map)) {
            throw Mistakes.ofFile(model.name(), "not a model: expected a map of keys such as nodes and network");
        }
        ScenarioText.leaveOutTemplates(map);
        Document document = new Document(model.name(), lines, root);
        for (NodeTuple tuple : map.getValue()) {
            String key = keyOf(tuple);
            if (!ROOMS.contains(key)) {
                document.mistake(
                        tuple.getKeyNode(),
                        key,
                        "a model can only have the keys " + String.join(", ", ROOMS)
                                + "; put others into the scenario");
            }
        }
        document.complain();
        return map;
    }

    private static void merge(MappingNode into, MappingNode from, String path) {
        for (NodeTuple tuple : from.getValue()) {
            String key = keyOf(tuple);
            String below = YamlValue.join(path, key);
            Optional<NodeTuple> own = entry(into, key);
            boolean foreign =
                    own.isEmpty() && (below.equals("nodes") || path.equals("services") || below.equals("services"));
            if (foreign) {
                continue;
            }
            boolean maps = own.isPresent()
                    && own.get().getValueNode() instanceof MappingNode
                    && tuple.getValueNode() instanceof MappingNode;
            if (maps && MERGED.matcher(below).matches()) {
                merge((MappingNode) own.get().getValueNode(), (MappingNode) tuple.getValueNode(), below);
            } else {
                List<NodeTuple> tuples = new ArrayList<>(into.getValue());
                own.ifPresent(tuples::remove);
                tuples.add(tuple);
                into.setValue(tuples);
            }
        }
    }

    private static String keyOf(NodeTuple tuple) {
        return tuple.getKeyNode() instanceof ScalarNode key ? key.getValue() : "";
    }
}
