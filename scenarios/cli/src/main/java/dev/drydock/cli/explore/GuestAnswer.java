package dev.drydock.cli.explore;

import dev.drydock.check.schedule.guided.Coverage;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Action;
import dev.drydock.record.Checks;
import dev.drydock.record.History;
import dev.drydock.record.Outcome;
import dev.drydock.record.ShortStory;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.failure.GuestStory;
import dev.drydock.scenario.failure.WatchedTrial;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Runs small trials of guests with random faults until one fails a check, and words the result. */
final class GuestAnswer {
    private final GuestWorld world;
    private final long seed;
    private final long wanted;
    private final Watch watch;

    /** For each check, the number of schedules in which it held. */
    private final Map<String, Long> held = new TreeMap<>();

    private final Map<String, Long> faults = new TreeMap<>();
    private long schedules;
    private long events;
    private long writes;
    private long reads;
    private Optional<Verdict> broken = Optional.empty();
    private Optional<ShortStory> story = Optional.empty();

    private GuestAnswer(GuestWorld world, long seed, long wanted, Watch watch) {
        this.world = world;
        this.seed = seed;
        this.wanted = wanted;
        this.watch = watch;
    }

    /** Tries at most this number of schedules, several at a time. They count in their order, whichever ends first. */
    static GuestAnswer search(GuestWorld world, long seed, long wanted, int jobs, Watch watch) {
        GuestAnswer answer = new GuestAnswer(world, seed, wanted, watch);
        return watch.run(() -> {
            TrialSpec spec = world.scenario().trial(world.protocols());
            while (answer.schedules < wanted && answer.broken.isEmpty() && answer.goesOn()) {
                answer.trySome(spec, (int) Math.min(jobs, wanted - answer.schedules));
            }
            return answer;
        });
    }

    private boolean goesOn() {
        return watch.goesOn(this::tried);
    }

    /** Runs the next schedule in this thread, and the others in threads of their own. */
    private void trySome(TrialSpec spec, int count) {
        long first = schedules + 1;
        List<CompletableFuture<WatchedTrial>> others = new ArrayList<>();
        for (int other = 1; other < count; other++) {
            long number = first + other;
            others.add(CompletableFuture.supplyAsync(
                    () -> trial(world.scenario().trial(world.protocols()), number),
                    task -> Thread.ofPlatform()
                            .daemon()
                            .name("explore-" + number)
                            .start(task)));
        }
        WatchedTrial own = trial(spec, first);
        // A reduction must not begin while other trials run.
        others.forEach(other -> other.exceptionally(thrown -> null).join());
        judge(own);
        for (int other = 1; other < count && broken.isEmpty() && schedules == first + other - 1; other++) {
            CompletableFuture<WatchedTrial> trial = others.get(other - 1);
            // One that has thrown is repeated here, so that the exception is reported as usual.
            judge(trial.isCompletedExceptionally() ? trial(spec, first + other) : trial.join());
        }
    }

    /** Each schedule is the first trial of a seed of its own, so that the file of its story needs no other trials. */
    private Scenario scenario(long number) {
        return world.scenario().seeded(TrialSeeds.of(seed, (int) number) >>> 33);
    }

    private WatchedTrial trial(TrialSpec spec, long number) {
        return new WatchedTrial(spec, TrialSeeds.of(scenario(number).seed(), 1), () -> !goesOn());
    }

    private void judge(WatchedTrial trial) {
        Scenario scenario = scenario(schedules + 1);
        trial.record().ifPresent(record -> {
            count(record, trial.history());
            broken = record.verdicts().stream()
                    .filter(verdict -> GuestStory.tells(verdict.name()) && verdict.status() == Verdict.Status.BROKEN)
                    .min((one, other) -> Boolean.compare(!isOfAnswers(one), !isOfAnswers(other)));
            story = broken.flatMap(verdict -> new GuestStory(
                                    scenario, world.protocols(), record, verdict.name(), "schedule " + schedules)
                            .until(watch::endsReduction))
                    .map(found -> found.isTold() || !watch.endsReduction()
                            ? found
                            : ShortStory.none("the search was interrupted"));
        });
    }

    private static boolean isOfAnswers(Verdict verdict) {
        return Checks.OF_ANSWERS.contains(verdict.name());
    }

    private void count(TrialRecord record, History history) {
        schedules++;
        events += record.events();
        record.faults().forEach(band -> faults.merge(band.kind().replace(":", ""), 1L, Long::sum));
        record.verdicts().stream()
                .filter(verdict -> GuestStory.tells(verdict.name()) && verdict.status() == Verdict.Status.HELD)
                .forEach(verdict -> held.merge(verdict.name(), 1L, Long::sum));
        history.operations().stream()
                .filter(operation -> operation.outcome() == Outcome.OK)
                .forEach(operation -> countAnswer(operation.action() instanceof Action.Read));
        history.exchanges().stream()
                .filter(exchange -> exchange.outcome() == Outcome.OK)
                .forEach(exchange ->
                        countAnswer(exchange.request().matches("(final )?(read|poll)|list_committed_offsets")));
    }

