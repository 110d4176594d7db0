package dev.drydock.cli.run;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code drydock compare} with policies for the leaders of shards. */
class CompareLeadersTest {
    private static final String SCENARIO = """
            scenario: Leaders far from their clients
            duration: 4s
            network: { regions: { roundTrip: { eu us: 20ms, eu asia: 20ms, us asia: 20ms } } }
            nodes:
              group: { protocol: raft, place: [eu, us, asia], leader: m1, shards: 6 }
            workload: { arrivals: { poisson: 100/s }, clients: { place: [us] } }
            measure: { warmup: 3s, trials: 3 }
            """;

    @TempDir
    private Path folder;

    private Done compare(String... more) throws IOException {
        Path scenario = Files.writeString(folder.resolve("far.yaml"), SCENARIO);
        List<Object> arguments =
                new ArrayList<>(List.of("compare", scenario, "--no-report", "--json", "--out", folder.resolve("run")));
        arguments.addAll(List.of(more));
        return drydock(arguments.toArray());
    }

    private static JsonNode comparison(Done done) {
        assertThat(done.status()).as(done.err()).isZero();
        return done.json().path("comparisons").path(0);
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"raft", "multi-paxos"})
    void nearClientsWinsAndNoneIsRankedToo(String protocol) throws IOException {
        JsonNode comparison = comparison(compare(
                "--policies=equal-counts,near-clients{window: 5s}",
                "--measure=all.mean",
                "--set=nodes.group.protocol=" + protocol));

        assertThat(comparison.path("winner").asString()).startsWith("near-clients");
        assertThat(comparison.path("ranking").path(2).path("name").asString()).isEqualTo("none");
    }

    @Test
    void aPolicyThatIsWorseThanNoneLoses() throws IOException {
        Done done = compare("--set=nodes.group.shards.leaders.policy=equal-counts", "--set=nodes.group.leader=m2");

        assertThat(comparison(done).path("winner").asString()).isEqualTo("none");
    }

    @Test
    void aPolicyThatNeverGetsAReportIsWarnedOf() throws IOException {
        Path scenario = Files.writeString(folder.resolve("far.yaml"), SCENARIO);
        Done done = drydock("validate", scenario, "--set=nodes.group.shards.leaders={ policy: by-load, delay: 3s }");

        assertThat((done.out() + done.err()).replaceAll("\\s+", " ")).contains("before the first reports arrive");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --seed=1                                              | such as --policies equal-counts,by-load
            --policies=by-lod                                     | did you mean 'by-load'
            --policies=random                                     | drydock list leader-policies
            --policies=by-load{window:0s}                         | must be above 0
            --policies=by-load --set=nodes.group.protocol=epaxos  | epaxos cannot transfer leadership
            --set=nodes.group.shards.leaders.delay=101s           | at most 100 intervals, not 101
            """)
    void wrongInputIsRefused(String options, String message) throws IOException {
        Done done = compare(options.split(" ", -1));

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err().replaceAll("\\s+", " ")).contains(message);
    }
}
