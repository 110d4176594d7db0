package dev.drydock.scenario.keys;

import dev.drydock.record.NodeNaming;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.scenario.program.ProgramOptions.FirstId;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.text.YamlValue;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the size of the group and the names of its nodes from a document, which may have errors elsewhere. */
public final class WrittenGroup {
    private static final int USUAL_COUNT = 3;

    private WrittenGroup() {}

    /** Returns the number of nodes. */
    public static int count(YamlValue root) {
        int places = at(root, "group", "place")
                .map(all -> all.isList() ? all.elements().size() : all.isScalar() ? 1 : 0)
                .orElse(0);
        return at(root, "group", "count")
                .flatMap(YamlValue::text)
                .filter(text -> text.matches("[1-9][0-9]{0,2}"))
                .map(Integer::parseInt)
                .orElse(places == 0 ? USUAL_COUNT : places);
    }

    /** Returns the names of the nodes. */
    public static NodeNaming naming(YamlValue root) {
        String protocol = at(root, "group", "protocol").flatMap(YamlValue::text).orElse("");
        FirstId first = at(root, ProgramProvider.NAME, "firstId")
                .flatMap(YamlValue::text)
                .flatMap(text -> Stream.of(FirstId.values())
                        .filter(id -> id.name().equalsIgnoreCase(text))
                        .findFirst())
                .orElse(ProgramOptions.DEFAULTS.firstId());
        return protocol.equals(ProgramProvider.NAME) ? first.naming(count(root)) : NodeNaming.FROM_ONE;
    }

    private static Optional<YamlValue> at(YamlValue root, String block, String key) {
        return root.under("nodes").flatMap(nodes -> nodes.under(block)).flatMap(keys -> keys.under(key));
    }
}
