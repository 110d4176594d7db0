package dev.drydock.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Drydock;
import dev.drydock.report.browser.Browser;
import java.io.BufferedReader;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code drydock view} with the built page in a browser. */
@Tag("browser")
class ViewBrowserTest {
    private static final String SCENARIO = """
            scenario: A leader is killed
            duration: 4s
            network: { latency: 5ms }
            nodes: { group: { protocol: raft, count: 3 } }
            workload: { arrivals: { poisson: 20/s } }
            faults: [{ at: 2s, crash: leader, for: 1s }]
            """;

    private Browser browser;
    private Thread server;

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws Exception {
        Assumptions.assumeTrue(Files.exists(LabTab.PAGE), "skipped: ./mvnw package builds dist/lab.html");
        System.setProperty("drydock.home", LabTab.PAGE.toRealPath().getParent().toString());
        browser = Browser.startInstalled();
    }

    @AfterEach
    void stop() throws Exception {
        if (browser != null) {
            browser.close();
        }
        if (server != null) {
            server.interrupt();
            server.join();
        }
    }

    /** Serves the page and returns the link that the command prints. */
    private URI view(String... words) throws Exception {
        PipedWriter out = new PipedWriter();
        BufferedReader printed = new BufferedReader(new PipedReader(out));
        CommandLine commands =
                Drydock.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(out));
        server = Thread.ofPlatform().start(() -> commands.execute(words));
        String line = printed.readLine();
        assertThat(line).startsWith("Open http://127.0.0.1:");
        return URI.create(line.substring("Open ".length()));
    }

    @Test
    void aLessonAboutServicesOpensInTheLectureView() throws Exception {
        browser.open(view("view", "../library/stories/two-choices.txt"));

        assertThat(browser.evaluate(whenShown(
                                "document.querySelector('#lecture:not([hidden]) canvas')",
                                "document.getElementById('lecture').textContent"))
                        .asString())
                .contains("The power of two choices", "mean latency");
    }

    private static String whenShown(String condition, String then) {
        return """
                new Promise(done => {
                  const look = () => %s ? done(%s) : requestAnimationFrame(look);
                  look();
                })""".formatted(condition, then);
    }

    @Test
    void aPressInAStoredReportShowsWhatHappened() throws Exception {
        Path scenario = Files.writeString(folder.resolve("killed.yaml"), SCENARIO);
        Path run = folder.resolve("run");
        Drydock.commandLine()
                .execute(
                        "run", scenario.toString(), "--trials", "2", "--out", run.toString(), "--quiet", "--no-report");

        browser.open(view("view", run.toString()));
        browser.evaluateInFrame(whenShown("document.getElementById('from')?.value", """
                (() => {
                  document.getElementById('from').value = 2.2;
                  document.getElementById('until').value = 3;
                  document.getElementById('see').click();
                })()"""));
        String happened = browser.evaluate(whenShown(
                        "document.querySelector('.player-happened .title')",
                        "document.querySelector('.player-happened').textContent"))
                .asString();

        assertThat(happened).matches("(?s)What happened *n\\d .*");
        assertThat(browser.requests()).anyMatch(request -> request.contains("/call/playScene?page="));
        assertThat(browser.problems()).isEmpty();
    }

    private String text(String selector) throws Exception {
        return browser.evaluate("document.querySelector('" + selector + "').innerText")
                .asString();
    }

    @Test
    void anotherShardOpensAtTheSameTimeAndLinksKeepIt() throws Exception {
        Path scenario = Files.writeString(folder.resolve("shards.yaml"), Sample.SHARDS + Sample.CALLS);
        browser.open(view("view", scenario.toString(), "--show-shard", "3", "--at", "1500ms"));
        browser.await("playerView?.isOpen");
        assertThat(browser.evaluate("playerView.overview.shard").intValue()).isEqualTo(3);

        browser.evaluate("document.querySelector('.player-shard input').value = 7");
        browser.evaluate("document.querySelector('.player-shard button').click()");
        browser.await("playerView.isOpen && playerView.overview.shard === 7");

        assertThat(browser.evaluate("playerView.scene.time").doubleValue()).isBetween(1.2e9, 1.5e9);
        assertThat(text(".node h4")).matches("n1 on m\\d");
        assertThat(browser.evaluate(
                                "playerView.current().then(situationFragment).then(readLink).then(link => link.situation.shard)")
                        .intValue())
                .isEqualTo(7);
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void nodesShowTheirDisksAndTimersAlsoAfterAReload() throws Exception {
        URI page = view(
                "view",
                Files.writeString(folder.resolve("killed.yaml"), SCENARIO).toString());
        browser.open(page);
        browser.await("playerView?.isOpen");
        browser.evaluate("playerView.stretch(2.05e9, 3e9)");
        int position = browser.evaluate("playerView.position").intValue();

        assertThat(text(".moment.summary")).contains("election timeout");

        browser.evaluate("""
                new Promise(done => {
                  const look = async () => (await readLink(location.href))?.situation.at >= 2 ? done() : setTimeout(look, 20);
                  look();
                })""");
        URI followed = URI.create(browser.evaluate("location.href").asString());
        browser.open(URI.create("about:blank"));
        browser.open(followed);
        browser.await("playerView?.isOpen");

        assertThat(browser.evaluate("playerView.position").intValue()).isEqualTo(position);
        assertThat(text(".node.disk .who")).contains("down", "term 1", "on disk");
        assertThat(text(".node.disk .epoch")).isEqualTo("1");
        assertThat(text(".node.up .timer")).matches("[a-z ]+ timer: [0-9.]+ [mµ]?s");
        assertThat(browser.problems()).isEmpty();
    }
}
