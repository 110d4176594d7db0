package dev.drydock.record.course;

import dev.drydock.protocol.text.ListText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Checks;
import dev.drydock.record.Ending;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Checks that everything planned in a scenario happened in a trial: workloads started, requests arrived, faults hit
 * something, changes took effect and were completed before the end of the load. Also checks that the system
 * is then left whole, apart from what the scenario itself keeps away.
 */
public final class Completeness {
    /** The error for a trial in which nothing could happen. */
    public static final String NO_DURATION = "the duration must be above 0";

    /** The name of the verdict. */
    public static final String NAME = Checks.COMPLETE;

    /** A change without any progress for this long, apart from its planned pauses, is stuck: Kubernetes' usual deadline. */
    public static final long PATIENCE_NANOS = 600_000_000_000L;

    /** After this long without any event, an orchestrator has tried again whatever it would try again. */
    public static final long SETTLED_NANOS = 15_000_000_000L;

    /** What a service that is down has. */
    public static final String NO_SERVER = "no server that answers";

    /** Maximum number of items listed in the verdict; others are only counted. */
    private static final int MOST_LISTED = 3;

    private Completeness() {}

    /** Returns the verdict of a trial with these misses. */
    public static Verdict verdict(List<Miss> misses) {
        if (misses.isEmpty()) {
            return Verdict.held(NAME, new Evidence(1, "trial"), "everything that was planned happened");
        }
        List<String> texts = misses.stream().map(Miss::text).toList();
        return Verdict.broken(
                NAME,
                ListText.first(texts, MOST_LISTED, Ending.SEPARATOR),
                Violation.ofMissing(texts.getFirst())
                        .withMisses(misses.stream().map(Miss::key).distinct().toList()));
    }

    /**
     * Returns the verdict of a trial that may not leave the system whole. It is not decided while a planned change is
     * still making progress.
     */
    public static Verdict verdict(List<Miss> misses, List<Ending> endings) {
        List<Miss> wrong = new ArrayList<>(misses);
        endings.stream()
                .filter(ending ->
                        ending.fails() && !ending.state().isFailedUpdate() && ending.state() != Ending.State.UNFINISHED)
                .forEach(ending -> wrong.add(new Miss(Miss.Kind.NOT_WHOLE, ending.subject(), ending.explained())));
        return endings.stream()
                .filter(ending -> wrong.isEmpty() && ending.state() == Ending.State.UNFINISHED)
                .findFirst()
                .map(ending -> Verdict.notChecked(NAME, ending.reason() + "; a longer duration would decide it"))
                .orElseGet(() -> verdict(wrong))
                .withEndings(endings);
    }

    /**
     * Describes traffic of a service that never came or stopped. A client of a closed loop that is never answered sends nothing
     * more. Shares of requests hide that, because it loses only one. Clients that get stuck in the last tenth of the load are ignored.
     *
     * @param clients of its closed loop; 0 in an open loop
     * @param requests number of those that arrived
     * @param unanswered when those arrived that never ended
     */
    public static Optional<Miss> ofTraffic(
            String service, int clients, long requests, LongStream unanswered, long endNanos) {
        if (requests == 0) {
            return Optional.of(new Miss(Miss.Kind.NO_LOAD, service, "no request ever came to " + service));
        }
        LongSummaryStatistics stuck =
                unanswered.filter(arrived -> arrived < endNanos - endNanos / 10).summaryStatistics();
        return clients == 0 || stuck.getCount() == 0
                ? Optional.empty()
                : Optional.of(new Miss(
                        Miss.Kind.STUCK_CLIENTS,
                        service,
                        Math.min(stuck.getCount(), clients) + " of " + clients + " clients of " + service
                                + " got no answer and sent nothing more, the first from "
                                + TimeText.seconds(stuck.getMin() / 1_000_000 * 1_000_000)
                                + " on; a caller.timeout would free them"));
    }

    /**
     * Returns the ending of a service or queue that is down.
     *
     * @param what it has, such as {@link #NO_SERVER}
     * @param passing true if a fault or a restart is under way that would have ended later
     */
    public static Ending lacking(String name, String what, boolean passing) {
        return passing
                ? Ending.noted(
                        name, Ending.State.RECOVERING, "the trial ends during a fault, while " + name + " has " + what)
                : Ending.noted(name, Ending.State.DOWN, name + " is down at the end, with " + what);
    }

    /** Describes an event that is planned for a time after the end of the trial. */
    public static Miss tooLate(String what, long atNanos, long endNanos) {
        return new Miss(
                Miss.Kind.TOO_LATE,
                "",
                what + " is planned for " + TimeText.seconds(atNanos) + ", but the trial ends at "
                        + TimeText.seconds(endNanos));
    }

    /** Describes an event that was planned in time, but that a live run began too late. */
    public static Miss delayed(String what) {
        return Miss.ofApparatus(what + " was delayed until after the load");
    }
}
