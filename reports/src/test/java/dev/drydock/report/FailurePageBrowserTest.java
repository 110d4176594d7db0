package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The drawing at the top of a failed run's page in a real browser. Skipped where no Chromium is on the path. */
@Tag("browser")
class FailurePageBrowserTest {
    private static final String PICTURE = "document.getElementById('chart').toDataURL()";
    private static final String TEXT = "document.getElementById('failure').innerText";

    @TempDir
    private Path temp;

    @Test
    void eachVariantThatFailedCanBeSeen() throws Exception {
        RunRecord run = SampleFailures.twoLeaders();
        VariantRecord only = run.variants().getFirst();
        RunRecord swept = run.withVariants(List.of(
                with(only, "1s"), with(only.reworded(cause -> cause.replace("client 78", "client 79")), "2s")));
        try (Browser browser = Browser.startInstalled()) {
            browser.open(Files.writeString(temp.resolve("page.html"), HtmlReport.render(swept)));
            String empty = browser.evaluate("document.createElement('canvas').toDataURL()")
                    .asString();
            assertThat(browser.evaluate(PICTURE).asString()).hasSizeGreaterThan(5 * empty.length());
            assertThat(browser.evaluate(TEXT).asString()).contains("client 78").doesNotContain("client 79");

            browser.evaluate("(() => { const key = document.getElementById('key'); key.value = '1';"
                    + "key.dispatchEvent(new Event('change')); })()");

            assertThat(browser.evaluate(TEXT).asString())
                    .contains("client 79", "--variant 2 --trial 2")
                    .doesNotContain("client 78");
            assertThat(browser.problems()).isEmpty();
        }
    }

    private static VariantRecord with(VariantRecord variant, String timeout) {
        return new VariantRecord(
                new TreeMap<>(Map.of("nodes.raft.electionTimeout", timeout)),
                variant.traceHash(),
                variant.trialsDone(),
                variant.summary(),
                variant.verdicts(),
                variant.expectations(),
                variant.trials(),
                variant.latencies());
    }
}
