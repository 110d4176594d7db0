package dev.drydock.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.browser.Browser;
import dev.drydock.report.text.JsonText;
import dev.drydock.testing.FixedSeeds;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The site in a browser, opened from a disk. */
@Tag("browser")
class SiteBrowserTest {
    private static final Path LAB = SiteOfCheckout.CHECKOUT.resolve("dist/lab.html");
    private static final Path SEARCHES = Path.of("src/test/resources/dev/drydock/packages/searches.txt");
    private static final int PHONE = 390;
    private static final int DESK = 1400;

    private static SiteOfCheckout site;
    private static Browser browser;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Assumptions.assumeTrue(Files.exists(LAB), "skipped: ./mvnw package builds dist/lab.html");
        browser = Browser.startInstalled();
        site = SiteOfCheckout.write(folder);
        Files.copy(LAB, folder.resolve("lab.html"), StandardCopyOption.REPLACE_EXISTING);
    }

    @AfterAll
    static void close() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void searchFindsExactNamesFirstAndIsUsedByKeyboard() throws Exception {
        open(site.page("install.html"), DESK, "dark");
        press("/", 191);

        assertThat(search("--watch")).startsWith("reference-commands.html#run.--watch");
        assertThat(search("maxInflightAppends")).startsWith("reference-policies.html#protocol-raft.maxinflightappends");
        assertThat(search("Glossary")).startsWith("glossary.html");
        assertThat(search("qqqq")).isEmpty();
        List<String> found = search("prefetch");
        assertThat(found.getFirst()).matches("reference-keys\\.html#.*\\.prefetch");
        assertThat(found).anyMatch(address -> address.startsWith("queues.html#"));
        assertThat(browser.evaluate("document.querySelector('.found span mark').textContent")
                        .asString())
                .containsIgnoringCase("prefetch");
        assertThat(findings()).isEmpty();
        press("ArrowDown", 40);
        assertThat(browser.evaluate("document.activeElement.getAttribute('href')")
                        .asString())
                .isEqualTo(found.getFirst());
        press("Escape", 27);
        assertThat(browser.evaluate("document.querySelector('.found').hidden").asBoolean())
                .isTrue();
        assertThat(browser.problems()).isEmpty();
        assertThat(browser.requests()).allMatch(address -> address.matches("(file|data):.*"));
    }

    @Test
    void searchUnderstandsTheWordsOfReaders() throws Exception {
        open(site.page("install.html"), DESK, "light");
        press("/", 191);
        List<String> missed = new ArrayList<>();

        for (String line : Files.readAllLines(SEARCHES)) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                String[] query = line.split(" \\| ", 2);
                List<String> first = search(query[0]).stream().limit(5).toList();
                if (first.stream().noneMatch(Pattern.compile(query[1]).asPredicate())) {
                    missed.add(query[0] + " finds " + first);
                }
            }
        }

        assertThat(missed).isEmpty();
    }

    @Test
    void theLabOpensEveryExampleThatLinksToIt() throws Exception {
        Set<String> links = new TreeSet<>();
        for (Path page : site.pages()) {
            SiteOfCheckout.addresses(page).stream()
                    .filter(address -> address.startsWith("../lab.html#"))
                    .forEach(links::add);
        }
        open(site.page("tutorial.html"), DESK, "light");
        String title = browser.evaluate(
                        "/^scenario: (.*)/m.exec(document.querySelector('pre:has(+ .open)').textContent)[1]")
                .asString();

        browser.open(URI.create(
                browser.evaluate("document.querySelector('.open a').href").asString()));

        browser.await("element('title').textContent === " + JsonText.line(title));
        assertThat(links).hasSizeGreaterThan(50);
        assertThat(strings("""
                (async () => {
                  const ready = [...JSON.parse(await partText('scenarios.json')), ...JSON.parse(await partText('stories.json'))];
                  const wrong = [];
                  for (const link of %s) {
                    const { name, text, lecture } = await readLink(link);
                    if (text) {
                      const { mistakes } = await startedEngine.json('check', text);
                      wrong.push(...mistakes.map(each => `${/^scenario:.*/m.exec(text)}: ${each.message}`));
                    } else if (lecture) {
                      await startedEngine.call('playLectureOpen', lecture.script, 1, '').catch(error => wrong.push(error.message));
                    } else if (!ready.some(each => each.name.split('/').at(-1) === name.split('/')[0])) {
                      wrong.push(link);
                    }
                  }
                  return wrong;
                })()""".formatted(JsonText.line(List.copyOf(links))))).isEmpty();
    }

    @Test
    void aScenarioInTheLabIsAccessibleAndLinksToTheManual() throws Exception {
        open(site.page("index.html"), DESK, "light");
        browser.open(URI.create(browser.evaluate("new URL('../lab.html#/idle-consumers', location).href")
                .asString()));
        // A slow machine brings up the question before a long run.
        browser.await("(document.querySelector('#question:not([hidden]) button:nth-last-child(2)')?.click(),"
                + " element('answer').textContent && document.querySelector('#sliders input'))");

        assertThat(findings()).isEmpty();
        assertThat(Path.of(URI.create(browser.evaluate("element('manual').href").asString())))
                .exists();
    }

    /** The start page has every kind of element; the search's test has a wide screen and the dark colours. */
    @Test
    void theStartPageIsAccessibleAndFitsAPhone() throws Exception {
        open(site.page("index.html"), PHONE, "light");

        assertThat(findings()).isEmpty();
    }

    @Test
    @Tag("long")
    void everyPageIsAccessibleAndFitsAPhone() throws Exception {
        List<String> findings = new ArrayList<>();
        List<Path> pages = new ArrayList<>();
        for (Path page : site.pages()) {
            if (!Files.readString(page).contains("http-equiv=\"refresh\"")) {
                pages.add(page);
            }
        }
        for (Path page : FixedSeeds.ofLongSearch(pages)) {
            open(page, PHONE, "light");
            findings().forEach(finding -> findings.add(page.getFileName() + ": " + finding));
        }
        assertThat(findings).isEmpty();
    }

    private static void open(Path page, int width, String colours) throws Exception {
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 844, "deviceScaleFactor", 1, "mobile", false));
        browser.call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colours))));
        browser.open(page);
    }

    private static void press(String key, int code) throws Exception {
        browser.call("Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", key, "windowsVirtualKeyCode", code));
    }

    /** Types into the field that has the focus, and returns the addresses of the results. */
    private static List<String> search(String query) throws Exception {
        browser.evaluate("document.activeElement.select(); document.querySelector('.found p').textContent = ''");
        browser.call("Input.insertText", Map.of("text", query));
        browser.await("/result|Nothing|could not/.test(document.querySelector('.found p').textContent)");
        return strings("[...document.querySelectorAll('.found a')].map(link => link.getAttribute('href'))");
    }

    /** Returns what axe finds in the open page, and whether that is wider than the screen. */
    private static List<String> findings() throws Exception {
        try (InputStream axe = SiteBrowserTest.class.getResourceAsStream("/axe.min.js")) {
            browser.evaluate(new String(axe.readAllBytes(), StandardCharsets.UTF_8) + ";null");
        }
        return strings("""
                axe.run({ resultTypes: ['violations'], preload: false }).then(({ violations }) => [
                  ...violations.flatMap(rule => rule.nodes.map(node => `${rule.id}: ${node.html.slice(0, 200)}`)),
                  ...document.documentElement.scrollWidth > innerWidth ? ['wider than the screen'] : [],
                ])""");
    }

    private static List<String> strings(String expression) throws Exception {
        List<String> strings = new ArrayList<>();
        browser.evaluate(expression).forEach(each -> strings.add(each.asString()));
        return strings;
    }
}
