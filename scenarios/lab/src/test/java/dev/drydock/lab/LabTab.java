package dev.drydock.lab;

import dev.drydock.report.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import tools.jackson.databind.json.JsonMapper;

/** The built page in a browser, with a worker that runs a chosen number of trials. */
final class LabTab {
    static final Path PAGE = Path.of("../../dist/lab.html");

    /** Runs a fixed number of trials; how far the page itself gets depends on the clock. */
    private static final String SAMPLE = """
            ;CALLS.sample = async (yaml, choices, trials) => {
              lab.start(yaml, choices);
              let state;
              do {
                state = JSON.parse(lab.advance(0));
              } while (!state.finished && state.done < trials);
              if (!state.finished) {
                lab.stop();
              }
              const { base64, hash } = await charts;
              return { report: lab.report(base64, hash, '{}'), record: lab.record(), measures: lab.measures() };
            };
            """;

    private static final JsonMapper JSON = new JsonMapper();

    private final Browser browser;

    private LabTab(Browser browser) {
        this.browser = browser;
    }

    /** Opens the page; the tests of the class that asks are skipped without a browser. */
    static LabTab open() throws Exception {
        Browser browser = withWorker(SAMPLE);
        browser.evaluate("const engine = new Engine(); null");
        return new LabTab(browser);
    }

    /** Opens the page, in which every new {@code Engine} has this script at the end of its worker's. */
    static Browser withWorker(String script) throws Exception {
        Assumptions.assumeTrue(Files.exists(PAGE), "skipped: ./mvnw package builds dist/lab.html");
        Browser browser = Browser.startInstalled();
        browser.open(PAGE.toAbsolutePath().normalize());
        browser.evaluate(
                "const ofPage = partText; partText = async name => await ofPage(name) + (name === 'worker.js' ? "
                        + JSON.writeValueAsString(script) + " : ''); null");
        return browser;
    }

    /** Puts a file beside the scenario. */
    void put(String name, String text) throws Exception {
        browser.evaluate("engine.put(" + JSON.writeValueAsString(name) + ", " + JSON.writeValueAsString(text) + ")");
    }

    /** Runs some trials of a scenario; more can run if the last ones ended together. */
    Sample run(String yaml, int trials) throws Exception {
        return JSON.treeToValue(
                browser.evaluate("engine.call('sample', " + JSON.writeValueAsString(yaml) + ", '{}', " + trials + ")"),
                Sample.class);
    }

    /** Answers a call of the compiled lab. */
    String call(String name, Object... arguments) throws Exception {
        return browser.evaluate("engine.call('" + name + "', ..." + JSON.writeValueAsString(arguments) + ")")
                .asString();
    }

    void close() throws Exception {
        browser.close();
    }
}
