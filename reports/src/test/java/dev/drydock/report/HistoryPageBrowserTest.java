package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.ClientOperation;
import dev.drydock.record.Verdict;
import dev.drydock.record.edn.EdnHistory;
import dev.drydock.record.edn.RecordedHistory;
import dev.drydock.report.browser.Browser;
import dev.drydock.report.history.CheckedHistory;
import dev.drydock.report.history.HistoryPage;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of a checked history in a real browser. Skipped where no Chromium is on the path. */
@Tag("browser")
class HistoryPageBrowserTest {
    private static final String HOSTILE = "<img src=x onerror=alert(1)></script><script>alert(2)</script>";
    private static final String HISTORY = """
        {:process 0, :type :invoke, :f :write, :value "VALUE", :time 1000}
        {:process :nemesis, :type :info, :f :start-partition, :value "VALUE", :time 1500}
        {:process 0, :type :ok, :f :write, :value "VALUE", :time 2000}
        {:process 1, :type :invoke, :f :write, :value 2, :time 3000}
        {:process 1, :type :info, :f :write, :value 2, :time 4000}
        {:process 2, :type :invoke, :f :read, :value nil, :time 5000}
        {:process 2, :type :ok, :f :read, :value nil, :time 6000}
        """;

    private static Browser browser;

    @TempDir
    private Path temp;

    @BeforeAll
    static void startBrowser() throws Exception {
        browser = Browser.startInstalled();
    }

    @AfterAll
    static void stopBrowser() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void drawsEveryClientAndAsksForNothing() throws Exception {
        Path page = open(HISTORY.replace("VALUE", "1"));

        assertThat(browser.problems()).isEmpty();
        assertThat(browser.requests()).containsExactly(page.toUri().toString());
        assertThat(browser.evaluate("document.querySelector('h1').textContent").asString())
                .isEqualTo("history.edn");
        assertThat(colours()).as("colours of the chart").isGreaterThan(5);
    }

    @Test
    void valuesStayTexts() throws Exception {
        open(HISTORY.replace("VALUE", HOSTILE));

        assertThat(browser.problems()).isEmpty();
        assertThat(browser.evaluate("document.querySelectorAll('img, script').length")
                        .asInt())
                .isEqualTo(2);
        browser.evaluate("(() => { const box = document.getElementById('chart').getBoundingClientRect();"
                + "for (let x = box.left; x < box.right; x += 10) for (let y = box.top; y < box.bottom; y += 9)"
                + "if (!document.getElementById('tip').textContent.includes('onerror'))"
                + "document.getElementById('chart').dispatchEvent("
                + "new PointerEvent('pointermove', { clientX: x, clientY: y, pointerId: 1 })); })()");
        assertThat(browser.evaluate("document.getElementById('tip').textContent")
                        .asString())
                .contains("<img src=x onerror=alert(1)>", "process 0, lines 1 and 3");
        assertThat(browser.evaluate("document.querySelectorAll('img').length").asInt())
                .isZero();
    }

    @Test
    void keysZoomAndMove() throws Exception {
        open(HISTORY.replace("VALUE", "1"));
        String whole = pixels();

        press("+");
        String closer = pixels();
        assertThat(closer).isNotEqualTo(whole);
        press("ArrowRight");
        assertThat(pixels()).isNotEqualTo(closer);
        press("Home");
        assertThat(pixels()).isEqualTo(whole);
    }

    private static void press(String key) throws Exception {
        browser.evaluate("document.getElementById('picture').dispatchEvent(new KeyboardEvent('keydown', { key: '" + key
                + "' }))");
    }

    private static String pixels() throws Exception {
        return browser.evaluate("document.getElementById('chart').toDataURL()").asString();
    }

    private static int colours() throws Exception {
        return browser.evaluate("(() => { const c = document.getElementById('chart');const d ="
                        + " c.getContext('2d').getImageData(0, 0, c.width, c.height).data; const seen = new"
                        + " Set();for (let i = 0; i < d.length; i += 4) seen.add(d[i] + ' ' + d[i + 1] + ' ' + d[i"
                        + " + 2]);return seen.size; })()")
                .asInt();
    }

    private Path open(String text) throws Exception {
        RecordedHistory recorded =
                EdnHistory.recorded(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), Optional.empty());
        List<ClientOperation> operations = List.copyOf(recorded.history().operations());
        ClientOperation culprit = operations.getLast();
        CheckedHistory.Key key =
                new CheckedHistory.Key("x", operations, operations, Optional.of(culprit), operations.subList(0, 1));
        CheckedHistory history = new CheckedHistory(
                "history.edn",
                Verdict.Status.BROKEN,
                "Not linearizable",
                List.of("A sentence with " + HOSTILE),
                List.of(new CheckedHistory.Fact("Model", "register")),
                List.of(key),
                recorded.source().nemesis(),
                true,
                recorded.source()::origin,
                "1");
        Path page = Files.writeString(temp.resolve("why.html"), HistoryPage.render(history));
        browser.open(page);
        return page;
    }
}
