package dev.drydock.course.raft;

import dev.drydock.check.schedule.Word;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.RequestId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Records what a student's servers decide in one fixed schedule with elections, commands, lost messages and crashes. Unlike a
 * search, it judges nothing, takes each step exactly once, and goes on after any mistake.
 */
final class DecisionTrace {
    private static final int SERVERS = 5;
    private static final int EVENTS = 4_000;
    /** Calm and troubled phases of this many events take turns. */
    private static final int PHASE = 400;

    private static final int MOST_IN_FLIGHT = 100;

    /** @param outcome all that the lab sees of a step, apart from the student's own fields and explanations */
    record Decision(String handler, List<Object> outcome) {}

    private record InFlight(int from, int to, Rpc rpc) {}

    private final Student student;
    private final Runnable onStep;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Server[] servers = new Server[SERVERS + 1];
    private final List<InFlight> network = new ArrayList<>();
    private final List<Decision> decisions = new ArrayList<>();

    private DecisionTrace(Student student, Runnable onStep) {
        this.student = student;
        this.onStep = onStep;
    }

    /** @throws InputException if the lab cannot run a step; the message is for the student */
    static List<Decision> of(Student student, Runnable onStep) {
        DecisionTrace trace = new DecisionTrace(student, onStep);
        IntStream.rangeClosed(1, SERVERS).forEach(trace::boot);
        IntStream.range(0, EVENTS).forEach(trace::event);
        return trace.decisions;
    }

    private void event(int number) {
        boolean isTroubled = number / PHASE % 2 == 1;
        int id = 1 + random.nextInt(SERVERS);
        int leader = IntStream.rangeClosed(1, SERVERS)
                .filter(each -> servers[each].leads())
                .findFirst()
                .orElse(id);
        if (isTroubled && oneIn(20)) {
            boot(id);
        } else if (isTroubled && oneIn(20)) {
            timeOut(id);
        } else if (!network.isEmpty()) {
            int place = isTroubled ? random.nextInt(network.size()) : 0;
            InFlight message = isTroubled && oneIn(10) ? network.get(place) : network.remove(place);
            if (!isTroubled || !oneIn(10)) {
                step(message.to, message.rpc, message.from);
            }
        } else if (oneIn(2)) {
            timeOut(leader);
        } else {
            ClientRequest request = new ClientRequest(new RequestId(number + 1, 1), Word.write("w" + number));
            step(oneIn(4) ? id : leader, new Command(request), 0);
        }
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private void boot(int id) {
        Server old = servers[id];
        servers[id] = student.boot(
                id,
                IntStream.rangeClosed(1, SERVERS)
                        .filter(peer -> peer != id)
                        .boxed()
                        .toList(),
                old == null
                        ? Disk.EMPTY
                        : new Disk(new Disk.TermAndVote(old.currentTerm(), old.votedFor()), old.log()));
    }

    private void timeOut(int id) {
        step(id, servers[id].leads() ? Timeout.HEARTBEAT : Timeout.ELECTION, 0);
    }

    private void step(int id, Object input, int from) {
        onStep.run();
        Step step;
        try {
            step = student.step(servers[id], input, from, true);
        } catch (InputException refused) {
            throw refused;
        } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
            decisions.add(
                    new Decision(handlerOf(input), List.of(thrown.getClass().getName())));
            boot(id);
            return;
        }
        Server after = step.after();
        Turn turn = step.turn();
        servers[id] = after;
        turn.sent.sort(Comparator.comparingInt(Turn.Sent::to));
        turn.sent.forEach(sent -> send(id, sent.to(), sent.request()));
        send(id, from, step.reply());
        decisions.add(new Decision(
                handlerOf(input),
                Arrays.asList(
                        after.withoutOwn(),
                        step.reply(),
                        turn.sent,
                        turn.applied,
                        turn.resetsTimer,
                        turn.savedTermAndVote,
                        turn.savedEntries)));
    }

    private void send(int from, int to, Rpc rpc) {
        if (rpc != null && network.size() < MOST_IN_FLIGHT) {
            network.add(new InFlight(from, to, rpc));
        }
    }

    private static String handlerOf(Object input) {
        return switch (input) {
            case Reply reply -> "onReply";
            case Command command -> "onClientRequest";
            default -> "on" + input.getClass().getSimpleName();
        };
    }
}
