package dev.drydock.scenario.completion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.scenario.Protocols;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is proposed at a place; {@code ^} marks the cursor. */
class ScenarioCompletionTest {
    private static final ScenarioCompletion COMPLETION = new ScenarioCompletion(Protocols.builtIn());

    private static Completion at(String marked) {
        int cursor = marked.indexOf('^');
        String before = marked.substring(0, cursor);
        int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
        return COMPLETION.at(before + marked.substring(cursor + 1), line, cursor - before.lastIndexOf('\n'));
    }

    private static List<String> labels(String marked) {
        return at(marked).proposals().stream().map(Proposal::label).toList();
    }

    /** The line at the cursor after a proposal was accepted, with the cursor in it. */
    private static String accepted(String marked, String label) {
        Completion completion = at(marked);
        Proposal proposal = completion.proposals().stream()
                .filter(each -> each.label().equals(label))
                .findFirst()
                .orElseThrow();
        int cursor = marked.indexOf('^');
        int start = marked.lastIndexOf('\n', cursor) + 1;
        String inserted = proposal.insert().contains(Proposal.CURSOR)
                ? proposal.insert().replace(Proposal.CURSOR, "^")
                : proposal.insert() + "^";
        return marked.substring(start, start + completion.from() - 1) + inserted + marked.substring(cursor + 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            expect: [ orders.v1.la^ ]                     | orders.v1.lag.max
            expect: [ orders.^ ]                          | orders.v1.
            sweep: { queues.orders.v1.kafka.parti^ }      | queues.orders.v1.kafka.partitions
            sweep: { queues.orders.v1.back^ }             | queues.orders.v1.backlog
            sweep: { queues.orders.v1.kafka.assignor: [^  | roundrobin
            sweep: { queues.orders.retry.parkIn: [^       | orders.v1
            """)
    void theNameOfAQueueMayHaveDots(String line, String label) {
        assertThat(labels("queues:\n  orders: { kafka: {} }\n  orders.v1: { kafka: {} }\n" + line))
                .contains(label);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            ^                                                              | scenario
            scen^                                                          | scenario
            network: { topology: ^                                         | ibm-cloud-2024
            nodes: { group: { protocol: mu^                                | multi-paxos
            nodes: { group: { protocol: [raft, ^                           | epaxos
            nodes: { raft: { preVote: ^ } }                                | false
            nodes: { raft: { pre^ heartbeat: 5ms } }                       | preVote
            faults: [ { at: 20s, cr^                                       | crash
            faults: [ { at: 20s, crash: ^                                  | leader
            faults: [ { at: 20s, partition: [[n1, ^                        | n2
            { "faults": [ { "at": "20s", "cr^                              | crash
            operator: [ { at: 20s, transfer: ^                             | best
            measure: { precision: { so^                                    | sojourn.p99
            expect: [ linearizable, p99^                                   | p99(write)
            expect: [ lat^                                                 | latency.p99
            expect: [ sojourn.^                                            | sojourn.p99
            services: { api: { balancer: { policy: ^                       | two-choices
            services: { api: { servers: { count: 4, faults: [ { slow: ^    | s4
            services: { a: { calls: [ { service: ^ } ] }, b: {} }          | b
            sweep: { nodes.raft.^                                          | nodes.raft.preVote
            sweep: { poi^                                                  | points
            sweep: { points: [ { nodes.raft.^                              | nodes.raft.preVote
            sweep: { points: { one: { nodes.group.protocol: ^              | raft
            sweep: { nodes.raft.preVote: [^                                | true
            sweep: { nodes.group.protocol: { one: ^                        | raft
            """)
    void completesBetweenBrackets(String text, String expected) {
        assertThat(labels(text)).contains(expected);
    }

    @Test
    void completesKeysByIndentation() {
        String text = "nodes:\n  group:\n    protocol: raft\n%s^\nworkload:\n  arrivals: { poisson: 5/s }\n";

        assertThat(labels(text.formatted("    "))).contains("count").doesNotContain("protocol", "raft", "faults");
        assertThat(labels(text.formatted("  "))).contains("raft").doesNotContain("group", "count", "faults");
        assertThat(labels(text.formatted(""))).contains("faults").doesNotContain("nodes", "workload", "count");
    }

    @Test
    void completesListsWithDashes() {
        assertThat(accepted("faults:\n  ^", "crash")).isEqualTo("  - crash: ^");
        assertThat(accepted("faults:\n  - at: 20s\n    cr^", "crash")).isEqualTo("    crash: ^");
        assertThat(accepted("expect:\n  - linearizable\n  ^", "progress")).isEqualTo("  - progress^");
        assertThat(accepted("expect:\n- ^", "throughput")).isEqualTo("- throughput > ^");
    }

    @Test
    void insertsWhatBelongsAfterAKey() {
        assertThat(accepted("du^", "duration")).isEqualTo("duration: ^");
        assertThat(accepted("nodes:\n  gr^", "group")).isEqualTo("  group:\n    ^");
        assertThat(accepted("fau^", "faults")).isEqualTo("faults:\n  - ^");
        assertThat(accepted("nodes: { gr^ }", "group")).isEqualTo("nodes: { group: { ^ } }");
        assertThat(accepted("workload:\n  arrivals: ^", "poisson")).isEqualTo("  arrivals: { poisson: ^ }");
        assertThat(accepted("dura^: 60s", "duration")).isEqualTo("duration^: 60s");
    }

    @Test
    void offersOnlyWhatFitsTheOtherKeys() {
        assertThat(labels("faults: [ { crash: n1, ^ } ]")).contains("at", "for").doesNotContain("pause", "crash");
    }

    @Test
    void explainsKeys() {
        assertThat(at("^").proposals().get(0).detail()).isEqualTo("required");
        assertThat(at("dur^").proposals())
                .contains(new Proposal(
                        "duration", "duration: ", "property", "default 60s", "Simulated time of a trial."));
        assertThat(at("services: { a: { balancer: { policy: ran^").proposals())
                .filteredOn(each -> each.label().equals("random"))
                .singleElement()
                .satisfies(each -> assertThat(each.info()).isNotBlank());
    }

    @Test
    void proposesNamesOfTheFile() {
        String file = """
                network: { topology: ibm-cloud-2024 }
                nodes: { group: { protocol: raft, place: [dallas, tokyo, ^] } }
                """;

        assertThat(labels(file)).contains("london");
        assertThat(labels(file.replace(", ^", "") + "faults: [ { at: 5s, crash: ^"))
                .contains("leader", "n1", "n2", "tokyo")
                .doesNotContain("n3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"# du^", "duration: 5s # du^", "scenario: A l^", "about: |\n  du^", "scenario: \"A\n  ^\""})
    void proposesNothingInCommentsAndTexts(String text) {
        assertThat(labels(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "3, 1", "1, 0", "1, 4", "2, 2"})
    void refusesPlacesOutsideTheText(int line, int column) {
        assertThatThrownBy(() -> COMPLETION.at("ab\n", line, column))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("line " + line);
    }
}
