package dev.drydock.program.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

final class ProgramServiceTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int SEEDS = 100;

    /** Returns the value or timestamp of the reply, or its error code, or else its type. */
    private static String ask(Handler service, String sender, String type, String fields) {
        String request = "{'type': '" + type + "'" + (fields.isEmpty() ? "" : ", " + fields) + "}";
        ObjectNode reply = service.handle(sender, (ObjectNode) JSON.readTree(request.replace('\'', '"')));
        String kind = reply.get("type").asString();
        return switch (kind) {
            case "read_ok" -> reply.get("value").toString();
            case "ts_ok" -> reply.get("ts").toString();
            case "error" -> "error " + reply.get("code");
            default -> kind;
        };
    }

    @ParameterizedTest
    @EnumSource(names = {"SEQ_KV", "LWW_KV"})
    void exactlyTheOlderAnswersHaveARemark(ProgramService kind) {
        int older = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Handler store = kind.create(seed);
            ask(store, "n1", "write", "'key': 1, 'value': 4");
            if (ask(store, "n2", "read", "'key': 1").equals("4")) {
                assertThat(store.remark()).isEmpty();
            } else {
                older++;
                assertThat(store.remark()).endsWith("which is legal: the newest value was 4");
            }
        }
        assertThat(older).isBetween(1, SEEDS - 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"LIN_KV", "SEQ_KV"})
    void aWriteSaysWhatItOverwrites(ProgramService kind) {
        Handler store = kind.create(1);
        ask(store, "n1", "write", "'key': 1, 'value': 4");
        assertThat(store.remark()).isEmpty();
        ask(store, "n2", "write", "'key': 1, 'value': 5");
        assertThat(store.remark()).isEqualTo("that overwrites the value 4");
    }

    @ParameterizedTest
    @EnumSource(names = {"LIN_KV", "SEQ_KV"})
    void aSingleNodeSeesAnOrdinaryStore(ProgramService kind) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Handler store = kind.create(seed);
            assertThat(List.of(
                            ask(store, "n1", "read", "'key': 1"),
                            ask(store, "n1", "cas", "'key': 1, 'from': 0, 'to': 1"),
                            ask(store, "n1", "cas", "'key': 1, 'from': 0, 'to': 1, 'create_if_not_exists': false"),
                            ask(store, "n1", "cas", "'key': 1, 'from': 0, 'to': 2, 'create_if_not_exists': true"),
                            ask(store, "n1", "cas", "'key': 1, 'from': 0, 'to': 3, 'create_if_not_exists': true"),
                            ask(store, "n1", "cas", "'key': 1, 'from': 2, 'to': 4"),
                            ask(store, "n1", "read", "'key': 1"),
                            ask(store, "n1", "read", "'key': '1'"),
                            ask(store, "n1", "ts", "")))
                    .containsExactly(
                            "error 20",
                            "error 20",
                            "error 20",
                            "cas_ok",
                            "error 22",
                            "cas_ok",
                            "4",
                            "error 20",
                            "error 10");
        }
    }

    @Test
    void keysAndValuesAreAnyJsonWhateverTheOrderOfFields() {
        Handler store = ProgramService.LIN_KV.create(1);
        ask(store, "n1", "write", "'key': {'a': 1, 'b': [null]}, 'value': {'x': 1, 'y': 2}");

        assertThat(ask(store, "n2", "cas", "'key': {'b': [null], 'a': 1}, 'from': {'y': 2, 'x': 1}, 'to': null"))
                .isEqualTo("cas_ok");
        assertThat(ask(store, "n1", "read", "'key': {'a': 1, 'b': [null]}")).isEqualTo("null");
    }

    @Test
    void seqKvReturnsOldValuesButNeverGoesBack() {
        Set<String> first = new TreeSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Handler store = ProgramService.SEQ_KV.create(seed);
            for (int value = 1; value <= 3; value++) {
                ask(store, "n1", "write", "'key': 'x', 'value': " + value);
            }
            List<String> seen = new ArrayList<>();
            for (int read = 0; read < 40; read++) {
                seen.add(ask(store, "n2", "read", "'key': 'x'").replace("error 20", "0"));
            }
            first.add(seen.getFirst());
            assertThat(seen).isSorted().endsWith("3");
        }
        assertThat(first).containsExactly("0", "1", "2", "3");
    }

    @Test
    void onlyAWriteThatChangesSeqKvBringsItsSenderUpToDate() {
        Set<String> afterTheSame = new TreeSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Handler store = ProgramService.SEQ_KV.create(seed);
            ask(store, "n2", "write", "'key': 'sync', 'value': 0");
            ask(store, "n1", "write", "'key': 'x', 'value': 1");
            ask(store, "n2", "write", "'key': 'sync', 'value': 0");
            afterTheSame.add(ask(store, "n2", "read", "'key': 'x'"));
            ask(store, "n2", "write", "'key': 'sync', 'value': 1");
            assertThat(ask(store, "n2", "read", "'key': 'x'")).isEqualTo("1");
        }
        assertThat(afterTheSame).containsExactly("1", "error 20");
    }

    @Test
    void seqKvNeverLetsACasSucceedInThePastOrForgetsAnOldKey() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Handler store = ProgramService.SEQ_KV.create(seed);
            ask(store, "n1", "write", "'key': 'old', 'value': 7");
            for (int value = 1; value <= 50; value++) {
                ask(store, "n1", "write", "'key': 'x', 'value': " + value);
            }
            assertThat(ask(store, "n2", "read", "'key': 'old'")).isEqualTo("7");
            assertThat(Integer.valueOf(ask(store, "n3", "read", "'key': 'x'"))).isBetween(19, 50);
            assertThat(ask(store, "n4", "cas", "'key': 'x', 'from': 49, 'to': 0"))
                    .isEqualTo("error 22");
        }
    }

    @Test
    void lwwKvLosesUpdatesAndThenAgrees() {
        Set<String> winners = new TreeSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Handler store = ProgramService.LWW_KV.create(seed);
            String create = "'key': 'x', 'from': 0, 'create_if_not_exists': true, 'to': ";
            assertThat(ask(store, "n1", "cas", create + 1)).isEqualTo("cas_ok");
            boolean both = ask(store, "n2", "cas", create + 2).equals("cas_ok");
            List<String> seen = new ArrayList<>();
            for (int read = 0; read < 80; read++) {
                seen.add(ask(store, "n1", "read", "'key': 'x'"));
            }
            assertThat(seen.subList(60, 80)).containsOnly(seen.getLast());
            if (both) {
                winners.add(seen.getLast());
            }
        }
        assertThat(winners).containsExactly("1", "2");
    }

    @Test
    void timestampsRiseFromZero() {
        Handler source = ProgramService.LIN_TSO.create(1);
        assertThat(List.of(
                        ask(source, "n1", "ts", ""),
                        ask(source, "n2", "read", ""),
                        ask(source, "n2", "ts", ""),
                        ask(source, "n1", "ts", "")))
                .containsExactly("0", "error 10", "1", "2");
    }

    @Test
    void aFailedCasHasMaelstromsText() {
        Handler store = ProgramService.LIN_KV.create(1);
        ask(store, "n1", "write", "'value': {'a': [1, 2], 'b': null}");
        ObjectNode reply = store.handle("n1", Outcome.body("cas").put("from", 0));
        assertThat(reply.get("text").asString()).isEqualTo("current value {\"a\" [1 2], \"b\" nil} is not 0");
    }
}
