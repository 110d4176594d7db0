package dev.drydock.check.explore;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Breach;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.PlainGroups;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.TimerName;
import dev.drydock.protocol.text.ThrowSite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Turns moves into events, and performs them in a {@link Group}. So whatever the search reports has also happened
 * without its numbers, fingerprints and reductions.
 */
final class Replay<S, M extends Message> {
    /** Endings are beyond the steps that {@link Purity} checks, so one that fails is repeated. */
    private static final int REPETITIONS = 5;

    /**
     * A step of the node with this number.
     *
     * @param keeps whether its message stays in flight
     * @param losses what is lost by it, newest first, beyond what its arrival or its crash loses anyway
     */
    record Move(int node, Stimulus stimulus, boolean readsClock, boolean keeps, List<Loss> losses) {}

    /** A lost message, and the number of equal ones that were sent after it and stay in flight. */
    record Loss(Envelope<?> envelope, int later) {}

    private final Explorer<S, M> task;
    private final Set<String> searched = new HashSet<>();
    private final Nodes<S, M> nodes;
    private final Moves<S> moves;
    private final OtherChannels channels;

    Replay(Explorer<S, M> task, List<Observer<S>> observers, Nodes<S, M> nodes, Moves<S> moves) {
        this.task = task;
        this.nodes = nodes;
        this.moves = moves;
        channels = new OtherChannels(task.channels(), task.style.channels());
        observers.forEach(observer -> searched.addAll(observer.names()));
    }

    /** Returns the events of these moves, with renamed nodes. */
    Exploration.Way way(List<Integer> numbers, int renaming) {
        List<Event> events = new ArrayList<>();
        perform(moves(numbers, renaming), group(), events);
        return new Exploration.Way(numbers.size(), channels.stated(events));
    }

    /** Returns the violation of a law by the last of these moves, with renamed nodes. */
    Exploration.Violation violation(String law, List<Integer> numbers, int renaming) {
        List<Move> way = moves(numbers, renaming);
        List<Event> events = new ArrayList<>();
        Breach breach = brokenBy(group -> perform(way, group, events)).stream()
                .filter(each -> each.law().equals(law))
                .findFirst()
                .orElseThrow(() -> new InputException("this protocol cannot be searched: a schedule broke " + law
                        + ", but not when it was repeated; the protocol and its invariants must be deterministic, states must"
                        + " be immutable, and an invariant must keep its memory in fields that are not transient"));
        return violation(breach, way, events);
    }

    /** Returns the violation by these moves and the moves of their {@link Ending}, reduced in a group of the same size. */
    Exploration.Violation inEnding(List<Integer> numbers, List<Move> ending) {
        List<Move> way = moves(numbers, 0);
        List<Event> events = new ArrayList<>();
        String law = brokenBy(group -> {
                    // Lasting channels deliver the messages of the way once more in the ending.
                    perform(way, task.channels().lasting() ? ending : List.of(), group, events);
                    perform(new Event.DropAll(), group, events);
                    for (int place = 0; place < ending.size() && group.isSound(); place++) {
                        perform(ending.get(place), group, events);
                    }
                })
                .stream()
                .findFirst()
                .map(Breach::law)
                .orElseThrow(() -> Purity.refusal("it failed while its progress was checked, but not when the schedule"
                        + " was repeated; use no clock, no random numbers and no field of the protocol that changes"));
        Failure reduced = new Reducer((members, spares) -> group(), law)
                .reduce(task.bounds.get(Bound.MEMBERS), task.bounds.get(Bound.SPARES), events)
                .failure();
        boolean readsClock = Stream.concat(way.stream(), ending.stream()).anyMatch(Move::readsClock);
        return new Exploration.Violation(channels.stated(reduced), reduced.steps(), readsClock, true);
    }

    /** Returns the exception that a schedule throws in a new group, and the violations. */
    private List<Breach> brokenBy(Consumer<Group<S, M>> schedule) {
        Group<S, M> group = group();
        List<Breach> broken = new ArrayList<>();
        try {
            schedule.accept(group);
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            broken.add(Breach.of(thrown));
        }
        broken.addAll(group.breaches());
        return broken;
    }

