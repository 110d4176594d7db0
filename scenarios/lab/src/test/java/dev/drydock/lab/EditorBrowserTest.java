package dev.drydock.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The editor in a real browser, with keys that are really pressed. Skipped where no Chromium is on the path. */
@Tag("browser")
class EditorBrowserTest {
    private static final Path SCRIPT = Path.of("target", "page", "editor.js");
    private static final String PAGE = """
        <!DOCTYPE html>
        <div id="editor"></div><button>next</button>
        <script>SCRIPT</script>
        <script>
        const heard = [];
        const editor = createEditor(document.getElementById('editor'), {
          text: '',
          label: 'Scenario',
          complete: async (text, line, column) => ({ from: 1, to: column, options: [
            { label: 'nodes', insert: 'nodes: { ${} }', type: 'property', detail: 'required', info: 'What runs.' }] }),
          onChange: text => heard.push(text),
          onRun: () => heard.push('run'),
        });
        async function until(condition) {
          while (!condition()) {
            await new Promise(resolve => setTimeout(resolve, 10));
          }
          return true;
        }
        </script>
        """;

    private static Browser browser;

    @TempDir
    private Path temp;

    @BeforeAll
    static void startBrowser() throws Exception {
        Assumptions.assumeTrue(Files.exists(SCRIPT), "skipped: ./mvnw package makes the editor's script");
        browser = Browser.startInstalled();
    }

    @AfterAll
    static void stopBrowser() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void openPage() throws Exception {
        Path page = temp.resolve("editor.html");
        browser.open(Files.writeString(page, PAGE.replace("SCRIPT", Files.readString(SCRIPT))));
        browser.evaluate("editor.focus()");
    }

    private static void press(String key, int code, int modifiers) throws Exception {
        for (String type : new String[] {"rawKeyDown", "keyUp"}) {
            browser.call(
                    "Input.dispatchKeyEvent",
                    Map.of("type", type, "key", key, "windowsVirtualKeyCode", code, "modifiers", modifiers));
        }
    }

    private static void type(String text) throws Exception {
        browser.call("Input.insertText", Map.of("text", text));
    }

    private static String text() throws Exception {
        return browser.evaluate("editor.text").asString();
    }

    @Test
    void completesAndPutsTheCursorBetweenTheBrackets() throws Exception {
        type("no");
        // A list that has just appeared ignores keys for a moment, so that none is chosen by accident.
        browser.evaluate("until(() => document.querySelector('[role=option]'))"
                + ".then(() => new Promise(resolve => setTimeout(resolve, 200)))");
        press("Enter", 13, 0);
        type("x");

        assertThat(text()).isEqualTo("nodes: { x }");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void readsOutMistakes() throws Exception {
        browser.evaluate("editor.setText('a: 1\\nb: 2\\n')");
        browser.evaluate("editor.show([{ line: 2, column: 1, width: 1, message: 'unknown key' }])");
        press("F8", 119, 0);

        assertThat(browser.evaluate("document.querySelector('[aria-live]').textContent")
                        .asString())
                .isEqualTo("Line 2: unknown key");
    }

    @Test
    void tabIndentsAndLeavesAfterEscape() throws Exception {
        // Escape frees the Tab key for two seconds, so the page's clock is stopped.
        browser.evaluate("{ const now = Date.now(); Date.now = () => now; }");
        type("1");
        press("Escape", 27, 0);
        press("a", 65, 0);
        press("Tab", 9, 0);
        assertThat(text()).isEqualTo("  1");

        press("Escape", 27, 0);
        press("Tab", 9, 0);
        assertThat(browser.evaluate("document.activeElement.textContent").asString())
                .isEqualTo("next");
    }

    @Test
    void oneUndoBringsTheFormerTextBack() throws Exception {
        type("1");
        browser.evaluate("editor.setText('2')");
        press("z", 90, 2);
        press("Enter", 13, 2);

        assertThat(text()).isEqualTo("1");
        assertThat(browser.evaluate("heard.join()").asString()).isEqualTo("1,2,1,run");
    }
}
