package dev.drydock.scenario.failure;

import dev.drydock.engine.node.guest.GuestMessage;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Action;
import dev.drydock.record.Exchange;
import dev.drydock.record.FaultBand;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.ShortStory;
import dev.drydock.record.TrialRecord;
import dev.drydock.report.wording.FaultEvents;
import dev.drydock.scenario.failure.Shortening.Failing;
import dev.drydock.scenario.program.ProgramMessage;
import dev.drydock.scenario.program.ProgramMessage.ServiceCall;
import dev.drydock.sim.workload.ListedRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says what happens in a failed trial: its faults, its requests with their answers, and lost messages. */
final class StoryWords {
    private static final int LONGEST_ANSWER = 60;
    private static final int LONGEST_MESSAGE = 100;

    /** Of more lost messages than this, only the first is named. */
    private static final int MOST_LOSSES = 3;

    /** The most service calls that a story lists. If there are more, it lists those with a remark, or none if these are too many. */
    private static final int MOST_REPLIES = 10;

    /** Of more requests than this, a story tells only those that the check points to. */
    private static final int MOST_REQUESTS = 12;

    /** The requests that read logs. */
    private static final List<String> OF_LOGS = List.of("poll", "final poll", "list_committed_offsets");

    private static final String NOTHING = "nothing";
    private static final String NO_RESULT = "no result";

    private record Line(long at, String text, boolean ofRequest) {
        Line(long at, String text) {
            this(at, text, false);
        }
    }

    private final TrialRecord record;
    private final long settled;
    private final List<Line> lines = new ArrayList<>();

    private StoryWords(TrialRecord record, long settled) {
        this.record = record;
        this.settled = settled;
        record.faults().forEach(this::fault);
    }

    /** Returns the steps of a plot's trial. */
    static List<ShortStory.Step> steps(Failing failing, NodeNaming names) {
        StoryWords words = new StoryWords(failing.record(), failing.suspects().settled());
        List<PlotRequest> requests = failing.plot().requests();
        List<Operation> operations = failing.trial().history().operations();
        for (int i = 0; i < operations.size(); i++) {
            words.operation(names.of(requests.get(i).to()), requests.get(i).command(), operations.get(i));
        }
        if (operations.isEmpty() && failing.trial().thrown.isPresent()) {
            // Exchanges are recorded only at the end of a trial.
            requests.forEach(each -> words.lines.add(new Line(
                    each.at(),
                    "A client sends \"" + ListedRequest.words(each.command()) + "\" to " + names.of(each.to()) + ".")));
        } else if (operations.isEmpty()) {
            words.exchanges(failing.trial().history().exchanges(), requests.size());
        }
        if (isAbridged(failing)) {
            words.lines.removeIf(
                    line -> line.ofRequest() && !failing.suspects().times().contains(line.at()));
        }
        words.losses(failing.trial(), names);
        words.services(failing.trial(), names);
        if (GuestStory.isOfStep(failing.verdict().name())) {
            words.lines.add(new Line(
                    words.settled,
                    failing.trial().thrown.isPresent()
                            ? "A node's step ends with an exception."
                            : "A second node becomes leader of the same term."));
        }
        return words.steps();
    }

    /** Returns true if the steps of a plot's trial leave out requests. */
    static boolean isAbridged(Failing failing) {
        List<PlotRequest> requests = failing.plot().requests();
        return requests.size() > MOST_REQUESTS
                && failing.suspects().culprit() >= 0
                && !requests.stream().allMatch(failing.suspects()::include);
    }

    /** Returns the steps that a record knows without another run, up to the time of its wrong answer. */
    static List<ShortStory.Step> steps(TrialRecord record, long wrong) {
        if (record.conflict() == null) {
            StoryWords words = new StoryWords(record, wrong);
            words.lines.add(new Line(wrong, "A client gets a wrong answer."));
            return words.steps();
        }
        StoryWords words = new StoryWords(record, Suspects.of(record.conflict()).settled());
        record.conflict().operations().forEach(each -> words.operation("a node", command(each.action()), each));
        return words.steps();
    }

