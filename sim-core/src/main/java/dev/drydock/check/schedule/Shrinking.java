package dev.drydock.check.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Shortens a schedule that breaks a law. Removing an action also removes the messages and writes that it caused, and
 * all later actions on those. For this, an action on a message refers to the {@link Origin} of the message, not to its
 * position in the queue, where another message may take its place.
 */
final class Shrinking {

    /** Maximum number of steps for which removing any two steps is tried as well. */
    private static final int SMALL = 80;

    /** An action, its number in the schedule, and the message or write that it acted on. */
    private record Step(int number, Event action, Optional<Origin> about) {}

    /** The steps performed until the law was broken, and equivalent actions. */
    record Played(List<Step> steps, List<Event> actions, String violation) {}

    private final Supplier<? extends Group<?, ?>> groups;
    private final String law;
    private long work;

    Shrinking(Supplier<? extends Group<?, ?>> groups, String law) {
        this.groups = groups;
        this.law = law;
    }

    long work() {
        return work;
    }

    static String lawOf(String violation) {
        return violation.substring(0, violation.indexOf(':'));
    }

    static String lawOf(RuntimeException thrown) {
        return thrown.getClass().getSimpleName();
    }

    Played shrink(List<? extends Event> schedule) {
        Played shortest = play(untraced(schedule))
                .orElseThrow(() -> new IllegalArgumentException("these actions do not break " + law));
        int size;
        do {
            size = shortest.actions().size();
            shortest = leaveOutPieces(shortest);
            // With the removed steps gone, another message may be next in line and have the same effect.
            shortest = leaveOutEach(new Played(untraced(shortest.actions()), shortest.actions(), shortest.violation()));
            if (shortest.steps().size() <= SMALL) {
                shortest = leaveOutPairs(shortest);
            }
        } while (shortest.actions().size() < size);
        return shortest;
    }

    private Played leaveOutPieces(Played played) {
        Played shortest = played;
        for (int piece = played.steps().size() / 2; piece > 1; piece /= 2) {
            shortest = leaveOut(shortest, piece);
        }
        return leaveOutEach(shortest);
    }

    private Played leaveOutEach(Played played) {
        Played shortest = played;
        int size;
        do {
            size = shortest.steps().size();
            shortest = leaveOut(shortest, 1);
        } while (shortest.steps().size() < size);
        return shortest;
    }

    private Played leaveOutPairs(Played played) {
        Played shortest = played;
        for (int second = shortest.steps().size() - 1; second > 0; second--) {
            for (int first = second - 1; first >= 0 && second < shortest.steps().size(); first--) {
                List<Step> rest = new ArrayList<>(shortest.steps());
                rest.remove(second);
                rest.remove(first);
                shortest = play(rest).orElse(shortest);
            }
        }
        return shortest;
    }

    /** Tries to remove each piece of this number of steps, starting at the end. */
    private Played leaveOut(Played played, int piece) {
        Played shortest = played;
        int end = played.steps().size();
        while (end > 0) {
            int start = Math.max(0, end - piece);
            List<Step> rest = new ArrayList<>(shortest.steps());
            rest.subList(start, end).clear();
            shortest = play(rest).orElse(shortest);
            end = Math.min(start, shortest.steps().size());
        }
        return shortest;
    }

    private static List<Step> untraced(List<? extends Event> schedule) {
        List<Step> steps = new ArrayList<>();
        for (Event action : schedule) {
            steps.add(new Step(steps.size() + 1, action, Optional.empty()));
        }
        return steps;
    }

    /** Performs the steps that are possible, until a law is broken; returns nothing unless it is this law. */
    private Optional<Played> play(List<Step> steps) {
        Group<?, ?> group = groups.get();
        Played played = new Played(new ArrayList<>(), new ArrayList<>(), "");
        for (Step step : steps) {
            work++;
            Optional<String> violation = perform(group, step, played);
            if (violation.isPresent()) {
                return lawOf(violation.get()).equals(law)
                        ? Optional.of(new Played(played.steps(), played.actions(), violation.get()))
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Performs a step if it is possible, and adds it to the performed ones. Returns the violation, if there is one. */
    private static Optional<String> perform(Group<?, ?> group, Step step, Played played) {
        group.origins().begin(step.number());
        Optional<Origin> about = step.about().or(() -> about(group, step.action()));
        boolean performed = false;
        try {
            Optional<Event> next = next(group, step.action(), about);
            while (next.isPresent()) {
                played.actions().add(next.get());
                if (!next.get().perform(group)) {
                    played.actions().remove(played.actions().size() - 1);
                    break;
                }
                performed = true;
                next = again(group, next.get(), about);
            }
        } catch (RuntimeException thrown) {
            played.steps().add(new Step(step.number(), step.action(), about));
            return Optional.of(lawOf(thrown) + ": " + thrown.getMessage());
        }
        if (performed) {
            played.steps().add(new Step(step.number(), step.action(), about));
        }
        return group.violations().stream().findFirst();
    }

    /** Returns the origin of the message or write that an action would act on now. */
    private static Optional<Origin> about(Group<?, ?> group, Event action) {
        return switch (action) {
            case Action.OneMessage one ->
                group.place(one.from(), one.to(), one.which())
                        .map(place -> group.links().origin(place));
            case Action.Sync sync -> group.node(sync.node()).journal.oldest();
            default -> Optional.empty();
        };
    }

    /** Returns the action that has a step's meaning now; empty if its message or write does not exist. */
    private static Optional<Event> next(Group<?, ?> group, Event action, Optional<Origin> about) {
        return switch (action) {
            case Action.OneMessage one ->
                about.flatMap(origin -> group.links().place(origin))
                        .map(place -> new Action.OneMessage(
                                one.fate(), one.from(), one.to(), group.links().which(place)));
            case Action.Sync sync
            when about.isPresent() ->
                group.node(sync.node()).journal.isUnderWay(about.get()) ? Optional.of(sync) : Optional.empty();
            default -> Optional.of(action);
        };
    }

    /** Repeats a sync until the intended write is durable, since earlier writes finish first. */
    private static Optional<Event> again(Group<?, ?> group, Event action, Optional<Origin> about) {
        return action instanceof Action.Sync && about.isPresent() && group.isSound()
                ? next(group, action, about)
                : Optional.empty();
    }
}
