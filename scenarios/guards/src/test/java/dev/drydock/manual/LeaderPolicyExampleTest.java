package dev.drydock.manual;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's leader policy works as a plug-in, and mistakes in it are explained. */
class LeaderPolicyExampleTest {
    private static final String TRANSFER = "round.transfer(shard, to);";

    @TempDir
    private Path folder;

    private Done run(String transfer) throws IOException {
        String example = Page.read(Page.DOCS.resolve("java.md")).blocks("java").stream()
                .filter(block -> block.contains(TRANSFER))
                .findFirst()
                .orElseThrow();
        Path source = Files.writeString(folder.resolve("Evict.java"), example.replace(TRANSFER, transfer));
        Path scenario = Files.writeString(folder.resolve("evict.yaml"), """
                scenario: Evict
                duration: 3s
                machines: { count: 4 }
                nodes:
                  group: { protocol: raft, leader: m2, shards: { count: 8, leaders: { policy: { evict: { machine: m2 } } } } }
                measure: { warmup: 2s }
                expect: [machine.m2.leaders = 0]
                """);
        return drydock("run", scenario, "--plugin", source, "--no-report", "--out", folder.resolve("run"));
    }

    @Test
    void emptiesItsMachineAndIsListed() throws IOException {
        Done done = run(TRANSFER);

        assertThat(done.status()).as(done.out() + done.err()).isZero();
        assertThat(drydock("list", "leader-policies", "evict", "--plugin", folder.resolve("Evict.java"))
                        .out())
                .contains("machine: m1");
    }

    @Test
    void failsTheExpectationWithoutItsTransfers() throws IOException {
        assertThat(run("").status()).isOne();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            round.transfer(8, to);                                 | evict must name a shard by an index of at least 0 and below 8, not 8
            for (int m = 0; m < 4; m++) round.transfer(shard, m); | to the machine of a replica, one of [
            java.util.Optional.empty().get();                      | No value present
            """)
    void aMistakeIsReportedWithItsLine(String transfer, String message) throws IOException {
        assertThat(run(transfer).err().replaceAll("\\s+", " ")).contains("error in a plug-in", "Evict.java:", message);
    }
}
