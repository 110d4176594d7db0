package dev.drydock.cli.explore;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.explore.Sampling;
import dev.drydock.check.explore.StoryBounds;
import dev.drydock.check.explore.Widened;
import dev.drydock.check.explore.Widening;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Widens the search until its time is up, and says how far it got.
 *
 * @param time that it was given
 */
record WidenedAnswer(Subject<?, ?, ?> subject, Widened result, Duration time, Watch watch) {

    /** Returns the default time. The bugs of larger groups take longer to find. */
    static Duration usualTime(SearchBounds bounds) {
        return Duration.ofSeconds(bounds.nodes() > 3 ? 60 : 28);
    }

    static Answer search(Subject<?, ?, ?> subject, Widening<?, ?, ?> widening, Duration time, Watch watch) {
        Widened result = watch.run(() -> widening.reducingUntil(watch::endsReduction)
                .run(
                        time,
                        extent -> watch.goesOn(() -> CountText.grouped(extent.states(), "state") + ", "
                                + CountText.grouped(extent.schedules(), "random schedule"))));
        return new WidenedAnswer(subject, result, time, watch).answer();
    }

    private Answer answer() {
        Optional<RandomAnswer> random = result.random().map(this::answerOf);
        Answer answer = result.failedWorld()
                .map(world -> new ExhaustiveAnswer(subject, world, watch, 0).answer())
                .or(() -> result.failedSchedules().map(each -> answerOf(each).answer()))
                .orElseGet(() -> withoutFailure(random));
        boolean hasFailed = result.status() == Verdict.Status.BROKEN;
        ExploreJson own = answer.json();
        ExploreJson json = new ExploreJson(
                own.protocol(),
                own.options(),
                own.verdict(),
                own.headline(),
                own.exhaustive().or(() -> Optional.of(details())),
                random.map(RandomAnswer::details),
                Optional.of(new ExploreJson.Widening(
                        hasFailed ? "violation" : reason().name().toLowerCase(Locale.ROOT),
                        result.worlds().stream().map(this::json).toList(),
                        hasFailed ? List.of() : notMixed(),
                        result.stress().stream()
                                .map(each -> answerOf(each).details())
                                .toList(),
                        result.status() == Verdict.Status.HELD && laws().isPartial(missingWorlds()))),
                own.leftOut(),
                own.violation());
        List<String> advice = new ArrayList<>();
        if (hasFailed) {
            advice.add("To repeat the search that found it:");
            advice.add("  "
                    + result.failedWorld()
                            .map(world -> commands().complete(world.bounds()))
                            .orElseGet(() ->
                                    commands().random(result.failedSchedules().orElseThrow())));
        }
        advice.addAll(result.failedWorld().isPresent() ? List.of() : answer.advice());
        result.failure()
                .flatMap(failure -> StoryBounds.of(failure, subject.bounds()))
                .filter(story -> story.get(Bound.RETRIES) > 0)
                .ifPresent(story -> advice.addAll(List.of(
                        "In this counterexample a client repeats a request. To search without retries:",
                        "  " + commands().group("--widen", "--retries", "0"))));
        int members = subject.bounds().get(Bound.MEMBERS);
        result.failure()
                .filter(story -> story.members() > members)
                .ifPresent(story -> advice.addAll(List.of(
                        "This counterexample has " + story.members() + " members. To search only groups of " + members
                                + ":",
                        "  " + commands().group("--members", "" + members))));
        return new Answer(
                answer.status(),
                answer.headline(),
                answer.rows(),
                answer.script(),
                answer.isViolation(),
                effort(),
                advice,
                json);
    }

    private RandomAnswer answerOf(Sampling.Result schedules) {
        return new RandomAnswer(subject, schedules, 0, watch);
    }

    /** Counts the stress schedules too. */
    private String schedules(Sampling.Result random) {
        return CountText.grouped(
                random.tried().schedules()
                        + result.stress().stream()
                                .mapToLong(each -> each.tried().schedules())
                                .sum(),
                "random schedule");
    }

    private SearchCommands commands() {
        return new SearchCommands(subject);
    }

    private Watch.Reason reason() {
        return result.worlds().stream().anyMatch(world -> world.end() == Exploration.End.MEMORY)
                ? Watch.Reason.MEMORY
                : watch.reason().orElse(Watch.Reason.TIME);
    }

    /** Returns the complete worlds that count. If a protocol has clients, one without requests says little about it. */
    private List<Exploration> complete() {
        return result.complete().stream()
                .filter(world -> !subject.hasClients()
                        || world.bounds().get(Bound.WRITES) > 0
                        || world.bounds().get(Bound.READS) > 0)
                .toList();
    }

