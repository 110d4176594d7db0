package dev.drydock.scenario.recount;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.Outcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.combined.Grammar;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.recount.GroupTrial.Event;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the measures of guests. These are plug-ins, so it keeps only the times of the given scenario, and draws the rest from the rule {@code guests}. */
final class WorkloadsRecount implements Recount {

    private static final String FOLDER = "/dev/drydock/scenario/recount/";
    private static final Protocols GUESTS = Protocols.with(List.of(Path.of("src/test/resources" + FOLDER + "guests")));
    private static final long MILLI = 1_000_000;

    /** An operation; its result is null unless it succeeded. */
    private record Call(int client, Object command, Object result, long began, long ended, boolean last) {
        boolean returns(long value) {
            return result instanceof WorkloadResult.Values all && all.numbers().contains(value);
        }

        boolean lacks(long value) {
            return result instanceof WorkloadResult.Values && !returns(value);
        }
    }

    @Override
    public List<String> measures() {
        return List.of("successShare", "serverMessagesPerOperation", "stableLatency\\..*", "staleValues", "lostValues");
    }

    @Override
    public int scenarios() {
        return 20;
    }

    @Override
    public TrialRecord run(TrialSpec times, long seed, Counted counted) {
        GroupTrial trial = new GroupTrial(withGuests(seed, counted), seed, 0);
        trial.run(() -> {});
        List<Call> calls = calls(trial);
        List<Call> operations = new ArrayList<>();
        Map<Integer, Call> latest = new HashMap<>();
        Set<Call> uncommitted = new HashSet<>();
        for (Call call : calls) {
            if (!(call.command() instanceof WorkloadCommand.CommitOffsets)) {
                latest.put(call.client(), call);
                operations.add(call);
            } else if (call.result() == null) {
                uncommitted.add(latest.get(call.client()));
            }
        }
        operations.removeIf(call -> call.began() < counted.warmup);
        counted.ratio(
                "successShare",
                (double) operations.stream()
                        .filter(call -> call.result() != null && !uncommitted.contains(call))
                        .count(),
                operations.size());
        counted.ratio(
                "serverMessagesPerOperation",
                (double) trial.all("SEND")
                        .filter(sent -> trial.isAfterWarmup(sent.time()))
                        .count(),
                operations.size());
        if (trial.spec.workload().orElseThrow().kindOrDefault() == WorkloadKind.KAFKA) {
            countLogs(calls, counted);
        } else if (calls.stream().anyMatch(call -> call.last() && call.result() instanceof WorkloadResult.Values)) {
            countSet(calls, counted);
        }
        return trial.outcome.record();
    }

    private static TrialSpec withGuests(long seed, Counted counted) {
        try {
            String text = "scenario: Guests\nduration: %dns\nmeasure: { warmup: %dns }\n"
                            .formatted(counted.end, counted.warmup)
                    + Grammar.of(FOLDER + "WorkloadsRecount.grammar")
                            .draw("guests", seed)
                            .text();
            return new ScenarioLoader(GUESTS)
                    .load(new ScenarioText("guests.yaml", text), List.of())
                    .scenario()
                    .trial(GUESTS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Joins the history with the requests and replies of the trace. */
    private static List<Call> calls(GroupTrial trial) {
        Map<String, Object> commands = new HashMap<>();
        Map<String, Object> results = new HashMap<>();
        for (Event event : trial.events) {
            if (event.is("REQUEST") && event.detail() instanceof ClientRequest request) {
                commands.put(event.who() + " " + event.time(), request.command());
            } else if (event.detail() instanceof Reply.Answered answer) {
                results.put(event.who() + " " + event.time(), answer.result());
            }
        }
        return trial.outcome.history().exchanges().stream()
                .map(each -> new Call(
                        each.process(),
                        commands.get("c" + each.process() + " " + each.invokedNanos()),
                        each.outcome() == Outcome.OK
                                ? results.get("c" + each.process() + " " + each.completedNanos())
                                : null,
                        each.invokedNanos(),
                        each.completedNanos(),
                        each.request().startsWith("final")))
                .toList();
    }

    private static void countLogs(List<Call> calls, Counted counted) {
        Set<String> known = new HashSet<>();
        Set<String> kept = new HashSet<>();
        for (Call call : calls) {
            if (call.command() instanceof WorkloadCommand.Send send && call.result() != null) {
                known.add(send.key() + " " + send.message());
            } else if (call.result() instanceof WorkloadResult.Polled polled) {
                polled.messages()
                        .forEach((key, entries) -> entries.forEach(
                                entry -> (call.last() ? kept : known).add(key + " " + entry.message())));
            }
        }
        known.removeAll(kept);
        counted.put("lostValues", known.size());
    }

    private static void countSet(List<Call> calls, Counted counted) {
        List<Long> latencies = new ArrayList<>();
        int lost = 0;
        for (Call addition : calls) {
            long value = switch (addition.command()) {
                case WorkloadCommand.Broadcast(long message) -> message;
                case WorkloadCommand.AddElement(long element) -> element;
                default -> -1;
            };
            long known = calls.stream()
                    .filter(call -> call.returns(value) || (call.equals(addition) && call.result() != null))
                    .mapToLong(Call::ended)
                    .min()
                    .orElse(-1);
            if (value < 0 || known < 0) {
                continue;
            }
            List<Call> lacking = calls.stream()
                    .filter(call -> call.began() > known && call.lacks(value))
                    .toList();
            if (lacking.stream().anyMatch(Call::last)) {
                lost++;
            } else if (addition.began() >= counted.warmup) {
                // As in Jepsen, a value is stable from the nanosecond after that read began.
                latencies.add(lacking.isEmpty() ? 0 : (lacking.getLast().began() + 1 - known) / MILLI * MILLI);
            }
        }
        counted.put("lostValues", lost);
        counted.put("staleValues", (double)
                latencies.stream().filter(time -> time > 0).count());
        counted.figures("stableLatency", latencies, "max");
        for (int percent : List.of(50, 95, 99)) {
            latencies.stream()
                    .sorted()
                    .skip((long) latencies.size() * percent / 100)
                    .findFirst()
                    .ifPresent(time -> counted.put("stableLatency.p" + percent, time.doubleValue()));
        }
    }
}
