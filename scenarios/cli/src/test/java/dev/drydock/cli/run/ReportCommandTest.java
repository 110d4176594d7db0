package dev.drydock.cli.run;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.terminal.Exit;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTest {
    @TempDir
    private Path folder;

    @Test
    void aPublishedReportNamesItsLabPage() throws Exception {
        Path scenario = Files.writeString(
                folder.resolve("small.yaml"),
                "scenario: Small\nduration: 1s\nnodes: { group: { protocol: raft, count: 3 } }\n");
        Path run = folder.resolve("run");
        Path site = folder.resolve("site");
        drydock("run", scenario, "--out", run, "--quiet", "--no-report");

        assertThat(drydock("report", run, "--out", site, "--quiet", "--lab", "../\"lab\"/index.html")
                        .status())
                .isZero();
        assertThat(Files.readString(site.resolve("report.html")))
                .contains("<head><meta name=\"drydock-lab\" content=\"../&quot;lab&quot;/index.html\">");
        assertThat(drydock("report", run, "--lab", "javascript:alert(1)").status())
                .isEqualTo(Exit.WRONG_INPUT);
    }
}
