package dev.drydock.cli.junit;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.SAXException;

/** CI systems can read what {@code --junit} writes, and see exactly what made the command fail. */
class JunitOptionTest {
    private static final String SCENARIO = """
            scenario: "Small & <quick>"
            duration: 5s
            nodes: { group: { protocol: raft, count: 3 } }
            workload: { arrivals: { poisson: 50/s } }
            measure: { trials: 2 }
            expect: [ linearizable, throughput > 1000/s ]
            """;

    private static final String COMPOSE = """
            services:
              web:
                image: nginx
                deploy: { replicas: 2, resources: { reservations: { memory: 600M } } }
            """;

    @TempDir
    private Path folder;

    private Path xml;

    @BeforeEach
    void name() {
        xml = folder.resolve("reports/junit.xml");
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private Done run(String text, Object... more) throws IOException {
        Path scenario = file("small.yaml", text);
        Object[] arguments = {"run", scenario, "--out", folder.resolve("run"), "--no-report", "--junit", xml};
        return drydock(Stream.concat(Stream.of(arguments), Stream.of(more)).toArray());
    }

    @Test
    @Tag("simulation")
    void aRunHasATestForEachExpectationAndCheck() throws Exception {
        assertThat(run(SCENARIO).status()).isEqualTo(1);

        JunitFile read = JunitFile.read(xml);
        assertThat(read.name()).isEqualTo("Small & <quick>");
        assertThat(read.tests())
                .startsWith("passed all trials finished", "passed linearizable", "failure throughput > 1000/s")
                .contains("passed Election Safety", "passed complete")
                .doesNotHaveDuplicates();
        assertThat(read.texts("failure"))
                .singleElement()
                .satisfies(text -> assertThat(text)
                        .contains(" instead of more than 1,000/s.\n\nNo cure was found")
                        .endsWith("To repeat it:\n  drydock run " + folder.resolve("small.yaml")));
    }

    @Test
    void eachVariantHasItsOwnTests() throws Exception {
        assertThat(run(SCENARIO, "--set", "sweep={nodes.raft.preVote: [true, false]}", "--set", "expect=[linearizable]")
                        .status())
                .isZero();

        assertThat(JunitFile.read(xml).tests())
                .contains("passed preVote = true: linearizable", "passed preVote = false: linearizable")
                .allMatch(test -> test.startsWith("passed "));
    }

    @Test
    @Tag("simulation")
    void theCommandRepeatsTheTrialThatBrokeACheck() throws Exception {
        assertThat(run(SCENARIO, "--set", "faults=[{ at: 9s, crash: n1 }]", "--set", "expect=[]", "--trials", "3")
                        .status())
                .isEqualTo(1);

        assertThat(JunitFile.read(xml).texts("failure"))
                .singleElement()
                .asString()
                .startsWith("Not all planned events happened in 3 of 3 trials.\n")
                .endsWith(" --trials 3 --trial 1");
    }

    @Test
    void lintHasATestForEachProblemAndEachFileWithoutAny() throws Exception {
        Path compose = file("compose.yaml", COMPOSE);
        Path good = file("good.yaml", "services: { db: { image: nginx:1.27 } }\n");

        assertThat(drydock("lint", compose, good, "--machines", "1,1,1GiB", "--junit", xml)
                        .status())
                .isEqualTo(1);

        JunitFile read = JunitFile.read(xml);
        assertThat(read.tests()).contains("failure " + compose + " web does-not-fit", "passed " + good);
        assertThat(read.files()).containsOnly(compose.toString());
        assertThat(read.texts("failure"))
                .anySatisfy(text -> assertThat(text)
                        .startsWith(compose + ":4:")
                        .contains("\n1 of 2 replicas stay pending", "\nInstead: fewer replicas"));
    }

    @Test
    void adviceDoesNotFailABuild() throws Exception {
        Path compose = file("compose.yaml", "services: { web: { image: nginx } }\n");

        assertThat(drydock("lint", compose, "--junit", xml).status()).isZero();

        assertThat(JunitFile.read(xml).tests()).containsExactly("skipped " + compose + " web latest-tag");
    }

    @Test
    void aHistoryIsATest() throws Exception {
        Path right = file("right.edn", """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                """);
        assertThat(drydock("check", right, "--junit", xml).status()).isZero();
        assertThat(JunitFile.read(xml).tests()).containsExactly("passed " + right);

        Path wrong = file("wrong.edn", """
                {:process 0, :type :invoke, :f :read, :value nil}
                {:process 0, :type :ok, :f :read, :value 5}
                """);
        assertThat(drydock("check", wrong, "--junit", xml).status()).isEqualTo(1);
        JunitFile read = JunitFile.read(xml);
        assertThat(read.tests()).containsExactly("failure " + wrong);
        assertThat(read.texts("failure").getFirst())
                .contains("not linearizable")
                .endsWith("drydock check " + wrong + " --html why.html");
    }

    /** A CI system would otherwise show the results of an earlier build, or none. */
    @Test
    void wrongInputReplacesAnOlderFile() throws Exception {
        assertThat(run(SCENARIO, "--set", "expect=[]").status()).isZero();

        assertThat(run(SCENARIO.replace("duration", "duratoin")).status()).isEqualTo(2);
        assertThat(JunitFile.read(xml).texts("error"))
                .singleElement()
                .asString()
                .contains("did you mean 'duration'?");

        assertThat(run(SCENARIO, "--trails", 3).status()).isEqualTo(2);
        assertThat(JunitFile.read(xml).messages("error"))
                .containsExactly("unknown option '--trails'; did you mean '--trials'?");

        Path refused = file("compose.yaml", "services: { web: { imgae: nginx } }\n");
        assertThat(drydock("lint", refused, "--junit=" + xml).status()).isEqualTo(2);
        assertThat(JunitFile.read(xml).tests()).containsExactly("error " + refused + " services.web.imgae");
        assertThat(JunitFile.read(xml).files()).containsExactly(refused.toString());
    }

    @Test
    void aFileNamedByMistakeIsKept() throws IOException {
        Path compose = file("compose.yaml", COMPOSE);

        Done done = drydock("lint", "--junit", compose);

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("--junit must name a new file or an earlier JUnit file", compose.toString());
        assertThat(compose).hasContent(COMPOSE);
        assertThat(drydock("lint", compose, "--junit", folder).err()).contains("must name a file, not the folder");
    }

    @Test
    void charactersThatXmlForbidsAreReplaced() throws IOException, SAXException {
        String text = "a\u0000b\u001b[31m \uD83D\uDEA2 \uD800 \uFFFE ]]> &amp; \"<tag>\"\nnext";
        TestCase test = TestCase.failed(text, text, text);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        JunitXml.write(
                new TestSuite(text, "group", Map.of("key", text), List.of(test, test)),
                Instant.EPOCH,
                Duration.ofMillis(1234),
                out);
        JunitFile read = JunitFile.read(file("x.xml", out.toString(StandardCharsets.UTF_8)));

        String shown = "a\uFFFDb\uFFFD[31m \uD83D\uDEA2 \uFFFD \uFFFD ]]> &amp; \"<tag>\"\nnext";
        String line = shown.replace('\n', ' ');
        assertThat(read.texts("failure")).containsExactly(shown, shown);
        assertThat(read.tests()).containsExactly("failure " + line, "failure " + line + " (2)");
    }
}
