package dev.drydock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The folders show the plan: each module is small enough to survey, is described, and has its packages to itself. */
class ModulesTest {
    private static final int MAX_LINES = 55_000;

    /** Returns the folders of the modules that have main code, such as {@code sim-core/engine}. */
    static List<String> withCode() throws IOException {
        List<String> modules = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(Page.PROJECT.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .filter(module -> Files.isDirectory(root(module)))
                .toList();
        assertThat(modules).hasSizeGreaterThan(10);
        return modules;
    }

    private static Path root(String module) {
        return Page.PROJECT.resolve(module).resolve("src/main/java");
    }

    /** Returns the source files of a module's main code, relative to the root of its packages. */
    static List<Path> sources(String module) throws IOException {
        try (Stream<Path> files = Files.walk(root(module))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .map(root(module)::relativize)
                    .toList();
        }
    }

    @Test
    void noModuleIsTooLarge() throws IOException {
        for (String module : withCode()) {
            int lines = 0;
            for (Path file : sources(module)) {
                lines += Files.readAllLines(root(module).resolve(file)).size();
            }
            assertThat(lines).as("lines of %s; split it", module).isLessThanOrEqualTo(MAX_LINES);
        }
    }

    @Test
    void noPackageIsInTwoModules() throws IOException {
        Map<Path, String> homes = new HashMap<>();
        for (String module : withCode()) {
            for (Path file : sources(module)) {
                assertThat(homes.computeIfAbsent(file.getParent(), first -> module))
                        .as("the module of the package of %s", file)
                        .isEqualTo(module);
            }
        }
    }

    @Test
    void theReadmeHasARowForEachModule() throws IOException {
        String readme = Files.readString(Page.PROJECT.resolve("README.md"));

        assertThat(withCode()).allSatisfy(module -> assertThat(readme).contains("\n| [`" + module + "`]("));
    }

    @Test
    void everyModuleOfTheSimulatorIsCheckedForForbiddenCalls() throws IOException {
        for (String module : withCode()) {
            if (module.matches("raft|paxos|balancers|sim-core(?!/testing).*")) {
                assertThat(Files.readString(Page.PROJECT.resolve(module).resolve("pom.xml")))
                        .as("the parent of %s", module)
                        .contains("<artifactId>drydock-deterministic</artifactId>");
            }
        }
    }
}