    private static Command command(Action action) {
        return switch (action) {
            case Action.Read read -> new KeyValueCommand.Get(read.key());
            case Action.Write write -> new KeyValueCommand.Put(write.key(), write.value());
            case Action.Cas cas -> new KeyValueCommand.Cas(cas.key(), cas.expected(), cas.value());
        };
    }

    private List<ShortStory.Step> steps() {
        return lines.stream()
                .filter(line -> line.at() <= settled)
                .sorted(Comparator.comparingLong(Line::at))
                .map(line -> new ShortStory.Step("at " + time(line.at()), time(line.at()) + ": " + line.text()))
                .toList();
    }

    /** Returns the time at which the player shows the failure: that of the wrong answer, or else the trial's end. */
    static long moment(Failing failing) {
        return Math.min(failing.suspects().settled(), failing.record().simulatedNanos());
    }

    private void fault(FaultBand band) {
        FaultEvents.of(band, record.simulatedNanos())
                .forEach(event -> lines.add(new Line(event.nanos(), event.text())));
    }

    private void operation(String node, Command command, Operation operation) {
        String answer = switch (operation.action()) {
            case Action.Read read
            when operation.outcome() == Outcome.OK ->
                "it gets " + read.value().map(CommandText::value).orElse("no value");
            case Action.Cas any
            when operation.outcome() == Outcome.FAIL -> "the node answers that the value does not match";
            default -> outcome(operation.outcome());
        };
        lines.add(new Line(
                operation.invokedNanos(),
                "Client " + operation.process() + " asks " + node + " to " + CommandText.request(command) + "; "
                        + answer + when(operation.completedNanos()),
                true));
    }

    private void exchanges(List<Exchange> exchanges, int listed) {
        for (Exchange each : exchanges.subList(0, listed)) {
            lines.add(new Line(
                    each.invokedNanos(),
                    "Client " + each.process() + " asks " + each.node() + " to "
                            + request(each) + "; "
                            + (each.outcome() == Outcome.OK
                                            && (!each.answer().isEmpty() || OF_LOGS.contains(each.request()))
                                    ? "it gets " + answer(each)
                                    : outcome(each.outcome()))
                            + when(each.completedNanos()),
                    true));
        }
        Map<String, String> byNode = new LinkedHashMap<>();
        exchanges
                .subList(listed, exchanges.size())
                .forEach(read -> byNode.merge(
                        read.node(),
                        read.outcome() == Outcome.OK ? answer(read) : NO_RESULT,
                        (before, now) -> OF_LOGS.contains(read.request()) ? together(before, now) : now));
        Map<String, List<String>> byAnswer = new LinkedHashMap<>();
        byNode.forEach((node, answer) ->
                byAnswer.computeIfAbsent(answer, any -> new ArrayList<>()).add(node));
        List<String> reads = new ArrayList<>();
        byAnswer.forEach((answer, nodes) -> reads.add(answer + " from " + ListText.of(nodes, "and")));
        if (!reads.isEmpty()) {
            String request = exchanges.get(listed).request();
            long began = exchanges.get(listed).invokedNanos();
            long ended = exchanges.subList(listed, exchanges.size()).stream()
                    .filter(read -> read.outcome() == Outcome.OK)
                    .mapToLong(Exchange::completedNanos)
                    .reduce(began, Math::max);
            lines.add(new Line(
                    Math.max(began, Math.min(ended, settled)),
                    "The " + request + (OF_LOGS.contains(request) ? "s begin at offset 0, and get " : "s get ")
                            + String.join("; ", reads) + "."));
        }
    }

    /** Joins the answers to two final polls of a node. */
    private static String together(String before, String now) {
        if (now.equals(NO_RESULT) || (now.equals(NOTHING) && !before.equals(NO_RESULT))) {
            return before;
        }
        return before.equals(NO_RESULT) || before.equals(NOTHING)
                ? now
                : ShortText.of(before + " " + now, LONGEST_ANSWER);
    }

