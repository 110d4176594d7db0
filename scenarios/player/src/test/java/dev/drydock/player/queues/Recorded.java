package dev.drydock.player.queues;

import dev.drydock.player.services.ServiceTape;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One trial with its queues on a tape. */
record Recorded(MessageTape tape, TrialRecord record) {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    /** Returns a scenario whose first queue is {@code orders}, with these keys, beside a queue {@code parked} without consumers. */
    static String scenario(String duration, String keys) {
        return "scenario: a test\nduration: " + duration + "\nmeasure: { warmup: 0s, trials: 1 }\nqueues:\n  orders:\n"
                + keys.indent(4) + (keys.contains("parked") ? "  parked: { rabbitmq: {} }\n" : "");
    }

    static TrialSpec spec(String scenario) {
        return new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("test.yaml", scenario), List.of())
                .variants()
                .getFirst()
                .scenario()
                .trial(PROTOCOLS);
    }

    static Recorded of(String duration, String keys) {
        return of(scenario(duration, keys), new MessageTape(0, Optional.empty()), null);
    }

    static Recorded of(String scenario, MessageTape tape, Consumer<TraceEvent> trace) {
        ServiceTape services = new ServiceTape();
        services.watchQueues(tape::queue);
        return new Recorded(
                tape,
                Trials.of(spec(scenario), 7, trace, null, services)
                        .run(7, 1, () -> false)
                        .record());
    }

    QueueTape orders() {
        return tape.queues.getFirst();
    }

    List<Line> lines(int queue, int number) {
        QueueTape chosen = tape.queues.get(queue);
        return WayText.of(chosen, chosen.way(number), record.simulatedNanos());
    }

    /** Returns the way of a message, each line with its time in milliseconds, apart from that of the end of the trial. */
    String way(int queue, int number) {
        return lines(queue, number).stream()
                .map(line -> (line.what().equals("open") ? "end" : millis(line.time())) + " " + line.text() + "\n")
                .collect(Collectors.joining());
    }

    String way(int number) {
        return way(0, number);
    }

    private static String millis(long nanos) {
        return BigDecimal.valueOf(nanos, 6).stripTrailingZeros().toPlainString();
    }

    MessagesDesk desk() {
        return new MessagesDesk(tape, record.simulatedNanos());
    }

    static JsonNode json(String text) {
        return new JsonMapper().readTree(text);
    }
}
