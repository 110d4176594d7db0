package dev.drydock.check.schedule;

import dev.drydock.protocol.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Performs those steps of a schedule that are possible, in a new group, until a law breaks. If a client still waits for an
 * answer, a new client sends its next request.
 */
final class Replay {
    /** The steps that a fair ending counts as, beside its messages and writes: its timers, if it runs out of patience. */
    private static final int ENDING = 500;

    /** Looking through this number of messages in flight takes about as long as a step. */
    private static final int MESSAGES_IN_A_STEP = 100;

    private final Group<?, ?> group;
    private final List<Step> steps = new ArrayList<>();
    private final List<Step> byPosition = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private List<Breach> violations = List.of();
    private final Map<Origin, Message> met = new TreeMap<>();
    private final Map<Origin, Message> replaceable;
    private final boolean remembers;
    private final ClientSessions sessions;
    private final TreeSet<Long> numbers = new TreeSet<>();
    private Optional<Throwable> thrown = Optional.empty();
    private String obstacle = "";
    private long tried;
    private boolean cutOff;

    /**
     * Performs the steps.
     *
     * @param wanted the only messages to keep in flight, so that the queue of a long schedule stays short. Then only
     *     {@link #steps} can be played again
     * @param replaceable messages that need not exist: a step on one of them takes an equal one of its channel instead
     */
    Replay(Group<?, ?> group, List<Step> schedule, Optional<Set<Origin>> wanted, Map<Origin, Message> replaceable) {
        this(group, schedule, wanted, replaceable, step -> false);
    }

    /** @param isLast is asked after each step, and ends the replay by returning true */
    Replay(
            Group<?, ?> group,
            List<Step> schedule,
            Optional<Set<Origin>> wanted,
            Map<Origin, Message> replaceable,
            Predicate<Step> isLast) {
        this.group = group;
        this.replaceable = replaceable;
        sessions = new ClientSessions(this::freeNumber, group.laws()::isAnswered);
        group.laws().skimLongHistories();
        this.remembers = schedule.size() < Shortest.LONG;
        for (int place = 0; place < schedule.size() && violations.isEmpty(); place++) {
            perform(schedule.get(place));
            wanted.ifPresent(group.links()::keepOnly);
            tried += 1 + (wanted.isPresent() ? 0 : group.waiting() / MESSAGES_IN_A_STEP);
            if (isLast.test(schedule.get(place))) {
                cutOff = true;
                break;
            }
        }
    }

    /** Returns this number for a new session, or a higher one if it is taken. */
    private long freeNumber(long wanted) {
        long number = numbers.contains(wanted) ? numbers.last() + 1 : wanted;
        numbers.add(number);
        return number;
    }

    /** Unless a law is broken or the steps were cut off, tries one ending of {@code expect progress}, which may break {@link FairEnding#LAW}. */
    void endFairly(boolean quietFirst) {
        if (!violations.isEmpty() || cutOff) {
            return;
        }
        group.origins().begin(Integer.MAX_VALUE);
        try {
            violations =
                    FairEnding.inOneEnding(group, quietFirst, null).stream().toList();
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            thrown = Optional.of(failure);
            violations = List.of(FairEnding.failsWith(Reducer.lawOf(failure)));
        }
        obstacle = violations.isEmpty() ? "" : violations.getFirst().how();
        tried += ENDING + 2L * group.origins().count();
    }

    /** How the group failed to make progress; empty if it did not, or had no fair ending. */
    String obstacle() {
        return obstacle;
    }

    /** The exception of the last step, or of the ending. */
    Optional<Throwable> thrown() {
        return thrown;
    }

    /** The messages that the steps of a short schedule acted on. */
    Map<Origin, Message> met() {
        return met;
    }

    /** The steps that were possible, each with the origin of what it acted on. */
    List<Step> steps() {
        return steps;
    }

    /** The same as a script has them: one step for each command, which acts on a position in the queue. */
    List<Step> byPosition() {
        return byPosition;
    }

    /** All that happened, including the events that set clocks. */
    List<Event> events() {
        return events;
    }

    /** What the last step broke; empty if no law broke. Of an exception there is only the name. */
    List<Breach> violations() {
        return violations;
    }