    private static String request(Exchange exchange) {
        return switch (exchange.request()) {
            case "txn" -> "run [" + exchange.value() + "]";
            case "send" -> exchange.value().replaceFirst("(.*) (.*)", "send message $2 to key $1");
            default -> (exchange.request() + " " + exchange.value()).strip();
        };
    }

    private static String answer(Exchange exchange) {
        if (exchange.answer().isEmpty()) {
            return OF_LOGS.contains(exchange.request()) ? NOTHING : "an empty set";
        }
        return exchange.request().equals("txn")
                ? "[" + exchange.answer() + "]"
                : noun(exchange) + ShortText.of(exchange.answer(), LONGEST_ANSWER);
    }

    /** Without it, the number that a read returns would look like a count. */
    private static String noun(Exchange exchange) {
        return !exchange.request().endsWith("read")
                ? ""
                : exchange.answer().matches("-?\\d+") ? "the value " : "the values ";
    }

    private static String outcome(Outcome outcome) {
        return switch (outcome) {
            case OK -> "that is acknowledged";
            case FAIL -> "that is refused";
            case INFO -> "it never learns the outcome";
        };
    }

    private void services(WatchedTrial trial, NodeNaming names) {
        List<WatchedTrial.ServiceReply> all = trial.serviceReplies.stream()
                .filter(reply -> reply.at() <= settled)
                .toList();
        List<WatchedTrial.ServiceReply> told = all.size() <= MOST_REPLIES
                ? all
                : all.stream().filter(reply -> !remark(reply).isEmpty()).toList();
        if (told.size() <= MOST_REPLIES) {
            told.forEach(reply -> lines.add(new Line(reply.at(), call(trial, names, reply))));
        }
    }

    private static String call(WatchedTrial trial, NodeNaming names, WatchedTrial.ServiceReply reply) {
        return ofProgram(reply)
                .map(call ->
                        names.of(reply.to()) + " asks " + call.service() + " \"" + call.request() + "\" and gets \""
                                + call.reply() + "\"" + (call.remark().isEmpty() ? "." : "; " + call.remark() + "."))
                .orElseGet(() -> names.of(reply.to()) + " receives "
                        + ShortText.start(trial.describe(reply.message()), LONGEST_MESSAGE) + ".");
    }

    private static String remark(WatchedTrial.ServiceReply reply) {
        return ofProgram(reply).map(ServiceCall::remark).orElse("");
    }

    private static Optional<ServiceCall> ofProgram(WatchedTrial.ServiceReply reply) {
        return reply.message() instanceof GuestMessage message && message.body() instanceof ProgramMessage answer
                ? answer.call()
                : Optional.empty();
    }

    private void losses(WatchedTrial trial, NodeNaming names) {
        List<WatchedTrial.Loss> all = trial.losses;
        List<WatchedTrial.Loss> losses =
                all.stream().filter(loss -> loss.at() <= settled).toList();
        if (!losses.isEmpty()) {
            int named = losses.size() <= MOST_LOSSES ? losses.size() : 1;
            String more = named == losses.size()
                    ? ""
                    : trial.lostMore() && losses.size() == all.size()
                            ? " Many more are lost after it."
                            : " " + CountText.grouped(losses.size() - named) + " more are lost after it.";
            for (WatchedTrial.Loss loss : losses.subList(0, named)) {
                String message = ShortText.start(trial.describe(loss.message()), LONGEST_MESSAGE);
                String text = loss.why().sentence(message, names.of(loss.from()), names.of(loss.to()));
                lines.add(new Line(loss.at(), text + "." + more));
            }
        }
    }

    private static String when(long completed) {
        return (completed == Long.MAX_VALUE ? "" : " at " + time(completed)) + ".";
    }

    private static String time(long nanos) {
        return TimeText.seconds(nanos, 3);
    }
}
