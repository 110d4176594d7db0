package dev.drydock.cli.explore;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.explore.Explorer;
import dev.drydock.check.schedule.Failure;
import dev.drydock.player.own.StateGoal;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchGoal;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Searches all states within the bounds, and words the result. */
final class ExhaustiveAnswer {
    private final Subject<?, ?, ?> subject;
    private final Exploration result;
    private final Watch watch;
    private final BoundsText bounds;
    /** Number of goals from the command line, which follow those of the protocol. */
    private final int givenGoals;

    ExhaustiveAnswer(Subject<?, ?, ?> subject, Exploration result, Watch watch, int givenGoals) {
        this.subject = subject;
        this.result = result;
        this.watch = watch;
        this.givenGoals = givenGoals;
        bounds = new BoundsText(subject, result.bounds(), result.hasTerms());
    }

    static <S, M extends Message, O extends Record> Answer search(
            Subject<S, M, O> subject, List<String> goals, int jobs, Watch watch) {
        Explorer<S, M> explorer = Explorer.of(
                        subject.spec().provider(), subject.spec().options())
                .with(subject.bounds())
                .withThreads(jobs);
        for (String text : goals) {
            explorer.withGoal(new SearchGoal<>(text, goal(subject, text)::holds));
        }
        Exploration result = watch.run(() -> explorer.run(progress -> watch.goesOn(() -> String.format(
                Locale.ROOT,
                "Depth %d: %,d states, %,d waiting",
                progress.depth(),
                progress.states(),
                progress.waiting()))));
        return new ExhaustiveAnswer(subject, result, watch, goals.size()).answer();
    }

    private static <S, M extends Message, O extends Record> StateGoal<S> goal(Subject<S, M, O> subject, String text) {
        try {
            return StateGoal.read(subject.spec(), subject.bounds().nodes(), text);
        } catch (InputException wrong) {
            throw new InputException("--goal '" + text + "': " + wrong.getMessage(), wrong);
        }
    }

    Answer answer() {
        List<String> script = violation()
                .map(found -> subject.script(found.failure()))
                .or(() -> result.goals().stream()
                        .skip(result.goals().size() - givenGoals)
                        .findFirst()
                        .map(this::script))
                .orElse(List.of());
        String effort = String.format(Locale.ROOT, "Searched %s in %.1f s.", states(), watch.seconds());
        List<String> advice = script.isEmpty()
                ? List.of("Longer schedules, at random:", "  " + new SearchCommands(subject).group("--random"))
                : List.of();
        return new Answer(
                result.status(), headline(), rows(), script, violation().isPresent(), effort, advice, json());
    }

    private FailureText text(Exploration.Violation found) {
        return new FailureText(subject, found.failure(), found.steps());
    }

    private LawsText laws() {
        return new LawsText(subject, result.laws());
    }

    private Optional<Exploration.Violation> violation() {
        return result.violations().stream().findFirst();
    }

    private String states() {
        return CountText.grouped(result.progress().states(), "state");
    }

    private String headline() {
        if (violation().isPresent()) {
            Exploration.Violation found = violation().get();
            String deed = text(found).deed();
            return found.readsClock()
                    ? "Undecided: " + deed
                            + ", but only with clocks that stand still. It reads clocks, which this search"
                            + " does not move; --random does."
                    : "Failed: " + deed + ". " + howShort(found);
        } else if (result.end() != Exploration.End.COMPLETE) {
            return "Stopped at depth " + result.progress().depth() + ", not complete: " + whyStopped()
                    + ". No violation in the " + states() + " so far.";
        }
        String all = "no violation in all " + states() + " within these bounds";
        if (!result.missedGoals().isEmpty()) {
            return "Failed: the goal '" + result.missedGoals().getFirst().name() + "' is not reached in any of the "
                    + states() + " within these bounds.";
        }
        String noWrites = subject.hasClients() && result.bounds().get(Bound.WRITES) == 0 ? " Nothing was written." : "";
        return result.status() == Verdict.Status.HELD
                ? laws().passed("not checked") + all + "." + noWrites + laws().count()
                : "Not checked: " + String.join("; ", result.gaps()) + ". There is " + all + " otherwise.";
    }

    private String howShort(Exploration.Violation found) {
        if (found.inEnding()) {
            return "It happened while the search continued without faults, so it may exceed the bounds, and a"
                    + " shorter path may exist.";
        }
        return result.isShortest(found)
                ? "No shorter schedule within these bounds breaks an invariant."
                : "The search was stopped before it found the shortest path.";
    }

    private Optional<Watch.Reason> reason() {
        return result.end() == Exploration.End.MEMORY
                ? Optional.of(Watch.Reason.MEMORY)
                : Optional.of(watch.reason().orElse(Watch.Reason.TIME))
                        .filter(any -> result.end() == Exploration.End.STOPPED);
    }

