package dev.drydock.cli.explore;

import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.GroupNode;
import dev.drydock.check.schedule.PlainGroups;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.text.CountText;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Says what a failure does, and to whom.
 *
 * @param steps number of steps after the start
 */
record FailureText(Subject<?, ?, ?> subject, Failure failure, int steps) {

    /** Returns a clause such as {@code raft breaks Election Safety after 4 steps}. */
    String deed() {
        String when = steps == 0 ? " at the start" : " after " + CountText.grouped(steps, "step");
        if (failure.isException()) {
            return (isThrownByLaw() ? "an invariant of " : "") + subject.name() + " throws " + failure.law() + when;
        } else if (failure.law().equals(FairEnding.LAW)) {
            return subject.name() + " gets stuck"
                    + stuck().map(what -> " on " + what).orElse("") + when;
        }
        return subject.name() + " breaks " + failure.law() + when;
    }

    /** Returns a row on what clients have seen or where the nodes are stuck, if that is not plain from the law. */
    List<Answer.Row> rows() {
        if (failure.law().equals(FairEnding.LAW)) {
            return List.of(new Answer.Row("nodes", "after the wait, " + stuckNodes()));
        }
        boolean isOfLog = Group.LOG_LAWS.contains(failure.law());
        String otherwise = isOfLog && mayBeNoLog(subject.spec())
                ? ". If yours is not meant to be a replicated log, return false from replicatesLog()"
                : "";
        return seenByClients()
                .filter(seen -> !seen || isOfLog)
                .map(seen -> seen
                        ? "their replies show the fault: they are not linearizable"
                        : "no reply in this counterexample shows the fault, but reads can" + otherwise)
                .map(text -> List.of(new Answer.Row("clients", text)))
                .orElse(List.of());
    }

    /** @param completeSearch the command of the search that fits a random story */
    ExploreJson.Violation json(Optional<String> completeSearch) {
        return new ExploreJson.Violation(
                failure.law(), failure.how(), steps, subject.script(failure), stuck(), seenByClients(), completeSearch);
    }

    private Optional<String> stuck() {
        return failure.stuck() == Failure.Stuck.NONE
                ? Optional.empty()
                : Optional.of(Transcript.word(failure.stuck().name()));
    }

    private String stuckNodes() {
        Group<?, ?> group = withoutLaws(subject.spec());
        if (failure.stuck() == Failure.Stuck.RETRIES) {
            FairEnding.waitingClient(group);
        } else {
            FairEnding.obstacle(group, failure.stuck() == Failure.Stuck.READS);
        }
        return IntStream.rangeClosed(1, group.size())
                .mapToObj(number -> describe(group.node(number)))
                .collect(Collectors.joining("; "));
    }

    private static String describe(GroupNode<?, ?> node) {
        if (node.halted().isPresent()) {
            return node.id() + " has halted";
        }
        String role = node.role()
                .map(each -> " is " + each.name().toLowerCase(Locale.ROOT) + " and")
                .orElse("");
        List<String> timers = node.timers().stream().map(Transcript::of).toList();
        return node.id() + role + " has "
                + (timers.isEmpty()
                        ? "no timer"
                        : (timers.size() == 1 ? "the timer " : "the timers ") + String.join(", ", timers));
    }

    /** Returns whether the replies alone show the failure; empty unless it breaks a law of clients. */
    private Optional<Boolean> seenByClients() {
        if (!Group.CLIENT_LAWS.contains(failure.law())) {
            return Optional.empty();
        }
        return Optional.of(!withoutLaws(subject.spec()).isSound());
    }

    /** Whether the story suits a protocol that is no log: no node leads, and no acknowledged write can have been replaced. */
    private <S, M extends Message, O extends Record> boolean mayBeNoLog(ProtocolSpec<S, M, O> spec) {
        boolean replacesWrite = failure.law().equals(Group.LOG_LAWS.getFirst());
        Group<S, M> group = open(spec);
        for (Event event : failure.events()) {
            if (group.leader().isPresent() || (replacesWrite && group.acknowledged() > 0)) {
                return false;
            }
            event.perform(group);
        }
        return group.leader().isEmpty();
    }

    /** Returns a new group that checks only the replies to clients, without the laws of a log. */
    private <S, M extends Message, O extends Record> Group<S, M> open(ProtocolSpec<S, M, O> spec) {
        ClientStyle style = ClientStyle.of(spec.provider(), spec.options()).withoutLog();
        return PlainGroups.open(failure.members(), failure.spares(), spec.create(), List.of(), style);
    }

    /** Returns such a group after the events. */
    private <S, M extends Message, O extends Record> Group<S, M> withoutLaws(ProtocolSpec<S, M, O> spec) {
        Group<S, M> group = open(spec);
        failure.events().forEach(event -> event.perform(group));
        return group;
    }

    private boolean isThrownByLaw() {
        try {
            withoutLaws(subject.spec());
            return true;
        } catch (RuntimeException | StackOverflowError | AssertionError byTheProtocol) {
            return false;
        }
    }
}
