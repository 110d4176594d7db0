package dev.drydock.check.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Performs those steps of a schedule that are possible, in a new group, until a law breaks. */
final class Replay {
    private final Group<?, ?> group;
    private final List<Step> steps = new ArrayList<>();
    private final List<Step> byPosition = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private List<String> violations = List.of();
    private int tried;

    /**
     * Performs the steps.
     *
     * @param wanted the only messages to keep in flight, so that the queue of a long schedule stays short. Then only
     *     {@link #steps} can be played again
     */
    Replay(Group<?, ?> group, List<Step> schedule, Optional<Set<Origin>> wanted) {
        this.group = group;
        while (tried < schedule.size() && violations.isEmpty()) {
            perform(schedule.get(tried++));
            wanted.ifPresent(group.links()::keepOnly);
        }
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

    /** What the last step broke; empty if no law broke. */
    List<String> violations() {
        return violations;
    }

    /** Returns how the last step broke a law; empty if it did not. */
    Optional<String> violationOf(String law) {
        return violations.stream()
                .filter(each -> Reducer.lawOf(each).equals(law))
                .findFirst();
    }

    /** Number of steps that were looked at. */
    int tried() {
        return tried;
    }

    private void perform(Step step) {
        group.origins().begin(step.number());
        Optional<Origin> about = step.about().or(() -> about(step.event()));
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

    private boolean perform(Event event, Optional<Step.Reading> reading) {
        reading.filter(any -> isPossible(event)).ifPresent(this::setClock);
        try {
            if (!event.perform(group)) {
                return false;
            }
            violations = group.isSound() ? violations : group.violations();
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            violations = List.of(Reducer.lawOf(thrown) + ": " + thrown.getMessage());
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
            default -> Optional.of(event);
        };
    }
}
