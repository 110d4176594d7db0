package dev.drydock.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.browser.Browser;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses the built page as people do: no error, and no request to anywhere. */
@Tag("browser")
class LabPageBrowserTest {
    /** Answers the question before a long run, which a slow machine can bring up. */
    private static final String RUN_ALL =
            "document.querySelector('#question:not([hidden]) button:nth-last-child(2)')?.click(),";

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
        resize(1024, 768);
        browser.open(PAGE);
        browser.evaluate("localStorage.clear(); sessionStorage.clear()");
        // A reload would return to the results, and run the scenario again.
        browser.open(URI.create("about:blank"));
        browser.open(PAGE);
        await("document.getElementById('verdict').textContent === 'Valid'");
        browser.evaluate("document.querySelector('nav [data-view=scenarios]').click()");
        browser.evaluate("element('editor-tab').click()");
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

    private static void resize(int width, int height) throws Exception {
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    private static void press(String key, int code) throws Exception {
        browser.call("Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", key, "windowsVirtualKeyCode", code));
    }

    private static void awaitRun(int number) throws Exception {
        await(RUN_ALL + " element('standing').textContent.startsWith('Run " + number
                + "') && document.querySelector('#sliders input')");
    }

    private static double edge(String id, String side) throws Exception {
        return browser.evaluate("element('" + id + "').getBoundingClientRect()." + side)
                .asDouble();
    }

    @Test
    void aScenarioIsRunChangedByASliderAndShared() throws Exception {
        resize(1400, 900);
        browser.evaluate(
                "element('sliders-tab').click();"
                        + " [...document.querySelectorAll('#list button')].find(card => card.textContent.includes('despite a preStop')).click()");
        awaitRun(1);
        assertThat(edge("picture", "height")).isGreaterThan(200);
        assertThat(Math.max(edge("picture", "bottom"), edge("sliders", "bottom")))
                .isLessThan(900);

        // So short a grace period ends the sleep, and the cure misses its bound.
        browser.evaluate("document.querySelector('[aria-label=\"Grace period\"]').focus()");
        press("Home", 36);
        awaitRun(2);
        assertThat(text("changed")).isEqualTo("Grace period: 60s → 6s");
        assertThat(text("standing")).contains("expectations of the original");
        assertThat(browser.evaluate("document.activeElement.ariaValueText").asString())
                .isEqualTo("6s");
        String answer = text("answer");
        browser.evaluate(
                "new Promise(done => { element('report').onload = () => done(); element('full').open = true; })");
        assertThat(browser.evaluateInFrame("document.querySelector('.answer').textContent")
                        .asString())
                .containsIgnoringCase("expect");
        assertThat(answer).contains("%").doesNotContainIgnoringCase("expect");

        resize(390, 844);
        browser.reload();
        awaitRun(1);
        assertThat(text("answer")).isEqualTo(answer);
        assertThat(edge("picture", "top")).isLessThan(500);
        assertThat(edge("sliders", "bottom")).isBetween(500.0, 845.0);
        browser.evaluate("say('Opened another.', () => {}, 'Bring back my text')");
        assertThat(edge("notice", "bottom")).isLessThan(edge("picture", "top"));
        resize(1400, 900);

        browser.evaluate("document.getElementById('share').click()");
        await("document.getElementById('link').value");
        String link = browser.evaluate("document.getElementById('link').value").asString();
        browser.evaluate("localStorage.clear()");
        // Otherwise only the fragment changes, and nothing is loaded.
        browser.open(URI.create("about:blank"));
        browser.open(URI.create(link));
        awaitRun(1);

        assertThat(text("answer")).isEqualTo(answer);
        assertThat(text("sliders")).contains("Grace period6s");
        assertThat(browser.problems()).isEmpty();
        assertThat(browser.requests())
                .allMatch(address ->
                        address.startsWith("file:") || address.startsWith("blob:") || address.startsWith("data:"));
    }

    @Test
    void settingsComeFirstAndARunShowsItsFirstTrialWhileItGoesOn() throws Exception {
        await("document.querySelector('.cm-unfold')");

        assertThat(text("about")).contains("go without a leader");
        assertThat(text("editor")).doesNotContain("go without a leader");
        assertThat(browser.evaluate("[...document.querySelectorAll('.cm-line')].find(line =>"
                                + " line.textContent.includes('electionTimeout')).getBoundingClientRect().bottom"
                                + " < document.getElementById('editor').getBoundingClientRect().bottom")
                        .asBoolean())
                .as(
                        "%s",
                        browser.evaluate(
                                "[...element('edit').children].map(part => part.id + ' ' + part.offsetHeight)"))
                .isTrue();
        browser.evaluate("document.querySelector('.cm-unfold').click()");
        assertThat(text("editor")).contains("go without a leader");

        // So many trials never end here, and the page may ask whether to run them all.
        browser.evaluate("document.querySelector('.cm-content').focus(); document.execCommand('selectAll');"
                + " document.execCommand('insertText', false, '{ scenario: Pasted, duration: 10s, expect: [linearizable],"
                + " nodes: { group: { protocol: raft, count: 3 } }, workload: { arrivals: { poisson: 200/s } } }')");
        browser.evaluate("document.getElementById('trials').value = 100000; document.getElementById('run').click()");
        String provisional = RUN_ALL
                + " element('standing').textContent.startsWith('Provisional') && document.querySelector('#picture svg')";
        await(provisional);
        assertThat(text("answer")).isEmpty();
        assertThat(edge("picture", "top")).isLessThan(768 / 2.0);

        // The sliders are those of the typed text, and one of them cancels the run.
        browser.evaluate("element('editor-tab').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowLeft' }))");
        await("element('sliders').textContent.includes('Operation rate200/s')");
        browser.evaluate(
                "Object.assign(document.querySelector('#sliders input'), { value: 0 }).dispatchEvent(new Event('input'))");
        await(provisional + " && recall().text.includes('poisson: 50/s')");
        assertThat(text("runs")).isEmpty();

        browser.evaluate("document.getElementById('stop-now').click()");
        await("document.getElementById('progress').hidden");

        assertThat(text("runs")).contains("stopped after");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void theFirstScenarioIsLightAndThePlayerOpensAtItsCrash() throws Exception {
        browser.evaluate("document.querySelector('nav [data-view=player]').click();"
                + " document.querySelector('.player-begin .door button').click()");
        await("playerView.isOpen");
        assertThat(browser.evaluate("playerView.happened.root.textContent").asString())
                .contains("crashes");
        assertThat(browser.evaluate("playerView.steps * element('trials').placeholder")
                        .intValue())
                .as("steps in all trials")
                .isBetween(1, 600_000);

        // A link without a moment still opens at the start.
        browser.evaluate("openPlayer(playerView.situation)");
        assertThat(browser.evaluate("playerView.position").intValue()).isZero();
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void linksLeadToTheManualAndTheLicences() throws Exception {
        assertThat(Path.of(URI.create(browser.evaluate("element('manual').href").asString())))
                .exists();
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

        assertThat(browser.evaluate("document.querySelectorAll('img, #mistakes b').length")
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
        await("!document.getElementById('runs').hidden && document.getElementById('progress').hidden");

        assertThat(browser.evaluate("document.querySelector('.sign.broken').parentElement.ariaLabel")
                        .asString())
                .isEqualTo("Show the report of run 1: Failed.");
    }
}