    /**
     * Says that no complete world has two clients that write, or two that read; empty if some have.
     *
     * @param smallest has each kind of request that is searched at all
     */
    static Optional<String> missingRequests(List<SearchBounds> complete, SearchBounds smallest) {
        List<String> missing = Stream.of(Bound.WRITES, Bound.READS)
                .filter(kind -> smallest.get(kind) > 0)
                .filter(kind -> complete.stream()
                        .noneMatch(world ->
                                world.get(kind) > 1 && world.has(Switch.ONE_CLIENT) == smallest.has(Switch.ONE_CLIENT)))
                .map(kind -> "two " + (smallest.has(Switch.ONE_CLIENT) ? "" : "concurrent ") + kind.word())
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("no world with " + String.join(" or ", missing) + " was completed");
    }

    /** Counts worlds as the rows list them, so without those that follow from others. A failure lists none. */
    private String effort() {
        int inPart = result.cutOff().size() + result.undecided().size();
        String worlds = result.status() == Verdict.Status.BROKEN
                ? CountText.grouped(result.worlds().size(), "world")
                : CountText.grouped(complete().size(), "world") + " completely"
                        + (inPart == 0 ? "" : " (" + inPart + " more in part)");
        return String.format(
                Locale.ROOT,
                "Searched %s%s in %.1f s.",
                worlds,
                result.random().map(each -> " and " + schedules(each)).orElse(""),
                watch.seconds());
    }

