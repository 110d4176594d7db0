package dev.drydock.cli;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.record.LiveCounters;
import dev.drydock.record.LiveCounters.Counted;
import dev.drydock.record.LiveCounters.Period;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A simulation with known costs takes the place of the live group, from the run folder to the use of the model file. */
class CalibrateCostsTest {

    private static final long SECOND = 1_000_000_000L;

    private static final String TRUTH = """
            network: { jitter: 100us }
            nodes:
              disk: { sync: 600us }
              cpu: { perRequest: 90us, perMessage: 8us, perSend: 8us, perEntry: 10us, perSync: 300us, sharedCores: 1.5 }
            """;

    @TempDir
    Path folder;

    @Test
    @Tag("simulation")
    void twoLoadsPredictTheGreatestThroughputOfFiveNodes() throws IOException {
        Path truth = Files.writeString(folder.resolve("truth.yaml"), TRUTH);
        List<Map<String, Double>> seen = run(truth, 3, "{poisson: 500/s}, {poisson: 2500/s}");
        LiveFiles files = live();
        files.write(new LiveCounters(List.of(period(0, seen.get(0)), period(1, seen.get(1)))));
        Path model = folder.resolve("model.yaml");

        Done done = drydock("calibrate", files.folder().path(), "--out", model);

        assertThat(done.out()).as(done.err()).contains("Fit to", "median latency");
        assertThat(done.err()).contains("The cost of bytes is not in the model").doesNotContain("misses", "One load");
        assertThat(Files.readString(model))
                .contains("sharedCores: 1.500")
                .containsPattern("perSync: (2[1-9]|3[0-8])\\d[.u]");
        String full = "{closed: {clients: 64}}";
        assertThat(run(model, 5, full).getFirst().get("throughput"))
                .isCloseTo(run(truth, 5, full).getFirst().get("throughput"), withinPercentage(20));
    }

    @Test
    @Tag("simulation")
    void costsThatHoldOnlyTogetherAreNotWrittenInPart() throws IOException {
        Path truth = Files.writeString(folder.resolve("truth.yaml"), TRUTH);
        List<Map<String, Double>> seen = run(truth, 3, "{poisson: 2500/s}], network.jitter: [1ms");
        LiveFiles files = live();
        files.write(new LiveCounters(List.of(period(0, seen.getFirst()))));

        Done done = drydock("calibrate", files.folder().path());

        assertThat(done.out()).isEmpty();
        assertThat(done.err()).contains("only together, but the sweep sets network.jitter");
    }

    @Test
    void runsThatCannotBeFittedSayWhy() throws IOException {
        run(Files.writeString(folder.resolve("truth.yaml"), TRUTH), 3, "{poisson: 10/s}");
        LiveFiles files = live();
        assertThat(drydock("calibrate", files.folder().path()).err()).contains("the run has no node counters");

        Files.writeString(files.folder().file(LiveFiles.COUNTERS), "{\"periods\": [{}]}");
        assertThat(drydock("calibrate", files.folder().path()).err()).contains("counters.json", "damaged");
    }

    private LiveFiles live() {
        LiveFiles files = new LiveFiles(new RunFolder(folder.resolve("run3")));
        files.write(new LiveRecord("Docker", List.of(), List.of(), List.of(), List.of()));
        return files;
    }

    private List<Map<String, Double>> run(Path model, int nodes, String arrivals) throws IOException {
        Path scenario = Files.writeString(folder.resolve("loads.yaml"), """
                scenario: Loads
                duration: 2s
                measure: { warmup: 500ms, trials: 1 }
                nodes: { like: etcd, group: { protocol: raft, count: %d } }
                workload: { operations: { write: 100%% } }
                sweep: { workload.arrivals: [%s] }
                """.formatted(nodes, arrivals));
        Path out = folder.resolve("run" + nodes);
        Done done = drydock("run", scenario, "--model", model, "--out", out, "--quiet", "--no-report");
        assertThat(done.status()).as(done.err()).isZero();
        List<Map<String, Double>> measures = new ArrayList<>();
        new RunFolder(out)
                .read()
                .variants()
                .forEach(each -> measures.add(each.trials().getFirst().measures()));
        return measures;
    }

    /** Returns a second in which the nodes did three quarters of the work of two cores. */
    private static Period period(int variant, Map<String, Double> measures) {
        long operations = Math.round(measures.get("throughput"));
        long syncs = Math.round(measures.get("syncsPerOperation") * operations / 3);
        List<Counted> nodes = Stream.of("n1", "n2", "n3")
                .map(node -> new Counted(
                        node,
                        false,
                        SECOND,
                        new TreeMap<>(Map.of(
                                LiveCounters.PROCESSOR,
                                Math.round(measures.get("utilisation.cpu." + node) * SECOND),
                                LiveCounters.SYNCS,
                                syncs,
                                LiveCounters.SYNC_TIME,
                                syncs * 600_000))))
                .toList();
        double busy = nodes.stream()
                        .mapToDouble(node -> node.perSecond(LiveCounters.PROCESSOR))
                        .sum()
                / SECOND
                / 0.75;
        return new Period(
                variant,
                1,
                0,
                SECOND,
                2,
                busy,
                operations,
                operations,
                Math.round(measures.get("all.p50")),
                nodes,
                List.of());
    }
}
