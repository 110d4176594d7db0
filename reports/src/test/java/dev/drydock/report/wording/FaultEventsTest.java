package dev.drydock.report.wording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.files.OldFaults;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FaultEventsTest {
    private static List<String> texts(String what, long until) {
        return FaultEvents.of(OldFaults.band(what, 1, until), 10).stream()
                .map(FaultEvents.Event::text)
                .toList();
    }

    @Test
    void anEndSaysWhatHappensThen() {
        assertThat(texts("crash n3", 5)).containsExactly("n3 crashes.", "n3 restarts.");
        assertThat(texts("pause n1", 5)).containsExactly("n1 pauses.", "n1 resumes.");
        assertThat(texts("partition n1 | n2 n3", 5)).endsWith("The partition n1 | n2 n3 heals.");
    }

    @Test
    void aFaultThatLastsOrActsAtOnceHasNoEnd() {
        assertThat(texts("isolate n1 n2", 10)).containsExactly("A partition cuts off n1 and n2.");
        assertThat(texts("corrupt n1", 1)).containsExactly("A fault: corrupt n1.");
    }
}
