package dev.drydock.scenario.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TextEditTest {
    private static final String TEXT = """
            scenario: Ships 🚢  # title
            api:
              # about the servers
              servers: { count: 2, cores: 1 }  # few
              caller:
                retries: 3   # many
                timeout: 1s  # short

            # about the faults
            faults:
            - { at: 1s }  # first
            - at: 2s
              for: 1s
            about: |
              Two
              lines
            """;

    private static String with(String text, String... settings) {
        return TextEdit.with(
                new ScenarioText("a.yaml", text),
                Stream.of(settings).map(Setting::parse).toList());
    }

    private static void assertEdit(String setting, String before, String after) {
        assertThat(TEXT).containsOnlyOnce(before);
        String expected = TEXT.replace(before, after);
        assertThat(with(TEXT, setting)).isEqualTo(expected);
        assertThat(with(TEXT.replace("\n", "\r\n"), setting)).isEqualTo(expected.replace("\n", "\r\n"));
    }

    @Test
    void onlyTheValueChanges() {
        assertEdit("api.servers.count=16", "count: 2", "count: 16");
        assertEdit("api.caller.timeout={a: [1.5, 'b, c']}", "timeout: 1s", "timeout: { a: [1.5, \"b, c\"] }");
        assertEdit("faults[1].at=3s", "at: 2s", "at: 3s");
        assertThat(with("a:\nb: 1", "a.c=2")).isEqualTo("a: { c: 2 }\nb: 1");
    }

    @Test
    void aNewKeyEndsItsMap() {
        assertEdit("api.servers.queue=5", "cores: 1", "cores: 1, queue: 5");
        assertEdit("api.connections.maxAge=10s", "# short", "# short\n  connections: { maxAge: 10s }");
        assertEdit("faults[1].every=5s", "for: 1s", "for: 1s\n  every: 5s");
        assertEdit("seed=2", "  lines", "  lines\nseed: 2");
    }

    @Test
    void whatIsRemovedTakesOnlyItsOwnComments() {
        assertEdit("api.caller={timeout: 1s}", "    retries: 3   # many\n", "");
        assertEdit("api.servers={cores: 1}", "count: 2, ", "");
        assertEdit("faults=[]", "\n- { at: 1s }  # first\n- at: 2s\n  for: 1s", " []");
    }

    @Test
    void aliasesKeepTheirValues() {
        String text = "a: &x { n: 1 }\nb: *x  # same\nc: { <<: *x }\n";
        assertThat(with(text, "b.n=2")).isEqualTo(text.replace("b: *x", "b: { n: 2 }"));
        assertThat(with(text, "a.n=2")).isEqualTo("a: &x { n: 2 }\nb: { n: 1 }  # same\nc: { <<: *x, n: 1 }\n");
        assertThatThrownBy(() -> with("a: { n: &x 1 }\nb: *x", "a=none")).hasMessageEndingWith("by hand: a=none");
    }
}