    private void countAnswer(boolean read) {
        reads += read ? 1 : 0;
        writes += read ? 0 : 1;
    }

    /** Returns the story of the failure, if there is one. */
    Optional<ShortStory> story() {
        return story.filter(ShortStory::isTold);
    }

    /** @param command the one that was typed */
    Answer answer(String command) {
        List<Answer.Row> rows = new ArrayList<>();
        rows.add(new Answer.Row("protocol", (world.protocol() + " " + String.join(" ", world.options())).strip()));
        rows.add(new Answer.Row(
                "tried",
                CountText.grouped(world.members(), "member") + ", workload "
                        + world.kind().word() + ", seed " + seed + ": " + tried() + ", "
                        + CountText.grouped(writes + reads, "answered request")));
        story.ifPresent(found -> {
            rows.add(new Answer.Row("steps", found.summary()));
            found.steps().forEach(step -> rows.add(new Answer.Row("steps", step.text())));
        });
        if (broken.isPresent()) {
            rows.add(new Answer.Row("check", Verdict.Status.BROKEN, violation()));
        } else {
            held.forEach((check, count) ->
                    rows.add(new Answer.Row("check", Verdict.Status.HELD, check + " held in " + count + " of them")));
            rows.add(new Answer.Row(
                    "faults",
                    faults.entrySet().stream()
                            .map(fault -> fault.getKey() + " " + CountText.grouped(fault.getValue()))
                            .collect(Collectors.joining(", "))));
            rows.add(new Answer.Row("left out", String.join(", ", leftOut())));
        }
        List<String> script =
                story().map(found -> found.script().lines().toList()).orElse(List.of());
        ExploreJson json = new ExploreJson(
                world.protocol(),
                world.options(),
                status(),
                headline(),
                Optional.empty(),
                Optional.of(new ExploreJson.Random(
                        seed, world.members(), schedules, events, writes, reads, faults, 0, 0, 0, false, command)),
                Optional.empty(),
                leftOut(),
                broken.map(verdict -> new ExploreJson.Violation(
                        verdict.name(),
                        violation(),
                        story().map(found -> found.steps().size()).orElse(0),
                        script,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty())));
        return new Answer(
                status(),
                headline(),
                rows,
                script,
                broken.isPresent(),
                String.format(Locale.ROOT, "Tried %s in %.1f s.", tried(), watch.seconds()),
                List.of(),
                json);
    }

    private String violation() {
        return story().map(ShortStory::violation)
                .orElseGet(() -> broken.orElseThrow().detail());
    }

    private String tried() {
        return CountText.grouped(schedules, "random schedule");
    }

    private List<String> leftOut() {
        List<String> all = new ArrayList<>(List.of("progress", "duplicates", "faults of clocks and disks"));
        if (!world.faults().contains("crash")) {
            all.add("crashes (--crashes any)");
        }
        return all;
    }

    /** Returns why finding nothing says too little; empty if it is what was asked for. */
    private Optional<String> gap() {
        Coverage tried = Coverage.of(schedules, writes, reads);
        return watch.earlyStop(schedules, wanted)
                .map(reason -> "Stopped early: " + watch.words(reason))
                .or(() -> tried.gap(check().equals(Checks.LINEARIZABLE)).map(gap -> RandomAnswer.words(gap, tried)))
                .or(() -> Optional.of("Not checked: no schedule decided the check " + check()))
                .filter(any -> status() == Verdict.Status.UNDECIDED);
    }

    private String check() {
        return WorkloadCheck.nameFor(world.kind());
    }

    private Verdict.Status status() {
        boolean isComplete = watch.earlyStop(schedules, wanted).isEmpty() && held.containsKey(check());
        return Coverage.of(schedules, writes, reads)
                .status(broken.isPresent(), check().equals(Checks.LINEARIZABLE), isComplete);
    }

    private String headline() {
        return broken.map(verdict -> "Failed: schedule " + schedules
                        + (verdict.name().equals(Checks.NO_EXCEPTION)
                                ? " ends with an exception."
                                : " breaks the check " + verdict.name() + ".")
                        + story().map(found -> " " + found.claim()).orElse(""))
                .orElseGet(() -> gap().map(why -> why + ". ").orElse("") + "No violation in " + tried()
                        + (gap().isEmpty() ? ". This is not a proof: other schedules may fail." : "."));
    }
}
