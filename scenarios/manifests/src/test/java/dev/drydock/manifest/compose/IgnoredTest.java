package dev.drydock.manifest.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.Finding;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.scenario.text.ScenarioFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No key of a service is dropped in silence. The keys are those of {@link KeyShape}, so a new one is covered at once. */
class IgnoredTest {
    @Test
    void everyUnusedKeyOfAServiceIsReportedAndOnlyTheseCanChangeAnAnswer(@TempDir Path folder) throws IOException {
        List<String> unused = KeyShape.all().get("service").entrySet().stream()
                .filter(each -> !each.getValue().used())
                .map(Map.Entry::getKey)
                .toList();
        Path file = Files.writeString(
                folder.resolve("compose.yaml"),
                "services: { a.b: { image: a, " + String.join(": a, ", unused) + ": a } }");
        Imported imported = ComposeFiles.read(List.of(file), ImportOptions.DEFAULT, ScenarioFiles.AS_NAMED);

        assertThat(imported.findings())
                .filteredOn(each -> each.kind() == Finding.Kind.IGNORED)
                .hasSameSizeAs(unused);
        assertThat(imported.omissions()).allMatch(each -> each.workload().equals("a.b"));
        assertThat(imported.omissions())
                .extracting(each -> each.what().replace("'", ""))
                .containsExactlyInAnyOrder(
                        "blkio_config",
                        "cpu_count",
                        "cpu_percent",
                        "cpu_rt_period",
                        "cpu_rt_runtime",
                        "cpuset",
                        "models",
                        "post_start",
                        "pre_start",
                        "pre_stop",
                        "provider");
    }
}
