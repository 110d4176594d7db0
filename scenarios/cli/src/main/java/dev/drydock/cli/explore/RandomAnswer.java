package dev.drydock.cli.explore;

import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.check.schedule.Reduction;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.check.schedule.guided.Coverage;
import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.GuidedSearch;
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
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Collectors;

/**
 * Tries random schedules, and words the result.
 *
 * @param limits those that had an effect
 * @param wanted the number of schedules that were asked for
 */
record RandomAnswer(
        Subject<?, ?, ?> subject,
        Limits limits,
        long seed,
        long wanted,
        Coverage tried,
        Optional<Reduction> found,
        Watch watch) {
    /** The default number of schedules, which takes some seconds. */
    static final long SCHEDULES = 20_000;

    static <S, M extends Message, O extends Record> Answer search(
            Subject<S, M, O> subject, Limits limits, long seed, long count, int jobs, Watch watch) {
        return watch.run(() -> {
            GuidedSearch<S, M, O> search =
                    new GuidedSearch<>(subject.spec().provider(), subject.spec().options(), limits, seed);
            Optional<Failure> failure;
            try (ForkJoinPool threads = new ForkJoinPool(jobs)) {
                failure = search.run(
                        count,
                        tried -> !watch.goesOn(() -> schedules(tried) + ", " + events(tried)),
                        tasks -> threads.submit(() -> tasks.parallelStream().forEach(Runnable::run))
                                .join());
            }
            Optional<Reduction> found = failure.map(each ->
                    new Reducer(search::group, each.law()).reduce(each.members(), each.spares(), each.events()));
            return new RandomAnswer(subject, search.limits(), seed, count, search.coverage(), found, watch).answer();
        });
    }

    private static String schedules(Coverage tried) {
        return CountText.grouped(tried.schedules(), "random schedule");
    }

    private static String events(Coverage tried) {
        return CountText.grouped(tried.events(), "event");
    }

    private Answer answer() {
        List<Answer.Row> rows = new ArrayList<>();
        rows.add(new Answer.Row("protocol", subject.words()));
        rows.add(new Answer.Row(
                "tried",
                CountText.grouped(limits.members(), "member") + ", seed " + seed + ": " + schedules(tried)
                        + ", "
                        + events(tried) + ", "
                        + CountText.grouped(tried.acknowledgedWrites(), "acknowledged write") + ", "
                        + CountText.grouped(tried.answeredReads(), "answered read")));
        if (found.isEmpty()) {
            rows.add(new Answer.Row(
                    "faults",
                    faults().entrySet().stream()
                            .map(fault -> String.format(Locale.ROOT, "%s %,d", fault.getKey(), fault.getValue()))
                            .collect(Collectors.joining(", "))));
            rows.add(new Answer.Row("left out", String.join(", ", leftOut())));
        }
        ExploreJson json = new ExploreJson(
                subject.name(),
                subject.options(),
                status(),
                headline(),
                Optional.empty(),
                Optional.of(new ExploreJson.Random(
                        seed,
                        limits.members(),
                        tried.schedules(),
                        tried.events(),
                        tried.acknowledgedWrites(),
                        tried.answeredReads(),
                        faults())),
                leftOut(),
                found.map(each -> ExploreJson.violation(
                        subject, each.failure(), each.failure().steps())));
        return new Answer(
                status(),
                headline(),
                rows,
                found.map(each -> subject.script(each.failure())).orElse(List.of()),
                found.isPresent(),
                String.format(Locale.ROOT, "Tried %s in %.1f s.", schedules(tried), watch.seconds()),
                json);
    }

    private Map<String, Long> faults() {
        Map<String, Long> all = new LinkedHashMap<>();
        tried.faults().forEach((fault, count) -> all.put(Transcript.word(fault.name()), count));
        return all;
    }

    private List<String> leftOut() {
        List<String> all = new ArrayList<>(List.of("progress", "goals"));
        EnumSet.allOf(Fault.class).stream()
                .filter(fault -> tried.faults().getOrDefault(fault, 0L) == 0)
                .forEach(fault -> all.add(Transcript.word(fault.name())));
        return all;
    }

    /** Returns why finding nothing says too little; empty if it is what was asked for. */
    private Optional<String> gap() {
        boolean servesClients = subject.bounds().get(Bound.WRITES) > 0;
        Optional<Watch.Reason> early = watch.reason()
                .filter(reason ->
                        tried.schedules() < wanted && (reason != Watch.Reason.TIME || wanted < Long.MAX_VALUE));
        if (early.isPresent()) {
            return Optional.of("Stopped early: " + watch.words(early.get()));
        } else if (tried.schedules() == 0) {
            return Optional.of("Not checked: no schedule has run");
        } else if (tried.halts() > 0) {
            return Optional.of("Undecided: nodes halted " + CountText.grouped(tried.halts(), "time")
                    + " although their journals were intact");
        } else if (servesClients && tried.acknowledgedWrites() == 0) {
            return Optional.of("Not checked: no write was acknowledged");
        }
        return servesClients && tried.answeredReads() == 0
                ? Optional.of("Not checked: no read was answered")
                : Optional.empty();
    }

    private Verdict.Status status() {
        return found.isPresent()
                ? Verdict.Status.BROKEN
                : gap().isPresent() ? Verdict.Status.UNDECIDED : Verdict.Status.HELD;
    }

    private String headline() {
        return found.map(each -> "Failed: " + subject.deed(each.failure()) + " after "
                        + CountText.grouped(each.failure().steps(), "step") + ". " + each.claim())
                .orElseGet(() -> gap().map(why -> why + ". ").orElse("") + "No violation in " + schedules(tried)
                        + (gap().isEmpty() ? ". That is no proof: others may have one." : "."));
    }
}
