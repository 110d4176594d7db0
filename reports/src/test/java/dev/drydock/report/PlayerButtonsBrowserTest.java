package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.report.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways from a report to the player. Skipped where no Chromium is on the path. */
@Tag("browser")
class PlayerButtonsBrowserTest {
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

    private void open(RunRecord run) throws Exception {
        browser.open(Files.writeString(temp.resolve("report.html"), HtmlReport.render(run)));
    }

    private static String text(String expression) throws Exception {
        return browser.evaluate(expression).asString();
    }

    @Test
    void aStretchIsOpenedInTheLabPageAroundTheReport() throws Exception {
        RunRecord run = SampleRuns.leaderCrash();
        open(run);
        String asked = text("""
                new Promise(done => {
                  window.openInLab = situation => done(JSON.stringify([situation.scenario.trim(), situation.name, situation.settings,
                    situation.variant, situation.trial, situation.at, situation.until]));
                  for (const [id, value] of [['from', 21.3], ['until', 21.9]]) {
                    document.getElementById(id).value = value;
                    document.getElementById(id).dispatchEvent(new Event('change'));
                  }
                  document.getElementById('see').click();
                })""");

        assertThat(asked)
                .startsWith("[\""
                        + run.scenario()
                                .strip()
                                .lines()
                                .findFirst()
                                .orElseThrow()
                                .replace("\"", "\\\""))
                .endsWith("\"leader-crash-five-regions\",[\"seed=42\"],1,1,21.3,21.9]");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void aCureIsAppliedOnlyInTheLabPage() throws Exception {
        open(CuresShownTest.cured(CuresShownTest.MARKUP, 1));

        assertThat(text("String(document.querySelector('.apply-cure').hidden)")).isEqualTo("true");
        assertThat(text("""
                new Promise(done => {
                  window.applyInLab = set => done(set[0]);
                  document.querySelector('.copy-cure').click();
                  document.querySelector('.apply-cure').click();
                })""")).isEqualTo(CuresShownTest.MARKUP);
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void aFailureIsOpenedAtItsMoment() throws Exception {
        open(SampleFailures.twoLeaders());
        String asked = text("""
                new Promise(done => {
                  window.openInLab = ({ trial, at }) => done(trial + ' ' + at);
                  document.querySelector('.failure .see').click();
                })""");

        assertThat(asked).isEqualTo("2 21.416");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void withoutALabPageThereAreCommandsAndALink() throws Exception {
        open(SampleFailures.twoLeaders());
        browser.evaluate("document.querySelector('.failure .see').click()");

        assertThat(text("document.getElementById('play-command').textContent"))
                .isEqualTo("drydock play leaders.yaml --trial 2 --at 21.416s");
        assertThat(text("document.getElementById('view-command').textContent"))
                .isEqualTo("drydock view leaders.yaml --trial 2 --at 21.416s");
        String link = text("""
                new Promise(done => {
                  const look = () => {
                    const link = document.getElementById('player-link').textContent;
                    return link ? done(link) : requestAnimationFrame(look);
                  };
                  look();
                })""");
        assertThat(link).matches("#p[A-Za-z0-9_-]{100,}");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void theCommandOfAStretchIsCopied() throws Exception {
        open(SampleRuns.leaderCrash());
        String copied = text("""
                new Promise(done => {
                  addEventListener('copy', () => done(document.activeElement.value));
                  document.getElementById('from').value = 20;
                  document.getElementById('see-command').click();
                })""");

        assertThat(copied).isEqualTo("./drydock play leader-crash-five-regions --seed 42 --trial 1 --at 20s");
    }
}
