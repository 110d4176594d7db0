package dev.drydock.cli.bench;

import dev.drydock.regression.Benchmark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * One benchmark of Drydock and its peers, as listed in {@code peers.yaml} in the sources.
 *
 * @param title of its table
 * @param unit of operations, such as {@code events}
 * @param benchmark fully qualified name of the method
 * @param side the parameter that chooses between Drydock and its peers
 * @param sides its values with their names in the table, Drydock first
 * @param column a parameter with a column for each of its values; null if there is none
 * @param heading of such a column, with {@code {}} for the value
 * @param flags for JMH
 * @param seconds estimated duration of a round
 */
record BenchPeersRace(
        String title,
        String unit,
        String benchmark,
        String side,
        Map<String, String> sides,
        String column,
        String heading,
        List<String> flags,
        int seconds) {

    /** Path of the list in a checkout of Drydock. */
    private static final Path LIST = Path.of("benchmarks", "src", "main", "resources", "peers.yaml");

    /** Returns the races of the checkout that contains a folder; empty if there is no checkout. */
    static Optional<List<BenchPeersRace>> in(Path folder) throws IOException {
        for (Path parent = folder; parent != null; parent = parent.getParent()) {
            Path list = parent.resolve(LIST);
            if (Files.exists(list)) {
                try {
                    Object races = new Load(LoadSettings.builder().build()).loadFromString(Files.readString(list));
                    return Optional.of(JsonMapper.shared().convertValue(races, new TypeReference<>() {}));
                } catch (YamlEngineException | JacksonException e) {
                    throw new IOException(list + " cannot be read: " + e.getMessage(), e);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the heading of a benchmark's column, with all that tells it from the others. */
    String heading(Benchmark one, List<Benchmark> all) {
        List<String> parts = new ArrayList<>();
        one.params().forEach((name, value) -> {
            if (name.equals(column)) {
                parts.addFirst(heading.replace("{}", BenchPeersTable.grouped(value)));
            } else if (all.stream()
                    .anyMatch(other -> !value.equals(other.params().get(name)))) {
                parts.add(name + "=" + value);
            }
        });
        if (all.stream().anyMatch(other -> !other.mode().equals(one.mode()))) {
            parts.add(one.mode());
        }
        return String.join(", ", parts);
    }
}
