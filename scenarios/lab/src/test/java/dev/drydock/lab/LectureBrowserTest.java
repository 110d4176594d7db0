package dev.drydock.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.homework.Grade;
import dev.drydock.player.homework.Homework;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Stories;
import dev.drydock.report.browser.Browser;
import dev.drydock.scenario.Protocols;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Uses the first screen and the lecture view of the built page on a projector of 1024×768, as teachers and students do. */
@Tag("browser")
class LectureBrowserTest {
    private static final URI PAGE = LabTab.PAGE.toAbsolutePath().normalize().toUri();
    private static final Path SOLUTIONS = Path.of("../player/src/test/resources/solutions");
    private static final String MORE = ".hall-head .actions button:last-child";
    private static final JsonMapper JSON = new JsonMapper();

    /** What the tests do in the page. {@code idle} ends when the view has done all that it was asked. */
    private static final String HELPERS = """
            window.one = selector => document.querySelector(selector);
            window.words = selector => one(selector)?.textContent ?? '';
            window.until = test => new Promise(done => { const look = () => (test() ? done() : setTimeout(look, 10)); look(); });
            window.idle = () => until(() => one('#lecture:not([hidden])')?.ariaBusy === 'false');
            window.press = key => {
              document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
              return idle();
            };
            window.tap = selector => one(selector).dispatchEvent(new MouseEvent('click', { bubbles: true }));
            window.choose = async (selector, label) => {
              tap(selector);
              await until(() => one('.hall-menu'));
              [...document.querySelectorAll('.hall-menu button')].find(each => each.textContent.startsWith(label)).click();
              await until(() => !one('.hall-menu'));
            };
            window.command = text => {
              one('.hall-foot input').value = text;
              one('.hall-foot form').requestSubmit();
              return idle();
            };
            null""";

    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        Assumptions.assumeTrue(Files.exists(LabTab.PAGE), "skipped: ./mvnw package builds dist/lab.html");
        browser = Browser.startInstalled();
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 1024, "height", 768, "deviceScaleFactor", 1, "mobile", false));
    }

    @AfterAll
    static void stop() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    void nothingFailed() throws Exception {
        browser.evaluate("localStorage.clear()");
        assertThat(browser.problems()).isEmpty();
    }

    private static void open(String fragment, boolean moves) throws Exception {
        browser.call(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(Map.of(
                                "name", "prefers-reduced-motion", "value", moves ? "no-preference" : "reduce"))));
        browser.open(URI.create("about:blank"));
        browser.open(URI.create(PAGE + fragment));
        browser.evaluate(HELPERS);
        await(fragment.isEmpty() ? "one('.demo .member')" : "one('#lecture:not([hidden])')?.ariaBusy === 'false'");
    }

    private static void await(String condition) throws Exception {
        browser.evaluate("until(() => " + condition + ")");
    }

    private static String words(String selector) throws Exception {
        return browser.evaluate("words(`" + selector + "`)").asString();
    }

    private static void press(String key) throws Exception {
        browser.evaluate("press('" + key + "')");
    }

    private static void command(String text) throws Exception {
        browser.evaluate("command(" + JSON.writeValueAsString(text) + ")");
    }

    private static void choose(String selector, String label) throws Exception {
        browser.evaluate("choose(`" + selector + "`, '" + label + "').then(idle)");
    }

    private static String node(String name) {
        return "#lecture .member[aria-label^=\"" + name + "\"]";
    }

    /** Loads the page again from its link, and checks that the address agrees and the same is shown. */
    private static String reload() throws Exception {
        String shown = words("#lecture .hall-logs") + words("#lecture .place") + words("#lecture-title");
        browser.evaluate(
                "[...document.querySelectorAll('.hall-head button')].find(each => each.textContent === 'Share').click()");
        await("one('.hall-dialog input')?.value === location.href");
        String fragment = browser.evaluate("location.hash").asString();
        open(fragment, false);
        assertThat(words("#lecture .hall-logs") + words("#lecture .place") + words("#lecture-title"))
                .isEqualTo(shown);
        return fragment;
    }

    @Test
    void theFirstScreenElectsALeaderWithoutAClickAndLeadsOn() throws Exception {
        open("", true);
        await("one('.demo .flight') && words('.demo .headline').includes('for votes')");
        await("one('.demo .is-leader') && words('.demo .headline').includes('leads term 1')");
        browser.evaluate("tap('.demo .member.is-leader')");
        await("one('.demo .member.is-down') && words('.demo .headline').includes('The leader is gone')");
        for (int down = 2; down <= 3; down++) {
            browser.evaluate("tap('.demo .member:not(.is-down)')");
            await("document.querySelectorAll('.demo .member.is-down').length >= " + down);
        }
        assertThat(words(".demo .headline")).startsWith("Most nodes are down");

        browser.evaluate("tap('nav [data-view=scenarios]')");
        for (String search : List.of("lesson", "story", "figure 8")) {
            browser.evaluate(
                    "one('#search').value = '" + search + "'; one('#search').dispatchEvent(new Event('input'))");
            assertThat(words("#list")).contains("On a majority, and still not safe");
        }
        browser.evaluate("tap('nav [data-view=home]'); tap('#first-lesson'); idle()");
        assertThat(words("#lecture-title")).isEqualTo("Why one copy is not enough");
    }

    @Test
    void thePageStaysSmallEnoughForAMail() throws Exception {
        assertThat(Files.size(LabTab.PAGE)).isLessThan(4_500_000);
    }

    @Test
    void aRemotePlaysTheWholeCourseInOneWindowAndEveryGoalCanBeReached() throws Exception {
        List<Stories.Entry> course = Stories.in(Path.of("../library"));
        open("#/" + course.getFirst().name(), false);
        int goals = 0;
        for (Stories.Entry lesson : course) {
            assertThat(words("#lecture-title")).isEqualTo(lesson.title());
            for (String next = ""; !next.contains("lesson"); press("PageDown")) {
                if (!words("#lecture .stages").isEmpty()) {
                    solve(lesson.name() + "-" + browser.evaluate("one('.hall-head select').selectedIndex + 1"));
                    goals++;
                }
                assertThat(browser.evaluate("""
                                ['html', '.hall-words', '#lecture .hall-logs', '.hall-foot'].filter(part => one(part)
                                  && Math.max(one(part).scrollHeight - one(part).clientHeight, one(part).scrollWidth - one(part).clientWidth) > 1)
                                """))
                        .as("parts that do not fit in %s: %s", lesson.name(), words(".hall-words"))
                        .isEmpty();
                next = words(".hall-foot > button");
                if (next.equals("All lessons")) {
                    break;
                }
            }
        }
        try (var solutions = Files.list(SOLUTIONS)) {
            assertThat(solutions).hasSize(goals);
        }
        press("PageDown");
        press("PageDown");
        assertThat(count(".stages")).as("a remote stays on the last page").isOne();
        browser.evaluate("tap('.hall-foot > button')");
        await("one('#lecture').hidden");
        assertThat(browser.evaluate("document.querySelectorAll('#course-list em').length")
                        .intValue())
                .isEqualTo(course.size());
    }

    private static void solve(String goal) throws Exception {
        assertThat(words(".hall-words")).doesNotContain("Goal reached");
        for (String line : Files.readAllLines(SOLUTIONS.resolve(goal + ".txt"))) {
            if (line.startsWith("$ ")) {
                command(line.substring(2));
            }
        }
        assertThat(words(".hall-words .reached")).as(goal).startsWith("Goal reached.");
    }

    /** Opens a link without loading the page again. */
    private static void follow(String fragment, String title) throws Exception {
        browser.evaluate("Promise.resolve(" + fragment + ").then(link => { location.hash = link; })");
        await("words('#lecture-title').startsWith('" + title + "')");
        browser.evaluate("idle()");
    }

    private static int count(String selector) throws Exception {
        return browser.evaluate("[...document.querySelectorAll(`#lecture " + selector
                        + "`)].filter(each => each.getClientRects().length).length")
                .intValue();
    }

    @Test
    void thePicturesShowWhatTheirLessonsAreAbout() throws Exception {
        open("#/one-copy", false);
        assertThat(browser.evaluate("one('.hall-stage').innerText").asString())
                .contains("write x=1", "done")
                .doesNotContain("term", "voted");
        choose(node("n1"), "Crash");
        assertThat(words("#lecture .disks")).contains("x=1", "crashed");

        follow("'#/linearizable'", "Is this history");
        assertThat(List.of(count(".member"), count(".history .bar"), count(".history .mark")))
                .containsExactly(0, 3, 0);
        press("PageDown");
        assertThat(count(".history .mark")).isEqualTo(3);
        assertThat(words("#lecture .one-copy")).isEqualTo("one copy redblue");

        follow("'#/write-back/2/999'", "Is a majority");
        assertThat(words("#lecture .history .wrong")).contains("client 4", "red");
        assertThat(count(".ring .quorum")).isEqualTo(2);
    }

    @Test
    void aCounterexampleHidesTheMessagesThatItNeverDelivers() throws Exception {
        open("#/election", false);
        String script = """
                # regression: State Laws
                $ group 3 preVote=false mistake=votes-twice
                $ start
                $ timeout n1 election
                $ timeout n3 election
                $ deliver-one n1 n2
                $ deliver-one n3 n2
                $ deliver-one n2 n1
                $ deliver-one n2 n3
                # State Laws: n2 breaks the rule that a vote is given at most once in a term
                $ expect not broken
                """;
        follow("packed('l', { script: " + JSON.writeValueAsString(script) + ", stop: 5 })", "Your own group");
        assertThat(count(".flight")).isEqualTo(2);
        browser.evaluate("tap('#lecture .hall-legend button')");
        assertThat(count(".flight")).isEqualTo(4);
        press("PageDown");
        assertThat(words("#lecture .page") + words("#lecture .hall-banners")).containsOnlyOnce("n2 breaks the rule");
    }

    @Test
    void aStudentAnswersAndClicksAndTheLinkKeepsIt() throws Exception {
        open("#/election/2/0", false);
        while (words(".options").isEmpty()) {
            press("PageDown");
        }
        press("1");
        String first = words(".then");
        press("2");
        assertThat(words(".then")).isNotEqualTo(first).matches("(Right|Not quite)\\. .+");
        assertThat(reload()).matches("#/election/2/[0-9.]+");

        while (words(".stages").isEmpty()) {
            press("PageDown");
        }
        command("crash n1");
        assertThat(words("#notice")).contains("without 'crash'");
        choose(node("n1"), "Cut off");
        choose(node("n2"), "Election timeout");
        choose("#lecture .flight[data-to=n3]", "Deliver");
        choose("#lecture .flight[data-to=n2]", "Deliver");
        assertThat(
                        browser.evaluate(
                                "['.member.is-leader', '.link.cut'].map(each => one('#lecture').querySelectorAll(each).length)"))
                .hasToString("[2,2]");
        assertThat(reload()).startsWith("#l");
        assertThat(words(".hall-words")).contains("Your turn").doesNotContain("Goal reached");

        browser.evaluate(
                "saveFile = (name, blob) => { window.saved = blob; }; choose('.hall-head .actions button:last-child', 'Save')");
        await("window.saved");
        assertThat(browser.evaluate("saved.text()").asString())
                .startsWith("# title: Who becomes leader?")
                .endsWith("$ isolate n1\n$ timeout n2 election\n$ deliver-one n2 n3\n$ deliver-one n3 n2\n");
    }

    /** Presses a real key in the focused element. */
    private static void strike(String key, int code) throws Exception {
        for (String type : List.of("rawKeyDown", "keyUp")) {
            browser.call("Input.dispatchKeyEvent", Map.of("type", type, "key", key, "windowsVirtualKeyCode", code));
        }
    }

    private static String typed() throws Exception {
        return browser.evaluate("one('.hall-foot input').value").asString();
    }

    @Test
    void commandsTypedDuringAnAnimationAreKeptAndTheGoalOffersToHandIn() throws Exception {
        open("#/election/2/99", true);
        browser.evaluate("""
                one('.hall-foot select').value = 4;
                one('.hall-foot select').dispatchEvent(new Event('change'));
                window.box = one('.hall-foot input');
                box.focus();
                for (const text of ['isolate n1', 'crash n1', 'timeout n2 election', 'deliver']) {
                  box.value += text;
                  box.form.requestSubmit();
                }
                box.value += 'write n2 x=2';
                idle()""");
        assertThat(typed()).isEqualTo("write n2 x=2");
        assertThat(save()).endsWith("$ isolate n1\n$ timeout n2 election\n$ deliver\n");
        browser.evaluate("box.focus()");
        strike("ArrowUp", 38);
        assertThat(typed()).isEqualTo("deliver");
        strike("ArrowDown", 40);
        assertThat(typed()).isEqualTo("write n2 x=2");
        command("crash n1");
        assertThat(typed()).as("a refused command").isEqualTo("crash n1");

        browser.call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-reduced-motion", "value", "reduce"))));
        choose(MORE, "Start the goal over");
        solve("election-2");
        assertThat(reached(
                        "election",
                        browser.evaluate("tap('.reached button'); saved.text()").asString()))
                .containsExactly(true);
    }

    private static void slide(String name, int steps) throws Exception {
        browser.evaluate("one('.free-play [aria-label=\"" + name + "\"]').focus()");
        for (int step = 0; step < steps; step++) {
            strike("ArrowRight", 39);
        }
        browser.evaluate("idle()");
    }

    private static String settings() throws Exception {
        return browser.evaluate("one('.free-play').innerText").asString().replaceAll("\\s+", " ");
    }

    @Test
    void freePlayHasSlidersThatItsLinkKeeps() throws Exception {
        open("", false);
        browser.evaluate("tap('#sandboxes button'); idle()");
        slide("loss", 3);
        command("crash n1");
        slide("nodes", 2);
        assertThat(words("#notice")).contains("Bring the old one back");
        slide("election timeout", 1);
        slide("heartbeat", 1);
        command("run 290ms");
        assertThat(List.of(count(".member"), count(".flight"), count(".member.is-leader")))
                .containsExactly(7, 0, 0);
        command("run 2s");
        reload();
        assertThat(settings()).isEqualTo("nodes 7 election timeout 300–600 ms heartbeat 75 ms loss 20%");
        command("loss 33%");
        assertThat(settings()).endsWith("loss 33%");
        press("ArrowLeft");
        assertThat(settings()).endsWith("loss 20%");
        visit("#/election");
        assertThat(count(".free-play")).isZero();
    }

    @Test
    void anAnswerIsShownAgainAndNotReplacedInSilence() throws Exception {
        open("#/election/2/999", false);
        solve("election-2");
        for (int page = 0; page < 3; page++) {
            press("PageUp");
        }
        while (words(".stages").isEmpty()) {
            press("PageDown");
        }
        assertThat(words(".hall-words")).contains("Goal reached");

        press("PageUp");
        command("timeout n1 heartbeat");
        assertThat(words("#notice")).contains("had reached the goal");
        browser.evaluate("tap('#notice button'); idle()");
        assertThat(words(".hall-words")).contains("Goal reached");
    }

    private static String save() throws Exception {
        browser.evaluate("window.saved = null; saveFile = (name, blob) => { window.saved = blob; }");
        choose(MORE, "Save with my answers");
        await("window.saved");
        return browser.evaluate("saved.text()").asString();
    }

    /** Grades a file as {@code drydock play --check} does. */
    private static List<Boolean> reached(String lesson, String file) throws Exception {
        Lesson story = Lesson.read(Files.readString(Path.of("../library/stories", lesson + ".txt")));
        return new Homework(Protocols.builtIn(), story, name -> null)
                .grade(file).stream().map(Grade::isReached).toList();
    }

    private static void visit(String fragment) throws Exception {
        browser.evaluate("one('#lecture').ariaBusy = 'true'; location.hash = '" + fragment + "'; idle()");
    }

    @Test
    void aStudentsWorkOutlastsOtherLessonsAndAClosedTab() throws Exception {
        open("#/commit-rule/2/0", false);
        press("2");
        String explanation = words(".then");
        press("PageDown");
        solve("commit-rule-2");
        press("PageDown");
        press("PageDown");
        List<String> second = Files.readAllLines(SOLUTIONS.resolve("commit-rule-3.txt"));
        command(second.getFirst());
        browser.evaluate("localStorage.setItem('drydock-goals', '[\"election/2\"]')");
        visit("#/election");
        assertThat(save()).doesNotContain("$ isolate");
        assertThat(words("#notice")).contains("Reach the goal of chapter 2 again");

        open("", false);
        assertThat(words("[data-name=commit-rule] em")).isEqualTo("✓ 1 of 2 goals · 1 begun");
        assertThat(words("[data-name=election] em")).isEqualTo("✓ 1 of 1 goal · commands not stored");
        visit("#/commit-rule/2/0");
        assertThat(words(".then")).isNotEmpty().isEqualTo(explanation);
        assertThat(reached("commit-rule", save())).containsExactly(true, false);
        visit("#/commit-rule/3/999");
        String early = browser.evaluate("until(() => location.hash.startsWith('#l')).then(() => location.href)")
                .asString();
        for (String line : second.subList(1, second.size())) {
            command(line);
        }

        // A reload can come before the address has the last commands.
        browser.evaluate("followView = () => {}; addressBar.wanted = null; history.replaceState(history.state, '', '"
                + early + "')");
        browser.reload();
        browser.evaluate(HELPERS);
        browser.evaluate("idle()");
        assertThat(words(".hall-words")).contains("Goal reached");
        choose(MORE, "Start the goal over");
        assertThat(reached("commit-rule", save())).containsExactly(true, true);
        choose(MORE, "Bring back earlier answer 1 (reached");
        await("one('.hall-words .reached') && location.href.length > " + early.length());
        assertThat(reached("commit-rule", browser.evaluate("location.href").asString()))
                .containsExactly(true, true);

        // The same address from elsewhere may be another student's.
        open(early.substring(early.indexOf('#')), false);
        assertThat(reached("commit-rule", save())).containsExactly(true, false);
        visit("#/commit-rule");
        assertThat(reached("commit-rule", save())).containsExactly(true, true);
        choose(MORE, "Forget my answers");
        await("words('#notice').includes('forgotten')");
        assertThat(reached("commit-rule", save())).containsExactly(false, false);
    }

    @Test
    void anotherTabsAnswerIsKeptAndFullStorageIsReported() throws Exception {
        open("#/commit-rule/3/999", false);
        solve("commit-rule-3");
        // Opens the lesson as a tab that has never seen this answer, and then stores it behind that tab's back.
        String stored = browser.evaluate("JSON.stringify({ ...localStorage })").asString();
        browser.evaluate("localStorage.clear()");
        open("#/commit-rule/2/999", false);
        browser.evaluate("Object.assign(localStorage, " + stored + "); null");
        browser.evaluate("""
                for (let size = 1 << 22, key = 0; size; key++) {
                  try { localStorage.setItem('filler' + key, 'x'.repeat(size)); } catch { size >>= 1; }
                }""");
        solve("commit-rule-2");
        assertThat(words(".hall-words .unstored")).contains("storage is full");

        visit("#/election");
        visit("#/commit-rule");
        assertThat(reached("commit-rule", save())).containsExactly(true, true);
    }

    @Test
    void aStoredAnswerThatNoLongerPlaysIsSetAside() throws Exception {
        open("#/election", false);
        browser.evaluate("""
                localStorage.setItem('drydock-lesson/election/goal/Two leaders at once?/1',
                  JSON.stringify([{ commands: '$ crash n1\\n', reached: true }]))""");
        visit("#/election/2/999");
        assertThat(words("#notice")).contains("no longer plays", "without 'crash'");
        solve("election-2");
    }

    @Test
    void aTeacherLetsItRunCrashesTheLeaderAndGoesBack() throws Exception {
        open("#/log-repair", false);
        assertThat(words("#lecture tr.is-down")).contains("n5", "on disk", "1 1 1 4 4 5 5 6 6");
        browser.evaluate(
                "one('.hall-foot select').value = 4; one('.hall-foot select').dispatchEvent(new Event('change'))");
        press("r");
        await("one('#lecture .member.is-leader')");
        browser.evaluate("tap('#lecture .member.is-leader'); tap('#lecture .link')");
        await("words('#lecture .ring').includes('crashed') && one('#lecture .link.cut')");
        press("r");
        assertThat(words("#lecture-title")).startsWith("Your version of");
        press("ArrowLeft");
        reload();

        String step = words("#lecture .place").replace("step ", "");
        browser.evaluate("tap('.hall-head .actions button')");
        await("!one('#player').hidden && playerView.isOpen && playerView.position === " + step);
        browser.evaluate("history.back(); idle()");
        assertThat(words("#lecture .place")).isEqualTo("step " + step);
        browser.evaluate("tap('.hall-head .actions button')");
        await("!one('#player').hidden && playerView.isOpen && playerView.position === " + step);
        browser.evaluate("tap('.to-lecture'); idle()");
        browser.evaluate("tap('.hall-foot > button'); idle()");
        assertThat(words("#lecture .place")).startsWith("Page 1 of");
    }

    @Test
    void aStoryIsEditedWithErrorsAtTheirLinesAndPrinted() throws Exception {
        open("#/split-vote", false);
        browser.evaluate("print = () => { window.printed = words('.handout'); }");
        choose(MORE, "Print the questions");
        await("window.printed");
        assertThat(browser.evaluate("printed").asString())
                .contains("☐ Neither of the candidates.", "Your turn")
                .doesNotContain("☑");
        choose(MORE, "Print all");
        await("printed.includes('☑ Neither of the candidates.')");

        choose(MORE, "Edit");
        await("one('.writing + .plays')");
        String story =
                "# title: <b>Mine</b>\\n$ group 1\\n$ start\\n# <img src=x>\\n* Two\\n$ group 3\\n$ start\\n$ expect n1 ";
        String type = "one('.writing textarea').value = '" + story
                + "%s'; one('.writing textarea').dispatchEvent(new Event('input'))";
        browser.evaluate(type.replace("expect n1 ", "").formatted("crash n1"));
        await("words('.writing + p').includes('no expect line, so its text is not checked')");
        browser.evaluate(type.formatted("leader"));
        await("one('.writing + .fails')");
        assertThat(words(".writing + p")).startsWith("line 8: ").endsWith("but n1 is a follower");
        assertThat(words(".writing mark")).isEqualTo("8\n");
        browser.evaluate(type.formatted("follower") + "; tap('.hall-dialog .main')");
        await("words('#lecture-title') === '<b>Mine</b>' && words('.hall-words .page') === '<img src=x>'");
    }
}
