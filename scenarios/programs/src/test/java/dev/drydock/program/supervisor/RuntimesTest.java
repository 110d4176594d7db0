package dev.drydock.program.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes in each language do the same in every run, while those runs compete for the processors. */
@Tag("process")
@Timeout(600)
class RuntimesTest {
    private static final Path NODES = Path.of("src/test/resources/gossip").toAbsolutePath();

    /** Twenty take minutes; ask for them with {@code -Ddrydock.runs=20}. */
    private static final int RUNS = Integer.getInteger("drydock.runs", 3);

    private static final int VALUES = 6;

    @TempDir
    Path built;

    @ParameterizedTest
    @ValueSource(strings = {"gossip.py", "gossip_asyncio.py", "gossip_select.py", "gossip_select.py busy"})
    void python(String arguments) throws Exception {
        assertRepeats(RUNS, (Session.PYTHON + " -S " + arguments).split(" "));
    }

    @Test
    void node() throws Exception {
        assertRepeats(RUNS, "/usr/bin/env", "node", "gossip.mjs");
    }

    @Test
    void java() throws Exception {
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                built.toString(),
                                "-d",
                                built.toString(),
                                NODES.resolve("GossipNode.java").toString()))
                .isZero();
        assertRepeats(RUNS, System.getProperty("java.home") + "/bin/java", "-cp", built.toString(), "GossipNode");
    }

    @Test
    void staticGo() throws Exception {
        String program = built.resolve("gossip").toString();
        Session.outside(
                "env",
                "CGO_ENABLED=0",
                "GOCACHE=" + built.resolve("cache"),
                "go",
                "build",
                "-o",
                program,
                NODES.resolve("gossip.go").toString());
        Gossip first = assertRepeats(2 * RUNS, program);

        assertThat(first.turns)
                .as("turns, most of which would be those of Go's monitor")
                .isLessThan(1_500);
        assertThat(first.lines).anyMatch(line -> line.endsWith("with processors: 2"));
        assertThat(Gossip.run(List.of(program), NODES, 2, 2, VALUES).lines)
                .as("another seed")
                .isNotEqualTo(first.lines);
    }

    private static Gossip assertRepeats(int runs, String... command) throws Exception {
        Callable<Gossip> run = () -> Gossip.run(List.of(command), NODES, 1, 2, VALUES);
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            List<Future<Gossip>> all = threads.invokeAll(Collections.nCopies(runs, run));
            Gossip first = all.getFirst().get();
            assertThat(first.reads).hasSize(2).allMatch(values -> values.size() == VALUES);
            for (Future<Gossip> other : all) {
                assertThat(other.get().lines).isEqualTo(first.lines);
            }
            return first;
        }
    }
}
