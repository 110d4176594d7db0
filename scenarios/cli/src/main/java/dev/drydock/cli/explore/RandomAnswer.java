package dev.drydock.cli.explore;

import dev.drydock.check.explore.Sampling;
import dev.drydock.check.explore.StoryBounds;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.Reduction;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.check.schedule.guided.Coverage;
import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tries random schedules, and words the result.
 *
 * @param wanted the number of schedules that were asked for
 */
record RandomAnswer(Subject<?, ?, ?> subject, Sampling.Result result, long wanted, Watch watch) {
    /** The default number of schedules, which takes some seconds. */
    static final long SCHEDULES = 20_000;

    static <S, M extends Message, O extends Record> Answer search(
            Subject<S, M, O> subject, Limits limits, long seed, long count, boolean isStress, int jobs, Watch watch) {
        return watch.run(() -> {
            Sampling.Result result = subject.sampling(limits, seed, isStress, jobs)
                    .reducingUntil(watch::endsReduction)
                    .run(count, tried -> watch.goesOn(() -> schedules(tried) + ", " + events(tried)));
            return new RandomAnswer(subject, result, count, watch).answer();
        });
    }

    static String schedules(Coverage tried) {
        return CountText.grouped(tried.schedules(), "random schedule");
    }

    private String schedules() {
        return result.isStress() ? CountText.grouped(tried().schedules(), "stress schedule") : schedules(tried());
    }

    private static String events(Coverage tried) {
        return CountText.grouped(tried.events(), "event");
    }

    private Coverage tried() {
        return result.tried();
    }

    private Optional<FailureText> failure() {
        return result.found().map(Reduction::failure).map(each -> new FailureText(subject, each, each.steps()));
    }

    Answer answer() {
        List<Answer.Row> rows = new ArrayList<>();
        rows.add(new Answer.Row("protocol", subject.words()));
        rows.add(new Answer.Row("tried", CountText.grouped(result.limits().members(), "member") + ", " + counts()));
        if (failure().isPresent()) {
            rows.addAll(failure().get().rows());
        } else {
            rows.add(new Answer.Row(
                    "faults",
                    faults().entrySet().stream()
                            .map(fault -> String.format(Locale.ROOT, "%s %,d", fault.getKey(), fault.getValue()))
                            .collect(Collectors.joining(", "))));
            if (!result.isStress()) {
                rows.add(new Answer.Row("states", novelty()));
            }
            rows.add(new Answer.Row("left out", String.join(", ", leftOut())));
        }
        Verdict.Status status = result.status(hasClients(), earlyStop().isPresent());
        ExploreJson json = new ExploreJson(
                subject.name(),
                subject.options(),
                status,
                headline(),
                Optional.empty(),
                Optional.of(details()),
                Optional.empty(),
                leftOut(),
                failure().map(each -> each.json(completeSearch())));
        return new Answer(
                status,
                headline(),
                rows,
                failure().map(each -> subject.script(each.failure())).orElse(List.of()),
                failure().isPresent(),
                String.format(Locale.ROOT, "Tried %s in %.1f s.", schedules(), watch.seconds()),
                completeSearch()
                        .map(command -> List.of(
                                "For the shortest counterexample, search all schedules with this many events:",
                                "  " + command))
                        .orElse(List.of()),
                json);
    }

    /** Returns the command of the complete search that fits the story. None does if the story needs clocks that move. */
    private Optional<String> completeSearch() {
        return result.found()
                .filter(any -> !result.limits().faults().contains(Fault.CLOCK_JUMP))
                // A complete search has no quiet ending.
                .filter(found -> !found.failure().law().equals(FairEnding.LAW)
                        || found.failure().stuck() != Failure.Stuck.NONE)
                .flatMap(found -> StoryBounds.of(
                        found.failure(), subject.spec().provider().searchBounds()))
                .map(new SearchCommands(subject)::complete);
    }

    String counts() {
        return "seed " + result.seed() + ": " + schedules() + ", " + events(tried()) + ", "
                + CountText.grouped(tried().acknowledgedWrites(), "acknowledged write") + ", "
                + CountText.grouped(tried().answeredReads(), "answered read")
                + (tried().fairEndings() == 0
                        ? ""
                        : ", " + CountText.grouped(tried().fairEndings(), "check of progress", "checks of progress"));
    }

    /** Says whether more schedules are likely to reach anything new. */
    String novelty() {
        return String.format(
                Locale.ROOT,
                "%s: %,d of %s came in the last tenth of the schedules",
                tried().stillFindsStates() ? "new states were still turning up" : "hardly any new states turned up",
                tried().recentSignatures(),
                CountText.grouped(tried().signatures(), "kind of state", "kinds of state"));
    }

    ExploreJson.Random details() {
        return new ExploreJson.Random(
                result.seed(),
                result.limits().members(),
                tried().schedules(),
                tried().events(),
                tried().acknowledgedWrites(),
                tried().answeredReads(),
                faults(),
                tried().fairEndings(),
                tried().signatures(),
                tried().recentSignatures(),
                tried().stillFindsStates(),
                new SearchCommands(subject).random(result));
    }

    private Map<String, Long> faults() {
        Map<String, Long> all = new LinkedHashMap<>();
        tried().faults().forEach((fault, count) -> all.put(Transcript.word(fault.name()), count));
        return all;
    }

    private List<String> leftOut() {
        List<String> all =
                new ArrayList<>(tried().fairEndings() == 0 ? List.of("progress", "goals") : List.of("goals"));
        if (subject.hasClients()) {
            all.addAll(result.limits().swaps() ? List.of() : List.of(BoundsText.SWAPS));
            all.addAll(result.limits().keys() > 1 ? List.of() : List.of(BoundsText.SECOND_KEY));
        }
        EnumSet.allOf(Fault.class).stream()
                .filter(fault -> tried().faults().getOrDefault(fault, 0L) == 0)
                .forEach(fault -> all.add(Transcript.word(fault.name())));
        if (subject.hasClients()) {
            all.addAll(result.isStress() ? List.of() : List.of(BoundsText.NEXT_REQUEST + " during faults"));
            all.add("whether waiting clients are answered");
        }
        all.addAll(subject.lawsLeftOut());
        return all;
    }

    private boolean hasClients() {
        return subject.bounds().get(Bound.WRITES) > 0;
    }

    private Optional<Watch.Reason> earlyStop() {
        return watch.earlyStop(tried().schedules(), wanted);
    }

    static String words(Coverage.Gap gap, Coverage tried) {
        return switch (gap) {
            case NO_SCHEDULE -> "Not checked: no schedule has run";
            case HALTS ->
                "Undecided: nodes halted " + CountText.grouped(tried.halts(), "time")
                        + " although their journals were intact";
            case NO_WRITE -> "Not checked: no write was acknowledged";
            case NO_READ -> "Not checked: no read was answered";
        };
    }

    private String headline() {
        if (result.found().isPresent()) {
            return "Failed: " + failure().orElseThrow().deed() + ". "
                    + result.found().get().claim();
        }
        Optional<String> gap = earlyStop()
                .map(reason -> "Stopped early: " + watch.words(reason))
                .or(() -> tried().gap(hasClients()).map(found -> words(found, tried())));
        String more = tried().stillFindsStates() ? ", and new states were still turning up." : ".";
        return gap.map(why -> why + ". ").orElse("") + "No violation in " + schedules()
                + (gap.isEmpty() ? ". This is not a proof: other schedules may fail" + more : ".");
    }
}
