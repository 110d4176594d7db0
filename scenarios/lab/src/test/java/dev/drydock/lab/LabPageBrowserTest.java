package dev.drydock.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.browser.Browser;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses the built page as people do: no error, and no request to anywhere. */
@Tag("browser")
class LabPageBrowserTest {
    private static final Path PAGE = LabTab.PAGE.toAbsolutePath().normalize();

    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        Assumptions.assumeTrue(Files.exists(PAGE), "skipped: ./mvnw package builds dist/lab.html");
        browser = Browser.startInstalled();
    }

    @AfterAll
    static void stop() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    /** Opens the page as for the first time: it remembers what was typed. */
    @BeforeEach
    void open() throws Exception {
        browser.open(PAGE);
        browser.evaluate("localStorage.clear()");
        browser.open(PAGE);
        await("document.getElementById('verdict').textContent === 'Valid'");
    }

    /** Waits until an expression is true. */
    private static void await(String expression) throws Exception {
        browser.evaluate("new Promise(done => { const look = () => (" + expression
                + ") ? done() : setTimeout(look, 20); look(); })");
    }

    private static String text(String id) throws Exception {
        return browser.evaluate("document.getElementById('" + id + "').textContent")
                .asString();
    }

    @Test
    void problemsAndPlacementsOfContainersAreShown() throws Exception {
        browser.evaluate("document.getElementById('container-example').click()");
        await("document.querySelector('#container-answer .item')");
        assertThat(text("container-answer")).contains("latest-tag (warning)", "instead: image: postgres:VERSION");

        browser.evaluate("document.querySelector('[data-ask=place]').click()");
        await("document.querySelector('#container-answer .blocks table')");
        assertThat(text("container-answer")).contains("Where the containers run", "Fragmented");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void aScenarioIsRunReadAndShared() throws Exception {
        browser.evaluate("document.getElementById('trials').value = 1; document.getElementById('run').click()");
        await("!document.getElementById('report').hidden && document.getElementById('progress').hidden");

        assertThat(browser.evaluateInFrame("document.querySelector('h1').textContent")
                        .asString())
                .isEqualTo("A leader crash under load, five regions");
        assertThat(text("runs")).contains("outage");

        browser.evaluate("document.getElementById('share').click()");
        await("document.getElementById('link').value");
        String link = browser.evaluate("document.getElementById('link').value").asString();
        // Otherwise only the fragment changes, and nothing is loaded.
        browser.open(URI.create("about:blank"));
        browser.open(URI.create(link));
        await("document.getElementById('verdict').textContent === 'Valid'");

        assertThat(text("title")).isEqualTo("A leader crash under load, five regions");
        assertThat(browser.problems()).isEmpty();
        assertThat(browser.requests())
                .allMatch(address ->
                        address.startsWith("file:") || address.startsWith("blob:") || address.startsWith("data:"));
    }

    @Test
    void aLinkLeadsToTheLicences() throws Exception {
        await("document.getElementById('licences').href.startsWith('blob:')");

        assertThat(browser.evaluate("fetch(document.getElementById('licences').href).then(answer => answer.text())")
                        .asString())
                .contains("commons-math3", "HdrHistogram", "snakeyaml-engine", "j2html", "teavm-classlib", "teavm-core")
                .contains("codemirror__view", "Apache ECharts")
                .doesNotContain("netty");
    }

    @Test
    void textsOfTheScenarioStayTexts() throws Exception {
        browser.evaluate("document.querySelector('.cm-content').focus();"
                + " document.execCommand('selectAll');document.execCommand('insertText', false, 'scenario: <img"
                + " src=x onerror=alert(1)>\\n"
                + "nodes: { group: { protocol: <b>raft } }')");
        await("document.getElementById('mistakes').textContent.includes('<b>raft')");

        assertThat(browser.evaluate("document.querySelectorAll('img, b').length")
                        .intValue())
                .isZero();
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void aRunThatFailedIsListedAsFailed() throws Exception {
        browser.evaluate("document.querySelector('.cm-content').focus(); document.execCommand('selectAll');"
                + " document.execCommand('insertText', false, '{ scenario: Slow, duration: 1s, expect: [sojourn.mean < 1ms],"
                + " services: { api: { traffic: { arrivals: { poisson: 50/s } }, work: 10ms, servers: { count: 1 },"
                + " balancer: { policy: random } } } }')");
        browser.evaluate("document.getElementById('trials').value = 1; document.getElementById('run').click()");
        await("!document.getElementById('report').hidden && document.getElementById('progress').hidden");

        assertThat(browser.evaluate("document.querySelector('.sign.broken').parentElement.ariaLabel")
                        .asString())
                .isEqualTo("Show the report of run 1: Failed.");
    }
}