    /** Returns how the last step broke a law; empty if it did not. */
    Optional<Breach> violationOf(String law) {
        return violations.stream().filter(each -> each.law().equals(law)).findFirst();
    }

    /** Number of steps that were looked at, and the same measure for other work. */
    long tried() {
        return tried;
    }

    private void perform(Step step) {
        group.origins().begin(step.number());
        Optional<Origin> about = step.about().map(this::orEqual).or(() -> about(step.event()));
        if (remembers) {
            about.flatMap(group.links()::place)
                    .ifPresent(place ->
                            met.put(about.get(), group.links().get(place).message()));
        }
        int before = byPosition.size();
        Optional<Event> next = next(step.event(), about);
        while (next.isPresent() && perform(next.get(), step.reading())) {
            // Earlier writes finish first, so a sync is repeated until its write is durable.
            boolean again = next.get() instanceof Action.Sync && about.isPresent() && violations.isEmpty();
            next = again ? next(next.get(), about) : Optional.empty();
        }
        if (byPosition.size() > before) {
            steps.add(step.about().equals(about) ? step : new Step(step.number(), step.event(), about, step.reading()));
        }
    }

    /** Returns an origin itself, or that of the oldest equal message if its own is replaceable and not in flight. */
    private Origin orEqual(Origin origin) {
        Message message = replaceable.get(origin);
        if (message != null && group.links().place(origin).isEmpty()) {
            for (int place = 0; place < group.waiting(); place++) {
                Envelope<?> other = group.links().get(place);
                if (other.goes(origin.node(), origin.to()) && other.message().equals(message)) {
                    return group.links().origin(place);
                }
            }
        }
        return origin;
    }

    private boolean perform(Event event, Optional<Step.Reading> reading) {
        reading.filter(any -> isPossible(event)).ifPresent(this::setClock);
        try {
            if (!event.perform(group)) {
                return false;
            }
            violations = group.isSound() ? violations : group.breaches();
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            thrown = Optional.of(failure);
            violations = List.of(new Breach(Reducer.lawOf(failure), ""));
        }
        events.add(event);
        byPosition.add(new Step(byPosition.size() + 1, event, Optional.empty(), reading));
        return true;
    }

    private boolean isPossible(Event event) {
        return switch (event) {
            case Action.Timeout timeout -> group.node(timeout.node()).timers().contains(timeout.timer());
            case Action.Ask ask -> group.isUp(ask.node());
            case Action.Start start -> !group.isUp(start.node());
            default -> true;
        };
    }

    private void setClock(Step.Reading reading) {
        if (reading.nowNanos() > group.nowNanos()) {
            happen(new Action.Pass(reading.nowNanos() - group.nowNanos()));
        }
        long behind = reading.shownNanos() - group.node(reading.node()).clockNanos();
        if (behind != 0) {
            happen(new Action.JumpClock(reading.node(), behind));
        }
    }

    private void happen(Event event) {
        event.perform(group);
        events.add(event);
    }

    /** Returns the origin of the message or write that an event would act on now. */
    private Optional<Origin> about(Event event) {
        return switch (event) {
            case Action.OneMessage one ->
                group.place(one.from(), one.to(), one.which()).map(group.links()::origin);
            case Action.Sync sync -> group.node(sync.node()).journal.oldest();
            default -> Optional.empty();
        };
    }

    /** Returns the event that has a step's meaning now; empty if its message or write does not exist. */
    private Optional<Event> next(Event event, Optional<Origin> about) {
        return switch (event) {
            case Action.OneMessage one ->
                about.flatMap(group.links()::place)
                        .map(place -> new Action.OneMessage(
                                one.fate(), one.from(), one.to(), group.links().which(place)));
            case Action.Sync sync
            when about.isPresent() ->
                group.node(sync.node()).journal.isUnderWay(about.get()) ? Optional.of(sync) : Optional.empty();
            case Action.Ask ask
            when group.isUp(ask.node()) -> Optional.of(new Action.Ask(ask.node(), sessions.of(ask.request())));
            default -> Optional.of(event);
        };
    }
}
