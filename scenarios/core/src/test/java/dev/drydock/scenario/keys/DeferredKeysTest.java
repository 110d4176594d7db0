package dev.drydock.scenario.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Forms are built when a scenario needs them, so the classes that hold them are initialised in any order, or never. */
final class DeferredKeysTest {
    private static final String PACKAGE = ScenarioKeys.class.getPackageName() + ".";
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    /** Has the classes of this package as a new process has them. */
    private static final class Fresh extends ClassLoader {
        final Set<String> loaded = new TreeSet<>();

        Fresh() {
            super(ScenarioKeys.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(PACKAGE)) {
                return super.loadClass(name, resolve);
            } else if (!loaded.add(name.substring(PACKAGE.length()))) {
                return findLoadedClass(name);
            }
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }

        Object keys(String method) throws ReflectiveOperationException {
            return loadClass(ScenarioKeys.class.getName())
                    .getMethod(method, Protocols.class)
                    .invoke(null, PROTOCOLS);
        }
    }

    @Test
    @SuppressWarnings("unchecked") // That is what ScenarioKeys.form returns.
    void aPlainServiceBuildsNoKeysOfOtherParts() throws ReflectiveOperationException {
        Fresh classes = new Fresh();
        RecordForm<Scenario> form = (RecordForm<Scenario>) classes.keys("form");
        ScenarioText text = new ScenarioText("s.yaml", """
                scenario: A service
                services:
                  api: { traffic: { arrivals: { poisson: 5/s } }, balancer: { policy: random } }
                """);

        form.print(form.read(text.document(List.of()).root()).orElseThrow());

        assertThat(classes.loaded)
                .contains("ServiceKeys")
                .doesNotContain("NodeKeys", "QueueKeys", "ContainerKeys", "MachineKeys", "FaultKeys", "DiscoveryKeys");
    }

    @Test
    @Tag("simulation")
    void theKeysAreTheSameWhicheverClassIsInitialisedFirst() throws ReflectiveOperationException {
        Fresh usual = new Fresh();
        Map<?, ?> schema = (Map<?, ?>) usual.keys("schema");
        List<String> holders = usual.loaded.stream()
                .filter(name -> name.matches("\\w+(Keys|Forms)"))
                .toList();

        assertThat(holders).contains("ContainerKeys", "TermKeys", "TimeForms");
        // Each try loads all classes again.
        Set<String> tried = new TreeSet<>(List.of("ContainerKeys", "TermKeys", "TimeForms"));
        tried.addAll(holders.subList(0, FixedSeeds.ofCostlySearch(holders.size())));
        for (String first : tried) {
            Fresh classes = new Fresh();
            Class.forName(PACKAGE + first, true, classes);
            assertThat(classes.keys("schema")).as("after " + first).isEqualTo(schema);
        }
    }
}