    /**
     * Tries an ending with real durations after these moves, and returns a violation if it makes no progress. The group
     * checks no law there, since it is beyond the bounds.
     */
    Optional<Exploration.Violation> stuck(List<Integer> numbers, Function<Group<?, ?>, Optional<Breach>> ending) {
        List<Move> way = moves(numbers, 0);
        List<Event> events = new ArrayList<>();
        Optional<Breach> how = whyStuck(way, events, ending);
        for (int again = 0; how.isPresent() && again < REPETITIONS; again++) {
            if (!whyStuck(way, new ArrayList<>(), ending).equals(how)) {
                throw Purity.refusal("it got stuck, but not in the same way when the schedule was repeated; use no"
                        + " clock, no random numbers and no field of the protocol that changes");
            }
        }
        return how.map(breach -> violation(breach, way, events));
    }

    private Optional<Breach> whyStuck(
            List<Move> way, List<Event> events, Function<Group<?, ?>, Optional<Breach>> ending) {
        Group<S, M> group = group();
        perform(way, group, events);
        perform(new Event.DropAll(), group, events);
        try {
            return ending.apply(group);
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            return Optional.of(FairEnding.failsWith(thrown + ThrowSite.suffix(thrown)));
        }
    }

    private Exploration.Violation violation(Breach breach, List<Move> way, List<Event> events) {
        Failure failure = breach.after(task.bounds.get(Bound.MEMBERS), task.bounds.get(Bound.SPARES), events);
        return new Exploration.Violation(
                channels.stated(failure), way.size(), way.stream().anyMatch(Move::readsClock), false);
    }

    /** Returns the requests of clients that these moves send and do not answer. */
    List<ClientRequest> unanswered(List<Integer> numbers) {
        List<ClientRequest> asked = new ArrayList<>();
        List<RequestId> answered = new ArrayList<>();
        follow(numbers, state -> {
            if (nodes.stimulus(moves.step.stimulus).cause instanceof Stimulus.Request(ClientRequest request)
                    && !(request.command() instanceof Administration)
                    && !asked.contains(request)) {
                asked.add(request);
            }
            answered.addAll(moves.step.answered);
        });
        asked.removeIf(request -> answered.contains(request.id()));
        return asked;
    }

    private List<Move> moves(List<Integer> numbers, int renaming) {
        List<Move> way = new ArrayList<>();
        follow(
                numbers,
                state -> way.add(new Move(
                        nodes.symmetry.rename(renaming, moves.node),
                        nodes.image(nodes.stimulus(moves.step.stimulus), renaming),
                        moves.step.does(NodeStep.READS_CLOCK),
                        moves.removed < 0,
                        losses(state, renaming))));
        return way;
    }

    /** @param visitor gets the state before each of these moves, while that is the current one */
    private void follow(List<Integer> numbers, Consumer<int[]> visitor) {
        moves.begin();
        int[][] state = {Arrays.copyOf(moves.next, moves.length)};
        for (int wanted : numbers) {
            moves.visit(state[0], 0, state[0].length, () -> {
                if (moves.number == wanted) {
                    visitor.accept(state[0]);
                    state[0] = Arrays.copyOf(moves.next, moves.length);
                }
            });
        }
    }

    /** Returns the losses of the current move from a state. */
    private List<Loss> losses(int[] state, int renaming) {
        List<Loss> losses = new ArrayList<>();
        boolean loses = moves.lost != null && nodes.stimulus(moves.step.stimulus).to == 0;
        for (int place = state.length - 1; loses && place >= 0; place--) {
            if (moves.lost.get(place)) {
                int later = 0;
                for (int other = place + 1; other < state.length; other++) {
                    later += state[other] == state[place] && !moves.lost.get(other) ? 1 : 0;
                }
                losses.add(new Loss(
                        nodes.image(nodes.stimulus(state[place]), renaming).envelope(), later));
            }
        }
        return losses;
    }

    private Group<S, M> group() {
        List<Invariant<S>> laws = task.invariants.get().stream()
                .filter(law -> searched.contains(law.name()))
                .toList();
        Group<S, M> group = PlainGroups.open(
                task.bounds.get(Bound.MEMBERS), task.bounds.get(Bound.SPARES), task.protocol, laws, task.style);
        group.channels(task.channels());
        return group;
    }

