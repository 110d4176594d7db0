package dev.drydock.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.report.JsonReport;
import dev.drydock.report.browser.Browser;
import dev.drydock.scenario.cure.CureBudget;
import dev.drydock.scenario.cure.CureSearch;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The page searches for the cure of a failed run, and applies it. */
@Tag("browser")
class CuresBrowserTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String SERVICE = """
            scenario: A timeout that is too short 🚢
            duration: 10s
            measure: { trials: 2 }
            services:
              api:
                traffic: { arrivals: { poisson: 100/s } }
                work: 20ms
                servers: { count: 4, cores: 2 }
                balancer: { policy: round-robin }
                caller: { timeout: 15ms }  # a guess
            expect: [errors < 1%]
            """;
    private static final String GROUP = """
            scenario: A slow election
            duration: 15s
            measure: { trials: 2 }
            nodes: { group: { protocol: raft }, raft: { heartbeat: 100ms } }
            sweep: { nodes.raft.electionTimeout: [300ms..600ms, 3s..4s] }
            workload: { arrivals: { poisson: 20/s } }
            faults: [{ at: 6s, crash: leader }]
            expect: [outage < 2500ms]
            """;
    private static final String QUEUE = """
            scenario: Too few consumers
            duration: 10s
            measure: { trials: 2 }
            queues:
              jobs: { rabbitmq: {}, publish: { poisson: 50/s }, consumers: { count: 1, work: 30ms } }
            expect: [p99(jobs.sojourn) < 500ms]
            """;

    /** After the call hold, a search makes no progress until it is stopped, however fast the machine is. */
    private static final String HOLD = """
            ;CALLS.hold = () => {
              const real = lab;
              lab = Object.create(real, {
                advanceCure: { value: () => '{"share": 0.3}' },
                stopCure: { value: () => { lab = real; real.stopCure(); } },
              });
            };
            """;

    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        browser = LabTab.withWorker(HOLD);
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 1400, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        browser.await("element('verdict').textContent === 'Valid'");
        browser.evaluate("""
                show('scenarios');
                element('editor-tab').click();
                element('full').open = true;
                startedEngine.replace({ kind: 'stopped' });
                saveFile = (name, blob) => { window.saved = blob; };
                element('report').onload = ({ target }) => { window.loaded = target.src; };
                null""");
    }

    @AfterEach
    void hasNoErrors() {
        assertThat(browser.problems()).isEmpty();
    }

    @AfterAll
    static void stop() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    private static void type(String yaml) throws Exception {
        browser.evaluate("""
                document.querySelector('.cm-content').focus();
                document.querySelector('.cm-content').dispatchEvent(new KeyboardEvent('keydown', { key: 'a', ctrlKey: true }));
                var clipboardData = new DataTransfer();
                clipboardData.setData('text/plain', %s);
                document.querySelector('.cm-content').dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
                """.formatted(JSON.writeValueAsString(yaml)));
    }

    private static void run(String yaml) throws Exception {
        type(yaml);
        click("run");
        browser.await("element('progress').hidden");
    }

    private static void click(String id) throws Exception {
        browser.evaluate("element('" + id + "').click()");
    }

    private static String text(String id) throws Exception {
        return browser.evaluate("element('" + id + "').textContent").asString();
    }

    private static String endOfSearch() throws Exception {
        browser.await("element('cure-stop').hidden && window.loaded === element('report').src");
        return text("cure-state");
    }

    private static JsonNode saved() throws Exception {
        return JSON.readTree(browser.evaluate("document.querySelector('[data-save=record]').click(); saved.text()")
                .asString());
    }

    /** Applies the best cure, and expects a run in this state that starts no search. */
    private static void apply(String state) throws Exception {
        browser.evaluate("window.runs = document.querySelectorAll('#runs .sign').length");
        browser.evaluateInFrame("document.querySelector('.apply-cure:not([hidden])').click()");
        browser.await("document.querySelectorAll('#runs .sign').length > window.runs && element('progress').hidden");
        assertThat(browser.evaluate(
                                "document.querySelector('#runs .shown .sign').className + ' ' + element('cure').hidden")
                        .asString())
                .isEqualTo("sign " + state + " true");
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVICE, GROUP, QUEUE})
    void theCuresAreThoseOfTheJvmAndOneClickAppliesOne(String yaml) throws Exception {
        ScenarioRun run = ScenarioRun.of(new ScenarioText("scenario.yaml", yaml));
        RunRecord record = run.run();
        JsonNode jvm = JSON.readTree(
                JsonReport.of(record.withCures(new CureSearch(run, record, CureBudget.SMALL).run()), null));

        run(yaml);
        assertThat(endOfSearch()).endsWith("has a cure.");
        JsonNode page = saved();
        for (String key : new String[] {"set", "effect", "tried", "reruns"}) {
            assertThat(page.findValues(key)).isNotEmpty().isEqualTo(jvm.findValues(key));
        }
        apply("held");
    }

    @Test
    void aSearchIsStoppedAndTakenFurtherAndItsCureIsUndone() throws Exception {
        browser.evaluate("startedEngine.call('hold')");
        run(SERVICE);
        assertThat(text("cure-state")).startsWith("Searching");
        assertThat(saved().get("answer").asString()).contains("requests failed");
        click("cure-stop");
        assertThat(endOfSearch()).startsWith("Stopped. No cure");

        click("cure-further");
        assertThat(endOfSearch()).startsWith("The report");
        String before = text("editor");
        apply("held");
        assertThat(text("editor")).contains("ms }  # a guess").doesNotContain("15ms");
        browser.evaluate(
                "document.querySelector('.cm-content').dispatchEvent(new KeyboardEvent('keydown', { key: 'z', ctrlKey: true }))");
        assertThat(text("editor")).isEqualTo(before);
    }

    @Test
    void anEditEndsAFurtherSearchAndKeepsTheFirstCure() throws Exception {
        run(SERVICE);
        endOfSearch();
        browser.evaluate("startedEngine.call('hold')");
        click("cure-further");
        type(SERVICE + "seed: 2");
        assertThat(endOfSearch()).startsWith("Stopped.").endsWith("has a cure.");
    }

    @Test
    void anUpdateIsCuredInTheKeysOfItsFile() throws Exception {
        browser.evaluate("element('cure-state').textContent = ''; element('machines').value = '1,4,8GiB'");
        click("container-example");
        browser.await("element('update').value");
        browser.evaluate("document.querySelector('[data-ask=rollout]').click()");
        browser.await("element('cure-state').textContent");
        assertThat(endOfSearch()).endsWith("has a cure.");
        assertThat(saved().at("/cures/0/text").asString()).startsWith("With 2 machines");
        // The scenario of an update has no expectations.
        apply("open");
        assertThat(text("course")).contains("update of web takes").doesNotContain("Failed");
    }
}
