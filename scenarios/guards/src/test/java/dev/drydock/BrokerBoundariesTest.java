package dev.drydock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.service.Brokers;
import dev.drydock.sim.service.queue.BrokerProvider;
import dev.drydock.sim.service.spec.BrokerSpec;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new broker changes few files and is taken for no other, because shared code never asks which broker it has. */
class BrokerBoundariesTest {
    /** The first lists all brokers; the others those that have remarks or a theory. */
    private static final List<String> LISTS = List.of("Brokers.java", "QueueNeeds.java", "BrokerTheory.java");

    @Test
    void onlyItsOwnCodeAndThreeListsNameABroker() throws IOException {
        List<String> names = Brokers.ALL.stream().map(broker -> broker.name()).toList();
        String any = names.stream().collect(Collectors.joining("|", "(?i:", ")"));
        // Its package, one of its classes, or a comparison with its name. Sentences may mention it.
        Pattern named = Pattern.compile("queue\\." + any + "\\.|\\b" + any + "(Spec|Provider|Needs|Theory)\\b"
                + "|(equals\\w*\\(|case )\"" + any + "\"|\"" + any + "\"\\.equals");
        List<String> naming = new ArrayList<>();
        for (Path file : mainSources()) {
            if (names.stream().noneMatch(name -> belongsTo(name, file))
                    && named.matcher(Files.readString(file)).find()) {
                naming.add(file.getFileName().toString());
            }
        }

        assertThat(naming)
                .as("shared code that names a broker; let it ask BrokerSpec instead")
                .containsExactlyInAnyOrderElementsOf(LISTS);
    }

    @Test
    void aBrokerMustStateEachOfItsProperties() {
        assertThat(Stream.of(BrokerSpec.class.getMethods()).filter(Method::isDefault))
                .as("methods with a default, which must only combine other answers")
                .extracting(Method::getName)
                .containsExactly("allPartitions");
    }

    @Test
    void aBrokerThatNeedsPartitionsHasThem() {
        for (BrokerProvider<?> provider : Brokers.ALL) {
            BrokerSpec broker = provider.defaults();
            if (broker.scalesByLag() || broker.hashesKeys()) {
                assertThat(broker.allPartitions()).as(broker.system()).isPositive();
            }
        }
    }

    /** True for a file in the broker's package, or with a name that starts with the broker's. */
    private static boolean belongsTo(String broker, Path file) {
        return file.getParent().endsWith(broker)
                || file.getFileName().toString().toLowerCase(Locale.ROOT).startsWith(broker);
    }

    /** Leaves out the benchmarks, which choose brokers by name as a scenario file does. */
    private static List<Path> mainSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : Modules.withCode()) {
            if (!module.startsWith("benchmarks")) {
                Modules.sources(module)
                        .forEach(file -> sources.add(Modules.root(module).resolve(file)));
            }
        }
        return sources;
    }
}
