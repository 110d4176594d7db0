package dev.drydock.lab;

import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the first trials of every ready-made scenario in a browser and on the JVM: hashes, measures and reports are equal. */
@Tag("browser")
class SameResultsTest {
    private static final Path LIBRARY = Path.of("../../scenarios/library");
    private static final int TRIALS = 2;

    private static LabTab tab;

    @TempDir
    static Path folder;

    @BeforeAll
    static void open() throws Exception {
        tab = LabTab.open();
    }

    @AfterAll
    static void close() throws Exception {
        if (tab != null) {
            tab.close();
        }
    }

    static List<String> scenarios() throws IOException {
        try (Stream<Path> files = Files.walk(LIBRARY)) {
            return files.map(file -> LIBRARY.relativize(file).toString())
                    .filter(name -> name.endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                Sample.SHARDS + "workload: { arrivals: { poisson: 200/s } }\nanswer: shards.busy.max",
                Sample.SHARDS + Sample.CALLS,
                Sample.CALLS
                        + "scenario: Calls\nduration: 3s\nnodes: { group: { protocol: raft } }\nfaults: [{ at: 1s, crash: leader }]"
            })
    void shardsAndCallsToTheGroupGiveTheSame(String yaml) throws Exception {
        tab.run(yaml, TRIALS).assertIsLike(Sample.onJvm(new Bench(folder), folder, yaml, TRIALS));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aScenarioGivesTheSameInABrowserAndOnTheJvm(String name) throws Exception {
        Bench bench = new Bench(folder);
        Path file = LIBRARY.resolve(name);
        try (Stream<Path> siblings = Files.list(file.getParent())) {
            for (Path data :
                    siblings.filter(each -> each.toString().endsWith(".csv")).toList()) {
                bench.put(data.getFileName().toString(), Files.readString(data));
                tab.put(data.getFileName().toString(), Files.readString(data));
            }
        }
        String yaml = Files.readString(file);

        int trials = FixedSeeds.ofCostlySearch(TRIALS);
        CompletableFuture<Sample> jvm = CompletableFuture.supplyAsync(() -> Sample.onJvm(bench, folder, yaml, trials));

        tab.run(yaml, trials).assertIsLike(jvm.get());
    }
}
