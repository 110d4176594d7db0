package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.browser.Browser;
import j2html.utils.EscapeUtil;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A report in a sandboxed frame of another page, where much is forbidden. Skipped where no Chromium is on the path. */
@Tag("browser")
class FramedReportBrowserTest {
    private static final String FILL = "frame.srcdoc = text";

    private static Browser browser;

    @TempDir
    private static Path temp;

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

    private static void open(String fill) throws Exception {
        String report = EscapeUtil.escape(HtmlReport.render(SampleRuns.leaderCrash()));
        browser.open(Files.writeString(temp.resolve("around.html"), """
                <!DOCTYPE html><meta charset="utf-8"><title>Around it</title>
                <textarea hidden>%s</textarea>
                <script>
                  const text = document.querySelector('textarea').value;
                  const frame = document.createElement('iframe');
                  frame.sandbox = 'allow-scripts allow-downloads';
                  frame.width = frame.height = 600;
                  %s;
                  document.body.append(frame);
                </script>
                """.formatted(report, fill)));
        browser.evaluateInFrame("""
                new Promise(done => {
                  const look = () => document.querySelectorAll('.chart svg').length === 2 ? done() : requestAnimationFrame(look);
                  look();
                })""");
    }

    @ParameterizedTest
    @ValueSource(strings = {FILL, "frame.src = URL.createObjectURL(new Blob([text], { type: 'text/html' }))"})
    void linksLeadToSections(String fill) throws Exception {
        open(fill);
        browser.evaluateInFrame("document.querySelector('.contents a[href=\"#scenario\"]').click()");
        browser.evaluateInFrame("""
                new Promise(done => {
                  const look = () => scrollY > 1000 ? done() : requestAnimationFrame(look);
                  look();
                })""");

        assertThat(browser.evaluateInFrame("document.querySelector('h1').textContent")
                        .asString())
                .isEqualTo(SampleRuns.leaderCrash().title());
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void theCommandIsCopied() throws Exception {
        open(FILL);
        String copied = browser.evaluateInFrame("""
                new Promise(done => {
                  addEventListener('copy', () => done(String(getSelection())));
                  const button = document.getElementById('copy');
                  button.focus();
                  const press = () => document.hasFocus() ? button.click() : requestAnimationFrame(press);
                  press();
                })""").asString();

        assertThat(copied).isEqualTo("./drydock run leader-crash-five-regions --seed 42");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void figuresAreSaved() throws Exception {
        open(FILL);
        String saved = browser.evaluateInFrame("""
                new Promise(done => {
                  const files = [];
                  HTMLAnchorElement.prototype.click = () => {};
                  URL.createObjectURL = file => { if (files.push(file) === 4) done(files); };
                  document.querySelectorAll('.save button').forEach(button => button.click());
                }).then(files => Promise.all(files.map(async file => {
                  const svg = file.type === 'image/png' ? document : new DOMParser().parseFromString(await file.text(), file.type);
                  return svg.querySelector('parsererror') ? 'broken' : file.type;
                }))).then(types => types.sort().join(' '))
                """).asString();

        assertThat(saved).isEqualTo("image/png image/png image/svg+xml image/svg+xml");
        assertThat(browser.problems()).isEmpty();
    }
}