    private Answer withoutFailure(Optional<RandomAnswer> random) {
        List<Answer.Row> rows = new ArrayList<>();
        rows.add(new Answer.Row("protocol", subject.words()));
        rows.add(new Answer.Row("group", text(result.smallest()).group()));
        complete().forEach(world -> rows.add(row("complete", world, states(world))));
        result.cutOff()
                .forEach(world -> rows.add(
                        row("cut off", world, "at depth " + world.progress().depth())));
        result.undecided()
                .forEach(world -> rows.add(row(
                        "undecided",
                        world,
                        "breaks " + world.violations().getFirst().failure().law() + " while clocks stand still")));
        List<String> missing = notMixed();
        if (!missing.isEmpty()) {
            rows.add(new Answer.Row("not mixed", "no finished search combined these:"));
            missing.forEach(mixture -> rows.add(new Answer.Row("not mixed", "- " + mixture)));
            rows.add(new Answer.Row(
                    "not mixed",
                    "larger mixtures are not listed"
                            + (result.random().isPresent() ? "; random schedules only sample them" : "")));
        }
        random.ifPresent(each -> rows.add(new Answer.Row("random", each.counts() + "; " + each.novelty())));
        result.stress()
                .forEach(each -> rows.add(new Answer.Row(
                        "stress",
                        CountText.grouped(each.limits().members(), "member") + ", "
                                + answerOf(each).counts())));
        rows.add(new Answer.Row("left out", String.join(", ", leftOut())));
        if (subject.hasClients()) {
            rows.add(
                    new Answer.Row(
                            "limits",
                            "only " + (result.stress().isEmpty() ? "" : "stress schedules and ")
                                    + "worlds with --one-client have " + BoundsText.NEXT_REQUEST
                                    + " during faults, and only worlds with --retries check that waiting clients are answered"));
        }
        if (!result.complete().isEmpty()) {
            rows.addAll(laws().rows());
        }
        result.goals().forEach(goal -> rows.add(LawsText.row(goal, false)));

        List<String> advice = new ArrayList<>();
        advice.add("To repeat a world, add its options to:");
        advice.add("  " + commands().group());
        result.random().ifPresent(each -> {
            advice.add("To repeat the random schedules:");
            advice.add("  " + commands().random(each));
        });
        result.stress().stream().limit(1).forEach(each -> {
            advice.add("To repeat the stress schedules"
                    + (result.stress().size() > 1 ? " (for the others, add --members):" : ":"));
            advice.add("  " + commands().random(each));
        });
        if (result.missesOwnBounds()) {
            advice.add("To search the default bounds to the end:");
            advice.add("  " + commands().complete(subject.bounds()));
        }
        if (reason() == Watch.Reason.TIME) {
            advice.add("To go further, give it more time, such as --time " + Math.max(2, 4 * time.toMinutes()) + "m.");
            if (!result.stress().isEmpty()) {
                advice.add("More stress schedules are the fastest way to find bugs that need more faults:");
                advice.add("  "
                        + commands()
                                .group(
                                        "--stress",
                                        "--seed",
                                        "" + (result.stress().getFirst().seed() + 1),
                                        "--time",
                                        "2m"));
            }
        }
        ExploreJson json = new ExploreJson(
                subject.name(),
                subject.options(),
                result.status(),
                headline(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                leftOut(),
                Optional.empty());
        return new Answer(result.status(), headline(), rows, List.of(), false, "", advice, json);
    }

    private List<String> notMixed() {
        return mixtures().missing();
    }

    private Mixtures mixtures() {
        return Mixtures.of(result, subject.spec().provider().administrable());
    }

    /** Says which of the worlds that a whole pass needs were not completed; empty if all were. */
    private Optional<String> missingWorlds() {
        List<SearchBounds> complete =
                result.complete().stream().map(Exploration::bounds).toList();
        return Stream.concat(
                        missingRequests(complete, result.smallest().bounds()).stream(),
                        mixtures().missingStaleReads().stream())
                .reduce((one, other) -> one + "; " + other);
    }

    private LawsText laws() {
        return new LawsText(subject, result.laws());
    }

    private BoundsText text(Exploration world) {
        return new BoundsText(subject, world.bounds(), world.hasTerms());
    }

    private static String states(Exploration world) {
        return CountText.grouped(world.progress().states(), "state");
    }

    private Answer.Row row(String label, Exploration world, String outcome) {
        return new Answer.Row(label, commands().options(world.bounds()) + ": " + outcome);
    }

    private String headline() {
        if (result.status() != Verdict.Status.HELD
                && result.smallest().end() != Exploration.End.COMPLETE
                && result.undecided().isEmpty()) {
            return "Stopped at depth " + result.smallest().progress().depth() + ", not complete: "
                    + (result.smallest().end() == Exploration.End.DEPTH
                            ? "that is the limit of --depth"
                            : watch.words(reason()))
                    + ". No violation so far.";
        }
        String extent = "no violation in " + CountText.grouped(complete().size(), "small world")
                + ", searched completely"
                + result.random().map(each -> ", or in " + schedules(each)).orElse("")
                + ".";
        String end = " Larger worlds may have one; the search ended because " + watch.words(reason()) + "."
                + (result.missesOwnBounds() ? " The default bounds were not searched completely." : "");
        if (result.status() != Verdict.Status.HELD) {
            return "Not checked: " + String.join("; ", result.gaps()) + ". Otherwise there is " + extent + end;
        }
        boolean crashes =
                result.complete().stream().anyMatch(world -> world.bounds().get(Bound.CRASHES) > 0);
        return laws().passed(
                                result.smallest().end() == Exploration.End.COMPLETE
                                        ? "not checked"
                                        : "not checked completely",
                                missingWorlds())
                + extent
                + end
                + (crashes ? "" : " No complete world has a crash.")
                + (result.undecided().isEmpty()
                        ? ""
                        : " The protocol relies on clocks, which only random schedules move.");
    }

    /** Returns what neither a complete world nor a random schedule had. */
    private List<String> leftOut() {
        List<String> all = new ArrayList<>(text(result.smallest()).leftOut());
        result.complete().forEach(world -> all.retainAll(text(world).leftOut()));
        result.random()
                .ifPresent(random -> random.tried().faults().forEach((fault, count) -> {
                    if (count > 0) {
                        BoundsText.leftOut(fault).ifPresent(all::remove);
                    }
                }));
        result.random().ifPresent(random -> {
            all.removeAll(random.tried().fairEndings() > 0 ? List.of(BoundsText.NEXT_REQUEST) : List.of());
            all.removeAll(random.limits().swaps() ? List.of(BoundsText.SWAPS) : List.of());
            all.removeAll(random.limits().keys() > 1 ? List.of(BoundsText.SECOND_KEY) : List.of());
        });
        if (result.random().isEmpty()) {
            all.add("random schedules");
        }
        return all;
    }

    /** Returns the keys of a single search: of the protocol's own world if that is complete, or else of the largest. */
    private ExploreJson.Exhaustive details() {
        Exploration world = Stream.concat(
                        result.own().filter(own -> own.end() == Exploration.End.COMPLETE).stream(),
                        result.complete().stream()
                                .sorted(Comparator.comparingLong(
                                        each -> -each.progress().states())))
                .findFirst()
                .orElse(result.smallest());
        return new ExhaustiveAnswer(subject, world, watch, 0).details(laws(), result.goals());
    }

    private ExploreJson.World json(Exploration world) {
        return new ExploreJson.World(
                commands().complete(world.bounds()),
                ExhaustiveAnswer.limits(world.bounds()),
                world.bounds().has(Switch.SLOW_DISKS),
                switch (world.end()) {
                    case COMPLETE -> "complete";
                    case VIOLATION -> world.status() == Verdict.Status.BROKEN ? "violation" : "undecided";
                    case DEPTH, STOPPED, MEMORY -> "cut-off";
                },
                world.progress().states(),
                world.progress().depth());
    }
}
