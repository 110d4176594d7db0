package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunOfHistoryTest {
    /** With this clock, only the third trial has a stale read. */
    private static final String LEASES = """
            scenario: Lease small
            seed: 7
            duration: 7s
            network: { latency: 1ms..2ms }
            nodes:
              group: { protocol: raft, count: 3 }
              raft: { electionTimeout: 1s..1050ms, heartbeat: 100ms, clockErrorBound: 200ms, reads: lease }
            workload:
              clients: { latency: 20ms }
              arrivals: { poisson: 200/s }
              operations: { read: 70%, write: 30% }
              keys: { uniform: 2 }
              timeout: 100ms
            faults:
              - { at: 3s, clock: leader, drift: -330000ppm }
              - { at: 5s, isolate: leader, for: 1500ms }
            measure: { warmup: 2s, trials: 24 }
            expect: [linearizable]
            """;

    @TempDir
    Path folder;

    private Path run(int trials) throws IOException {
        Path out = folder.resolve("run");
        Path scenario = Files.writeString(folder.resolve("leases.yaml"), LEASES);
        Done.drydock("run", scenario, "--trials", trials, "--no-report", "--out", out);
        return out;
    }

    private static String line(String text) {
        return text.replaceAll("\\s+", " ");
    }

    @Test
    @Tag("simulation")
    void theFirstTrialDoesNotStandForARunInWhichAnotherFailed() throws IOException {
        Path run = run(3);
        Done whole = Done.drydock("check", run);
        Done first = Done.drydock("check", run.resolve("history.edn"));

        assertThat(whole.status()).isEqualTo(2);
        assertThat(line(whole.err())).contains("trial 3 is not linearizable", "--trial 3 --history FILE");
        assertThat(first.status()).isZero();
        assertThat(line(first.out())).contains("only the first of the run's 3 trials", "trial 3 is not linearizable");
    }

    @Test
    void withoutAFailureItOnlySaysWhatIsLeftOut() throws IOException {
        Done done = Done.drydock("check", run(2));

        assertThat(done.status()).isZero();
        assertThat(line(done.out()))
                .contains("only the first of the run's 2 trials")
                .doesNotContain("not linearizable");
    }

    @Test
    void withoutAReadableRecordItSaysThatOtherTrialsMayExist() throws IOException {
        Path run = run(2);
        Files.writeString(run.resolve("run.json"), "{");
        Done done = Done.drydock("check", run);

        assertThat(done.status()).isZero();
        assertThat(line(done.out()))
                .contains("run.json beside this history cannot be read", "there may be others, which were not checked");
    }

    @Test
    void aFailedCompareAndSetIsReadAsInTheRun() throws IOException {
        Path run = run(1);
        Path history = Files.writeString(
                run.resolve("history.edn"), Checking.sequence("0 write 1 > ok 1; 0 cas [1 2] > fail [1 2]"));

        assertThat(Done.drydock("check", run).status()).isOne();
        assertThat(Done.drydock("check", run, "--failed-cas", "either").status())
                .isZero();
        Files.writeString(run.resolve("run.json"), "{");
        assertThat(Done.drydock("check", history).status()).isZero();
    }
}
