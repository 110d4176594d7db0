package dev.drydock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The folders show the plan: each module is small enough to survey, is described, and has its packages to itself. */
class ModulesTest {
    private static final int MAX_LINES = 55_000;

    @Test
    void noModuleIsTooLarge() throws IOException {
        for (String module : Modules.withCode()) {
            int lines = 0;
            for (Path file : Modules.sources(module)) {
                lines += Files.readAllLines(Modules.root(module).resolve(file)).size();
            }
            assertThat(lines).as("lines of %s; split it", module).isLessThanOrEqualTo(MAX_LINES);
        }
    }

    @Test
    void noPackageIsInTwoModules() throws IOException {
        Map<Path, String> homes = new HashMap<>();
        for (String module : Modules.withCode()) {
            for (Path file : Modules.sources(module)) {
                assertThat(homes.computeIfAbsent(file.getParent(), first -> module))
                        .as("the module of the package of %s", file)
                        .isEqualTo(module);
            }
        }
    }

    @Test
    void theManualHasARowForEachModule() throws IOException {
        String page = Files.readString(Page.PROJECT.resolve("docs/architecture.md"));

        assertThat(Modules.withCode()).allSatisfy(module -> assertThat(page).contains("\n| [`" + module + "`]("));
    }

    /** Otherwise the full check fails at its very end, because the class has no report. */
    @Test
    void everyClassHasATestThatCiRunsOrIsLongAsAWhole() throws IOException {
        for (String module : Modules.withCode()) {
            assertTags(module);
        }
    }

    private static void assertTags(String module) throws IOException {
        try (Stream<Path> files = Files.walk(Page.PROJECT.resolve(module).resolve("src"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith("Test.java")).toList()) {
                String source = Files.readString(file);
                assertThat(matches("(?m)^(@Tag\\(\"timed\"\\))", source))
                        .as("the tags of the class %s; tag only the tests that need an idle machine", file)
                        .isEmpty();
                int tagged =
                        matches("(?m)^ +(@Tag\\(\"(?:long|timed)\"\\))", source).size();
                if (tagged > 0 && !source.contains("Test extends ")) {
                    assertThat(matches("(?m)^ +@(\\w*Test|TestFactory|Property|Example)\\b", source))
                            .as("the tests of %s; add one that CI runs, or tag the class as long", file)
                            .hasSizeGreaterThan(tagged);
                }
            }
        }
    }

    @Test
    void everyModuleOfTheSimulatorIsCheckedForForbiddenCalls() throws IOException {
        for (String module : Modules.withCode()) {
            if (module.matches("raft|paxos|balancers|sim-core(?!/testing).*")) {
                assertThat(Files.readString(Page.PROJECT.resolve(module).resolve("pom.xml")))
                        .as("the parent of %s", module)
                        .contains("<artifactId>drydock-deterministic</artifactId>");
            }
        }
    }

    @Test
    void theManualListsWhatIsExemptFromTheForbiddenCalls() throws IOException {
        Set<String> exempt = new TreeSet<>();
        List<String> folders = Stream.concat(Stream.of("", "sim-core/deterministic"), Modules.withCode().stream())
                .toList();
        for (String folder : folders) {
            String pom = Files.readString(Page.PROJECT.resolve(folder).resolve("pom.xml"));
            for (String plugin : matches("(?s)<artifactId>forbiddenapis</artifactId>(.*?)</plugin>", pom)) {
                for (String pattern : matches("<exclude>(.*?)</exclude>", plugin)) {
                    // A package, a class, or the classes nested in one.
                    exempt.add(pattern.replaceAll("^dev/drydock/|/\\*\\*$|(\\$\\*)?\\.class$", "")
                            .replace('/', '.'));
                }
            }
        }
        String page = Files.readString(Page.PROJECT.resolve("docs/correctness.md"));
        String table = matches("(?s)\\| exempt \\| reason \\|(.*?)\n\n", page).getFirst();

        assertThat(matches("(?m)^\\| `(.*?)` \\|", table))
                .as("the table of exemptions in docs/correctness.md")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(exempt);
    }

    /** Returns the first group of each match. */
    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