    private String whyStopped() {
        return reason().map(watch::words).orElse("that is the limit of --depth");
    }

    private List<Answer.Row> rows() {
        List<Answer.Row> rows = new ArrayList<>();
        rows.add(new Answer.Row("protocol", subject.words()));
        rows.add(new Answer.Row("bounds", bounds.within()));
        if (violation().isPresent()) {
            rows.addAll(text(violation().get()).rows());
            return rows;
        }
        rows.add(new Answer.Row("left out", String.join(", ", bounds.leftOut())));
        rows.addAll(laws().rows());
        result.goals().forEach(goal -> rows.add(LawsText.row(goal, result.end() == Exploration.End.COMPLETE)));
        rows.add(new Answer.Row(
                "search",
                String.format(
                        Locale.ROOT,
                        "%s, depth %d; %s; chance of a missed state below %s",
                        CountText.grouped(result.progress().steps(), "step"),
                        result.progress().depth(),
                        result.notFolded()
                                .map(why -> result.bounds().has(SearchBounds.Switch.FOLD)
                                        ? "not folded, since " + why
                                        : why)
                                .orElse(result.renamings() + " renamings of nodes folded into one"),
                        chance())));
        rows.add(new Answer.Row("reduced", reductions()));
        return rows;
    }

    /** Names the reductions by their options. Why folding was not possible is in another row. */
    private String reductions() {
        List<String> used = result.reductions().stream()
                .filter(Exploration.Reduction::used)
                .map(each -> each.which().word())
                .toList();
        List<String> parts = new ArrayList<>(List.of(
                used.isEmpty() ? "not at all" : "by " + String.join(", ", used) + " (--no-reductions turns all off)"));
        Map<String, List<String>> unused = new LinkedHashMap<>();
        for (Exploration.Reduction each : result.reductions()) {
            each.obstacle()
                    .filter(any -> each.which() != SearchBounds.Switch.FOLD)
                    .ifPresent(why -> unused.computeIfAbsent(why, any -> new ArrayList<>())
                            .add(each.which().word()));
        }
        unused.forEach((why, names) -> parts.add("not by " + String.join(", ", names) + ", since " + why));
        if (!result.bounds().has(SearchBounds.Switch.LAW_MEMORY)) {
            parts.add("what invariants remember is not part of a state");
        }
        return String.join("; ", parts);
    }

    private String chance() {
        String power = "1e-15";
        for (int exponent = 15; exponent > 0 && result.collisionChance() >= Double.parseDouble(power); exponent--) {
            power = "1e-" + (exponent - 1);
        }
        return power.equals("1e-0") ? "1" : power;
    }

    /** Returns the script of the way to a goal; empty if it was not reached. */
    private List<String> script(Exploration.Goal goal) {
        return goal.way()
                .map(way -> Failure.script(
                        "The shortest path to " + goal.name(),
                        subject.name(),
                        subject.options(),
                        result.bounds().get(Bound.MEMBERS),
                        result.bounds().get(Bound.SPARES),
                        way.events()))
                .orElse(List.of());
    }

    static Map<String, Integer> limits(SearchBounds world) {
        Map<String, Integer> limits = new LinkedHashMap<>();
        for (Bound bound : Bound.values()) {
            if (world.get(bound) != SearchBounds.ANY) {
                limits.put(bound.word(), world.get(bound));
            }
        }
        return limits;
    }

    ExploreJson.Exhaustive details(LawsText laws, List<Exploration.Goal> goals) {
        String end = reason().map(Enum::name).orElse(result.end().name());
        return new ExploreJson.Exhaustive(
                result.end() == Exploration.End.COMPLETE,
                end.toLowerCase(Locale.ROOT),
                limits(result.bounds()),
                result.bounds().has(SearchBounds.Switch.SLOW_DISKS),
                result.progress().states(),
                result.progress().steps(),
                result.progress().depth(),
                result.renamings(),
                result.collisionChance(),
                laws.json(),
                goals.stream()
                        .map(goal -> new ExploreJson.Goal(
                                goal.name(),
                                goal.way().isPresent(),
                                goal.way().map(Exploration.Way::steps),
                                script(goal)))
                        .toList(),
                result.bounds().has(SearchBounds.Switch.ORDERED),
                result.bounds().has(SearchBounds.Switch.LOSSLESS),
                result.bounds().has(SearchBounds.Switch.LAW_MEMORY),
                result.reductions().stream()
                        .map(each -> new ExploreJson.Reduction(each.which().word(), each.used(), each.obstacle()))
                        .toList(),
                new SearchCommands(subject).complete(result.bounds()));
    }

    private ExploreJson json() {
        return new ExploreJson(
                subject.name(),
                subject.options(),
                result.status(),
                headline(),
                Optional.of(details(laws(), result.goals())),
                Optional.empty(),
                Optional.empty(),
                bounds.leftOut(),
                violation().map(found -> text(found).json(Optional.empty())));
    }
}