    private void perform(List<Move> way, Group<S, M> group, List<Event> events) {
        perform(way, List.of(), group, events);
    }

    /** @param later the moves that will follow */
    private void perform(List<Move> way, List<Move> later, Group<S, M> group, List<Event> events) {
        List<Move> all = Stream.concat(way.stream(), later.stream()).toList();
        Consumer<Event> happen = event -> perform(event, group, events);
        if (task.bounds.has(Switch.SLOW_DISKS)) {
            happen.accept(new Action.SlowDisks());
        }
        happen.accept(new Action.StartAll());
        for (int place = 0; place < way.size(); place++) {
            if (way.get(place).stimulus.cause instanceof Stimulus.Arrival(Envelope<?> envelope)
                    && isNeededAgain(all.subList(place, all.size()), group, envelope)) {
                happen.accept(on(Action.Fate.DUPLICATE, envelope, group));
            }
            perform(way.get(place), group, events);
        }
    }

    private void perform(Move move, Group<?, ?> group, List<Event> events) {
        Consumer<Event> happen = event -> perform(event, group, events);
        int node = move.node();
        switch (move.stimulus.cause) {
            case Stimulus.Arrival(Envelope<?> envelope) -> happen.accept(on(Action.Fate.DELIVER, envelope, group));
            case Stimulus.Timeout(TimerName timer) -> happen.accept(new Action.Timeout(node, timer));
            case Stimulus.Request(ClientRequest request) -> happen.accept(new Action.Ask(node, request));
            case Stimulus.Plain plain when plain == Stimulus.Plain.SYNC -> happen.accept(new Action.Sync(node));
            case Stimulus.Plain plain when plain == Stimulus.Plain.LOSS -> lose(move, group, happen);
            default -> {
                happen.accept(new Action.Crash(node));
                lose(move, group, happen);
                if (move.stimulus.cause instanceof Stimulus.Corruption(int kept)) {
                    happen.accept(new Event.Corrupt(node, kept));
                }
                if (move.stimulus.cause != Stimulus.Plain.CRASH) {
                    happen.accept(new Action.Start(node));
                }
            }
        }
    }

    private void lose(Move move, Group<?, ?> group, Consumer<Event> happen) {
        for (Loss loss : move.losses()) {
            // Pruning may have taken out older copies, and where messages stay in flight, all copies count as one.
            int copies = Collections.frequency(group.messages(), loss.envelope());
            int newest = copies - 1 - loss.later();
            for (int copy = newest; copy >= (task.reductions.keepsMessages() ? 0 : newest); copy--) {
                happen.accept(on(Action.Fate.LOSE, loss.envelope(), copy, group));
            }
        }
    }

    /** Keeps an event unless it does nothing, such as the crash of a node that has halted. */
    private static void perform(Event event, Group<?, ?> group, List<Event> events) {
        events.add(event);
        if (!event.perform(group)) {
            events.removeLast();
        }
    }

    /** Whether a message that arrives now must be duplicated for a later move. */
    private boolean isNeededAgain(List<Move> rest, Group<S, M> group, Envelope<?> envelope) {
        Move own = rest.getFirst();
        // Elsewhere a copy that never arrives makes no difference.
        if (!task.channels().lasting() && (task.channels().ordered() || !task.reductions.uses(Switch.SKIP_LOSSES))) {
            return own.keeps();
        }
        return task.bounds.get(Bound.DUPLICATES) > 0
                && Collections.frequency(group.messages(), envelope) == 1
                && rest.stream().skip(1).anyMatch(move -> move.stimulus().cause.equals(own.stimulus().cause));
    }

    private static Action on(Action.Fate fate, Envelope<?> envelope, Group<?, ?> group) {
        return on(fate, envelope, 0, group);
    }

    /** @param copy counts equal messages from 0 */
    private static Action on(Action.Fate fate, Envelope<?> envelope, int copy, Group<?, ?> group) {
        int which = 1;
        int left = copy;
        for (Envelope<?> each : group.messages()) {
            if (each.equals(envelope) && left-- == 0) {
                break;
            }
            which += each.from().equals(envelope.from()) && each.to().equals(envelope.to()) ? 1 : 0;
        }
        return new Action.OneMessage(
                fate, envelope.from().number(), envelope.to().number(), which);
    }
}
