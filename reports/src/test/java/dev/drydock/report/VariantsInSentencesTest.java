package dev.drydock.report;

import static dev.drydock.report.SampleSweep.COUNT;
import static dev.drydock.report.SampleSweep.LOAD;
import static dev.drydock.report.SampleSweep.POLICY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.SettingWords;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What sentences call the variants of a sweep. */
class VariantsInSentencesTest {
    private static final String PROTOCOL = "nodes.group.protocol";
    private static final String NODES = "nodes.group.count";
    private static final String CALLER = "services.api.caller";
    private static final String TIMEOUT = "services.api.caller.timeout";
    private static final Map<String, String> TITLES =
            Map.of(PROTOCOL + "=raft", "Raft", PROTOCOL + "=epaxos", "EPaxos", POLICY + "=jsq", "Shortest queue");

    private static RunRecord run(SampleSweep sweep, Map<String, String> names) {
        return RunRecordBuilder.builder(sweep.run())
                .figures(new FigureOptions(85, Map.of(), names, TITLES))
                .build();
    }

    private static List<String> names(String key, String... values) {
        return names(Map.of(), key, values);
    }

    private static List<String> names(Map<String, String> given, String key, String... values) {
        SampleSweep sweep = new SampleSweep();
        List.of(values).forEach(value -> sweep.at(key, value));
        RunRecord run = run(sweep, given);
        return run.variants().stream()
                .map(variant -> new SettingWords(run).of(List.of(variant)))
                .toList();
    }

    @Test
    void aProtocolHasItsTitleButAPolicyKeepsTheNameThatUsersSet() {
        assertThat(names(PROTOCOL, "raft", "epaxos", "mine")).containsExactly("Raft", "EPaxos", "`protocol: mine`");
        assertThat(names(POLICY, "jsq", "random")).containsExactly("`jsq`", "`random`");
    }

    @Test
    void onlyAGroupIsCountedInNodes() {
        assertThat(names(NODES, "1", "3")).containsExactly("1 node", "3 nodes");
        assertThat(names(COUNT, "1", "3")).containsExactly("`count: 1`", "`count: 3`");
    }

    @Test
    void aSubjectStartsWithTheProtocol() {
        SampleSweep sweep = new SampleSweep().at(NODES, "3", PROTOCOL, "epaxos").at(NODES, "5", PROTOCOL, "raft");
        RunRecord run = run(sweep, Map.of());

        assertThat(new SettingWords(run).subject(run.variants().subList(0, 1))).isEqualTo("EPaxos with 3 nodes");
    }

    @Test
    void namesGivenForFiguresTakePrecedence() {
        assertThat(names(Map.of("raft", "etcd"), PROTOCOL, "raft", "epaxos")).containsExactly("etcd", "EPaxos");
        assertThat(names(Map.of("jsq", "our policy"), POLICY, "jsq", "random"))
                .containsExactly("our policy", "`random`");
        assertThat(names(Map.of("3", "a small group"), NODES, "3", "5")).containsExactly("a small group", "5 nodes");
    }

    @Test
    void tablesCallVariantsWhatSentencesCallThem() {
        SampleSweep sweep = new SampleSweep()
                .at(CALLER, "servers are told", PROTOCOL, "raft")
                .with(Measures.GOODPUT, 10)
                .at(CALLER, "budget (cure)", PROTOCOL, "epaxos")
                .with(Measures.GOODPUT, 20);
        TextStyle style = new TextStyle(false, true, 80);
        RunRecord named =
                run(sweep, Map.of("servers are told", "cancellation", "budget (cure)", "a retry budget (cure)"));

        assertThat(TextReport.render(named, style))
                .contains("cancellation", "a retry budget (cure)")
                .doesNotContain("servers are told");
        assertThat(TextReport.render(run(sweep, Map.of()), style)).contains("servers are told");
        assertThat(TextReport.render(run(sweep, Map.of("servers are told", "same", "budget (cure)", "same")), style))
                .contains("servers are told", "budget (cure)");
    }

    @Test
    void labelsAreQuotedButValuesWithSpacesAreCode() {
        assertThat(names(CALLER, "three retries", "none")).containsExactly("\"three retries\"", "\"none\"");
        assertThat(names("point", "small", "large")).containsExactly("\"small\"", "\"large\"");
        assertThat(names(TIMEOUT, "1 s", "2 s")).containsExactly("`timeout: 1 s`", "`timeout: 2 s`");
        assertThat(names(CALLER, "{timeout: 1s}", "{}")).containsExactly("`caller: {timeout: 1s}`", "`caller: {}`");
    }

    @Test
    void aRemarkIsKeptOnlyIfTwoNamesWouldBeEqual() {
        assertThat(names(TIMEOUT, "1s (incident)", "15s (cure)")).containsExactly("`timeout: 1s`", "`timeout: 15s`");
        assertThat(names(CALLER, "one retry (incident)", "one retry (cure)", "no retry (default)"))
                .containsExactly("\"one retry (incident)\"", "\"one retry (cure)\"", "\"no retry\"");
    }

    @Test
    void aVariantThatOmitsTheSweptKeyHasItsDefault() {
        RunRecord run = new SampleSweep().at().p99(10).at(TIMEOUT, "1s").p99(20).run();

        assertThat(Answer.of(run).orElseThrow()).contains("10.0 ms with the default `timeout`");
    }

    @Test
    void aVariantThatOmitsSeveralKeysHasTheDefaultSettings() {
        SampleSweep sweep = new SampleSweep().at().p99(10);
        RunRecord run = sweep.at(TIMEOUT, "1s").p99(20).at(LOAD, "90%").p99(30).run();
        VariantRecord plain = run.variants().getFirst();
        SettingWords words = new SettingWords(run);

        assertThat(Answer.of(run).orElseThrow()).contains("10.0 ms with the default settings to 30.0 ms");
        assertThat(words.of(plain, List.of(LOAD))).isEqualTo("the default settings");
        assertThat(words.subject(List.of(plain))).isEqualTo("the variant with the default settings");
    }
}
