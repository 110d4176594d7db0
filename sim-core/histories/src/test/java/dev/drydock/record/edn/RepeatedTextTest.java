package dev.drydock.record.edn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reader recognizes keys and vectors that it has seen, but only within its buffer, which a trickle never fills. */
class RepeatedTextTest {
    private static final List<String> FORMS = List.of(
            "{:index %d, :time %d, :process 1, :type :%s, :f :write, :value [\"k]\" %d]}\n",
            "{:db/index %d :time %d :process 5000 :type :%s :f :cas :node [1x] :value[1 [2 %d]]}",
            "{\"index\":%d,\"ts\": %d,\"client\":\"a\",\"type\":\"%s\",\"f\":\"write\",\"value\":[null,%d]}\r\n");
    private static final List<String> DAMAGE = List.of(
            "", " ", "\n", "\r", ";", "#_", "#_ 1 ", "}", "]", "[", "\"", ":", "x", "0", "\\", "^", ":time 3 ", "1x ");

    static String text(Random random) {
        String form = FORMS.get(random.nextInt(FORMS.size()));
        StringBuilder text = new StringBuilder();
        for (int event = 0; event < 8; event++) {
            text.append(
                    String.format(Locale.ROOT, form, event, 10 * event, event % 2 == 0 ? "invoke" : "ok", event / 4));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(3), DAMAGE.get(random.nextInt(DAMAGE.size())));
        }
        return text.toString();
    }

    static String read(Reader text) throws IOException {
        try {
            RecordedHistory read = EdnHistory.recorded(text, Optional.empty());
            return read.history().operations().stream()
                            .map(operation -> operation + " " + read.origin(operation))
                            .toList()
                    + " " + read.source().notes();
        } catch (HistoryFormatException e) {
            return e.getMessage();
        }
    }

    @Test
    @Tag("simulation")
    void givesTheSameOperationsAndErrorsAsReadingEachCharacter() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 1_000; round++) {
            String text = text(random);
            Reader trickle = new FilterReader(new StringReader(text)) {
                @Override
                public int read(char[] to, int from, int most) throws IOException {
                    return super.read(to, from, 1);
                }
            };
            assertThat(read(new StringReader(text))).as("%s", text).isEqualTo(read(trickle));
        }
    }
}
