package dev.drydock.record.edn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Properties of all histories: written ones can be read, and damaged ones are rejected with a position. */
class EdnPropertiesTest {
    private static final List<String> SAMPLES = List.of("""
        [#jepsen.history.Op{:index 0 :time 10 :type :invoke :process 0 :f :cas :value [7 (1 -3)]}
         #jepsen.history.Op{:index 1, :time 20, :type :info, :process :nemesis, :f :start, :value #{"n1" :n2}}
         ^{:line 3} {:index 2, :time 30, :type :fail, :process 0, :f :cas, :value [7 [1 -3]],
          :error #object[java.net.SocketTimeoutException 0x5d2a3f12 "a \\"b\\" \\u0041"]}] ; the end
        """, """
        INFO [2018-02-04 22:13:53,085] jepsen worker 4 - jepsen.util 4	:invoke	:write	[3 1.5]
        INFO [2018-02-04 22:13:53,086] jepsen worker 5 - jepsen.util 5	:invoke	:read	[3 nil]
        INFO [2018-02-04 22:13:53,087] jepsen worker 4 - jepsen.util 4	:info	:write	[3 1.5]	:timeout
        INFO [2018-02-04 22:13:53,088] jepsen worker 5 - jepsen.util 5	:ok	:read	[3 "x"]
        """, """
        {"process":0,"type":"invoke","f":"txn","value":[["w","x",2]],"time":1.5}
        {"process":0,"type":"ok","f":"txn","value":[["w","x",2]],"time":2}
        {"process":1,"type":"invoke","f":"txn","value":[["r","x",null]],"time":3}
        {"process":1,"type":"ok","f":"txn","value":[["r","x",{"a":[1,2]}]],"time":4}
        """, """
        {:process 0, :type :invoke, :f :txn, :value [[:append 1 2] [:r 1 nil] [:w "k" {:a 1}]], :time 1}
        {:process 1, :type :invoke, :f :txn, :value [[:r "k" nil] [:append 1 3]], :time 2}
        {:process 0, :type :ok, :f :txn, :value [[:append 1 2] [:r 1 [3 2]] [:w "k" {:a 1}]], :time 3}
        {:process 1, :type :info, :f :txn, :value nil, :error :timeout}
        """);
    private static final List<Outcome> OUTCOMES = List.of(Outcome.OK, Outcome.FAIL, Outcome.INFO);
    private static final String PIECES = "{}[]()\"\\#:;,^'_<>nil 0x1/2e-+.\n\t\u0000\u001b\u00e9ok";

    @Property(tries = 300, seed = "1")
    void whatIsWrittenReadsBack(@ForAll("texts") List<String> texts, @ForAll Random random) throws Exception {
        History history = history(texts, random);
        StringWriter out = new StringWriter();
        EdnHistoryWriter.write(history, out);
        assertThat(EdnHistory.recorded(new StringReader(out.toString()), Optional.of(HistoryForm.KV))
                        .history()
                        .operations())
                .containsExactlyElementsOf(history.operations());
    }

    @Provide
    Arbitrary<List<String>> texts() {
        Arbitrary<String> wild = Arbitraries.strings()
                .withChars("ab1 0.-/+:'\"\\[](){}#_,;\u00e9")
                .ofMinLength(1)
                .ofMaxLength(8);
        return Arbitraries.oneOf(wild, Arbitraries.of("v17", "0:1.....", "nil", "true", "[1 2]", ":a/b", "1.5", "'x"))
                .filter(text -> !text.equals("nil"))
                .list()
                .ofSize(6);
    }

    private static History history(List<String> texts, Random random) {
        List<Operation> operations = new ArrayList<>();
        long time = 0;
        for (int process = 0; process < 12; process++) {
            String key = texts.get(random.nextInt(2));
            String value = texts.get(random.nextInt(texts.size()));
            Outcome outcome = OUTCOMES.get(random.nextInt(OUTCOMES.size()));
            boolean ok = outcome == Outcome.OK;
            Action action = switch (random.nextInt(3)) {
                case 0 -> new Action.Read(key, Optional.of(value).filter(read -> ok && random.nextBoolean()));
                case 1 -> new Action.Write(key, value);
                default -> new Action.Cas(key, value, texts.get(random.nextInt(texts.size())));
            };
            long end = outcome == Outcome.INFO ? Long.MAX_VALUE : time + 1 + 2L * random.nextInt(9);
            operations.add(new Operation(process, action, time, time, end, outcome));
            time += 20;
        }
        return new History(operations);
    }

    @Property(tries = 6000, seed = "2")
    void damagedTextIsReadOrRefusedWithItsPlace(@ForAll Random random) throws IOException {
        StringBuilder text = new StringBuilder(SAMPLES.get(random.nextInt(SAMPLES.size())));
        for (int change = random.nextInt(4); change >= 0 && !text.isEmpty(); change--) {
            int from = random.nextInt(text.length());
            int to = Math.min(text.length(), from + random.nextInt(random.nextBoolean() ? 3 : 60));
            String part = text.substring(from, to);
            switch (random.nextInt(4)) {
                case 0 -> text.delete(from, to);
                case 1 -> text.insert(from, PIECES.charAt(random.nextInt(PIECES.length())));
                case 2 -> text.setCharAt(from, PIECES.charAt(random.nextInt(PIECES.length())));
                default -> text.insert(random.nextInt(text.length()), part);
            }
        }
        try {
            StringReader reader = new StringReader(text.toString());
            switch (random.nextInt(3)) {
                case 0 -> EdnHistory.recorded(reader, Optional.empty());
                case 1 -> EdnHistory.transactions(reader);
                default -> EdnHistory.<Object>any(reader, read -> read, read -> read, read -> read);
            }
        } catch (HistoryFormatException e) {
            assertThat(e.getMessage()).containsPattern("^line \\d+, column [1-9]\\d*: ");
            assertThat(Long.parseLong(e.getMessage().split("[ ,]", -1)[1]))
                    .isBetween(1L, text.chars().filter(c -> c == '\n').count() + 1);
        }
    }
}
