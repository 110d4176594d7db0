package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TrialFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs in a process that is killed, or whose disk fills up, and the same command afterwards. */
@Tag("process")
@EnabledOnOs(OS.LINUX)
@Timeout(600)
class KilledRunTest {
    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void runUndisturbed() throws IOException {
        file = Files.writeString(folder.resolve("x.yaml"), """
                scenario: x
                duration: 3s
                nodes: { group: { protocol: raft } }
                workload: { arrivals: { poisson: 20/s } }
                faults: [{ at: 1s, crash: leader, for: 500ms }]
                sweep: { network.loss: [0%, 5%] }
                measure: { trials: 100 }
                """);
        assertThat(run("whole").status()).isZero();
    }

    private Done run(String out) {
        return Done.drydock("run", file, "--no-report", "--out", folder.resolve(out));
    }

    private Process start(String limit) throws IOException {
        return OwnProcess.start(
                folder, limit, "run", file, "--no-report", "--jobs", 2, "--out", folder.resolve("study"));
    }

    private long storedBytes() {
        return new TrialFiles(new RunFolder(folder.resolve("study")))
                .unfinished("run").stream()
                        .mapToLong(each -> each.toFile().length())
                        .sum();
    }

    @Test
    void afterKillsTheSameCommandEndsInTheSameFiles() throws Exception {
        long all = Files.size(folder.resolve("whole/trials.bin"));
        for (long bytes : new long[] {all / 4, all / 2}) {
            Process process = start("unlimited");
            while (process.isAlive() && storedBytes() < bytes) {
                Thread.sleep(2);
            }
            process.destroyForcibly().waitFor();
        }

        assertThat(run("study").err()).contains("Reusing");
        RunFiles.assertSame(folder.resolve("study"), folder.resolve("whole"));
    }

    @Test
    void afterAFullDiskTheSameCommandEndsInTheSameFiles() throws Exception {
        // In blocks of 512 or 1,024 bytes, depending on the shell.
        Process process = start(Long.toString(Files.size(folder.resolve("whole/trials.bin")) / 1_500));
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).isEqualTo(3);
        assertThat(err).contains("cannot write", "the same command resumes the run");
        assertThat(run("study").err()).contains("Reusing", "of 200 trials from");
        RunFiles.assertSame(folder.resolve("study"), folder.resolve("whole"));
    }
}
