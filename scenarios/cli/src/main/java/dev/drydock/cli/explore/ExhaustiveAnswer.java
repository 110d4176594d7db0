package dev.drydock.cli.explore;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.explore.Explorer;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Group;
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

    private ExhaustiveAnswer(Subject<?, ?, ?> subject, Exploration result, Watch watch, int givenGoals) {
        this.subject = subject;
        this.result = result;
        this.watch = watch;
        this.givenGoals = givenGoals;
        bounds = new BoundsText(result.bounds(), subject.spec().provider().administrable(), result.hasTerms());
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

    private Answer answer() {
        List<String> script = violation()
                .map(found -> subject.script(found.failure()))
                .or(() -> result.goals().stream()
                        .skip(result.goals().size() - givenGoals)
                        .findFirst()
                        .map(this::script))
                .orElse(List.of());
        String effort = String.format(Locale.ROOT, "Searched %s in %.1f s.", states(), watch.seconds());
        return new Answer(
                result.status(), headline(), rows(), script, violation().isPresent(), effort, json());
    }

    private Optional<Exploration.Violation> violation() {
        return result.violations().stream().findFirst();
    }

    private String states() {
        return CountText.grouped(result.progress().states(), "state");
    }

    private static String steps(int count) {
        return CountText.grouped(count, "step");
    }

    private String headline() {
        if (violation().isPresent()) {
            Exploration.Violation found = violation().get();
            String deed = subject.deed(found.failure())
                    + (found.steps() == 0 ? " at the start" : " after " + steps(found.steps()));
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
        return result.status() == Verdict.Status.HELD
                ? "Passed: " + all + "." + idleLaws()
                : "Not checked: " + String.join("; ", result.gaps()) + ". There is " + all + " otherwise.";
    }

    private String howShort(Exploration.Violation found) {
        if (found.inEnding()) {
            return "The check of progress found this, so it may exceed the bounds, and need not be the shortest way.";
        }
        return result.isShortest(found)
                ? "No shorter schedule within these bounds breaks a law."
                : "The search was stopped before it knew the shortest way.";
    }

    /** Returns a sentence on the laws that had nothing to check. Those of clients count if the protocol has any. */
    private String idleLaws() {
        boolean servesClients = subject.spec().provider().searchBounds().get(Bound.WRITES) > 0;
        List<Verdict> laws = result.laws().stream()
                .filter(law -> !law.name().equals(Exploration.PROGRESS))
                .filter(law -> servesClients || !Group.CLIENT_LAWS.contains(law.name()))
                .toList();
        long idle =
                laws.stream().filter(law -> law.status() != Verdict.Status.HELD).count();
        String noWrites = servesClients && result.bounds().get(Bound.WRITES) == 0 ? " Nothing was written." : "";
        return noWrites + (idle == 0 ? "" : " " + idle + " of " + laws.size() + " laws had nothing to check.");
    }

    private Optional<Watch.Reason> reason() {
        return result.end() == Exploration.End.MEMORY
                ? Optional.of(Watch.Reason.MEMORY)
                : watch.reason().filter(any -> result.end() == Exploration.End.STOPPED);
    }

    private String whyStopped() {
        return reason().map(watch::words).orElse("that is the limit of --depth");
    }

    private List<Answer.Row> rows() {
        List<Answer.Row> rows = new ArrayList<>();
        rows.add(new Answer.Row("protocol", subject.words()));
        rows.add(new Answer.Row("bounds", bounds.within()));
        if (violation().isPresent()) {
            return rows;
        }
        rows.add(new Answer.Row("left out", String.join(", ", bounds.leftOut())));
        if (result.end() == Exploration.End.COMPLETE) {
            addLaws(rows);
        } else {
            result.laws().stream()
                    .filter(law -> law.detail().startsWith("it cannot be searched"))
                    .forEach(law -> rows.add(new Answer.Row("laws", law.status(), law.name() + ": " + law.detail())));
        }
        for (Exploration.Goal goal : result.goals()) {
            rows.add(goal.way()
                    .map(way ->
                            new Answer.Row("goals", Verdict.Status.HELD, goal.name() + ": in " + steps(way.steps())))
                    .orElseGet(() -> result.end() == Exploration.End.COMPLETE
                            ? new Answer.Row("goals", Verdict.Status.BROKEN, goal.name() + ": not reachable")
                            : new Answer.Row("goals", Verdict.Status.UNDECIDED, goal.name() + ": not reached so far")));
        }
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
        return rows;
    }

    private String chance() {
        String power = "1e-15";
        for (int exponent = 15; exponent > 0 && result.collisionChance() >= Double.parseDouble(power); exponent--) {
            power = "1e-" + (exponent - 1);
        }
        return power.equals("1e-0") ? "1" : power;
    }

    /** Names the laws that held together, and those that were not checked by their reason. */
    private void addLaws(List<Answer.Row> rows) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        byReason.put("", new ArrayList<>());
        for (Verdict law : result.laws()) {
            if (!law.name().equals(Exploration.PROGRESS)) {
                String reason = law.status() == Verdict.Status.HELD ? "" : ": " + law.detail();
                byReason.computeIfAbsent(reason, any -> new ArrayList<>()).add(law.name());
            }
        }
        byReason.values().removeIf(List::isEmpty);
        byReason.forEach((reason, names) -> rows.add(new Answer.Row(
                "laws",
                reason.isEmpty() ? Verdict.Status.HELD : Verdict.Status.UNDECIDED,
                String.join(", ", names) + reason)));
        Verdict progress = result.laws().getLast();
        rows.add(new Answer.Row(
                "progress",
                progress.status(),
                (progress.status() == Verdict.Status.HELD ? "" : "not checked: ") + progress.detail()));
    }

    /** Returns the script of the way to a goal; empty if it was not reached. */
    private List<String> script(Exploration.Goal goal) {
        return goal.way()
                .map(way -> Failure.script(
                        "The shortest way to " + goal.name(),
                        subject.name(),
                        subject.options(),
                        result.bounds().get(Bound.MEMBERS),
                        result.bounds().get(Bound.SPARES),
                        way.events()))
                .orElse(List.of());
    }

    private ExploreJson json() {
        Map<String, Integer> limits = new LinkedHashMap<>();
        for (Bound bound : Bound.values()) {
            if (result.bounds().get(bound) != SearchBounds.ANY) {
                limits.put(bound.word(), result.bounds().get(bound));
            }
        }
        ExploreJson.Exhaustive details = new ExploreJson.Exhaustive(
                result.end() == Exploration.End.COMPLETE,
                reason().map(Enum::name).orElse(result.end().name()).toLowerCase(Locale.ROOT),
                limits,
                result.bounds().has(SearchBounds.Switch.SLOW_DISKS),
                result.progress().states(),
                result.progress().steps(),
                result.progress().depth(),
                result.renamings(),
                result.collisionChance(),
                result.laws().stream()
                        .map(law -> new ExploreJson.Law(law.name(), law.status(), law.detail()))
                        .toList(),
                result.goals().stream()
                        .map(goal -> new ExploreJson.Goal(
                                goal.name(),
                                goal.way().isPresent(),
                                goal.way().map(Exploration.Way::steps),
                                script(goal)))
                        .toList());
        return new ExploreJson(
                subject.name(),
                subject.options(),
                result.status(),
                headline(),
                Optional.of(details),
                Optional.empty(),
                bounds.leftOut(),
                violation().map(found -> ExploreJson.violation(subject, found.failure(), found.steps())));
    }
}
