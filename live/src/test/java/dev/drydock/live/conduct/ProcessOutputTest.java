package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.process.Events;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.live.service.HangGuard;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProcessOutputTest {
    private final ProcessOutput happenings = new ProcessOutput();

    @Test
    @Tag("simulation")
    void aFloodOfEventsIsReportedAndLosesNoChangeOfState() {
        PrintStream out = new PrintStream(OutputStream.nullOutputStream()) {
            @Override
            public void write(byte[] bytes, int from, int length) {
                happenings.add("n1", new String(bytes, from, length, StandardCharsets.UTF_8));
            }
        };
        try (Events events = new Events("n1", out)) {
            // Blocks the writer.
            synchronized (happenings) {
                for (int i = 0; i < 70_000; i++) {
                    events.emit(LiveEvent.What.REMARK, "");
                }
                events.emit(LiveEvent.What.ROLE, "LEADER");
            }
            HangGuard.await(
                    "the role", () -> happenings.all().stream().anyMatch(event -> event.what() == LiveEvent.What.ROLE));
        }
        assertThat(happenings.shortened()).containsExactly("n1");
    }

    @Test
    void whatIsNoEventIsKeptAsAStrangeLine() {
        happenings.add("n2", "OpenJDK 64-Bit Server VM warning: something");
        happenings.add("n2", "{\"half a li");
        happenings.add("n2", "");

        assertThat(happenings.otherLines())
                .containsExactly("n2: OpenJDK 64-Bit Server VM warning: something", "n2: {\"half a li");
        assertThat(happenings.all()).isEmpty();
    }
}
