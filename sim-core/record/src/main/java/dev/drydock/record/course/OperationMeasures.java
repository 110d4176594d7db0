package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.Measures;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.Traits;
import java.util.List;
import java.util.stream.Stream;

/** Declares the measures that {@link OperationStats} records. */
public final class OperationMeasures {
    private OperationMeasures() {}

    /** Returns the name of the measure with the share of the operations of a kind that were abandoned. */
    public static String lostOf(String kind) {
        return kind.equals("all") ? Measures.LOST_OPERATIONS : "lost." + (kind.equals("cas") ? kind : kind + "s");
    }

    /** Returns all of them, in the order of the reference. */
    public static List<Measure> all() {
        return Stream.of(countMeasures(), latencyMeasures(), availabilityMeasures())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Measure> countMeasures() {
        return Measure.group(
                "Operations",
                Measure.rate(Measures.THROUGHPUT, "Throughput", "Successful operations per second.")
                        .ranked(30)
                        .answering(90)
                        .tolerating(0.05),
                Measure.count(
                                Measures.OPERATIONS_OK,
                                "Successful operations",
                                "Number of operations that started after the warm-up and succeeded.")
                        .preferring(Better.HIGHER)
                        .phrased("number of successful operations"),
                Measure.count(
                                Measures.OPERATIONS_REFUSED,
                                "Refused compare-and-sets",
                                "Number of compare-and-sets that found another value, which is a correct answer.")
                        .preferring(Better.NEITHER)
                        .phrased("number of refused compare-and-sets"),
                Measure.count(
                                Measures.OPERATIONS_FAILED,
                                "Failed or refused operations",
                                "Number of operations that certainly did not take effect.")
                        .phrased("number of failed or refused operations"),
                Measure.count(
                                Measures.OPERATIONS_UNKNOWN,
                                "Unknown outcomes",
                                "Number of operations that were abandoned and may have taken effect.")
                        .phrased("number of unknown outcomes")
                        .with(traits -> traits.rank(50).kind(Traits.Kind.OCCASIONAL)),
                lostMeasure("all", "operations").ranked(40).tolerating(0.02),
                lostMeasure("read", "reads"),
                lostMeasure("write", "writes"),
                lostMeasure("cas", "compare-and-sets"),
                Measure.count(Measures.RETRIES, "Retries", "Number of attempts after the first one of an operation.")
                        .phrased("number of retries"),
                Measure.indicator(
                                Measures.OVERLOADED_OPERATIONS,
                                "Trials with a growing backlog of operations",
                                "What overloaded says of a group with open-loop clients, in a scenario that also has services or queues.")
                        .phrased("share of trials with a growing backlog of operations")
                        .with(traits -> traits.ifOne("the backlog of the group kept growing")));
    }

    private static Measure lostMeasure(String kind, String what) {
        return Measure.share(
                        lostOf(kind),
                        "Abandoned " + what,
                        "Share of " + what + " that clients gave up without an answer.")
                .phrased("share of abandoned " + what)
                .stated("%s of " + what + PlaceMeasures.GIVEN_UP)
                .with(traits -> traits.kind(Traits.Kind.LOSS).ifZero("no " + what + PlaceMeasures.GIVEN_UP));
    }

    private static List<Measure> availabilityMeasures() {
        return Measure.group(
                "Availability",
                Measure.period(
                                Measures.OUTAGE,
                                "Longest outage",
                                "Longest time from a moment at which an operation was waiting until the next answer to"
                                        + " any, or to the end of the load. With shards, that of the worst one, less a last pause in which none of its operations waited.")
                        .ranked(290)
                        .answering(50)
                        .tolerating(0.25)
                        .with(traits ->
                                traits.ifUnended("the longest outage was %s or more, and one outlasted its trial")),
                Measure.period(
                                Measures.UNAVAILABILITY,
                                "Unavailability",
                                "Longest period without a successful operation. The last one counts up to the end of the load, or like an outage until a waiting operation succeeds.")
                        .phrased("longest gap between successes")
                        .with(traits -> traits.ifUnended(
                                "the longest gap between successes was %s or more, and one outlasted its trial"))
                        .ranked(295)
                        .answering(95)
                        .tolerating(0.25),
                Measure.period(
                                Measures.RECOVERY,
                                "Recovery from a fault",
                                "Mean time from the start of a fault to the first success of an operation that started"
                                        + " after it, or to the end of the load if there was none.")
                        .phrased("time to recover from a fault")
                        .ranked(300)
                        .tolerating(0.25));
    }

    private static List<Measure> latencyMeasures() {
        return Stream.of(
                        figures("all", "Latency of all operations", "operations"),
                        figures("read", "Read latency", "reads"),
                        figures("write", "Write latency", "writes"),
                        figures("cas", "Compare-and-set latency", "compare-and-sets"))
                .flatMap(List::stream)
                .map(each -> switch (each.name()) {
                    case "read.p50" -> each.ranked(240);
                    case "read.p99" -> each.ranked(250).answering(80);
                    case "write.p50" -> each.ranked(260);
                    case "write.p99" -> each.ranked(270).answering(70);
                    case "cas.p99" -> each.ranked(280);
                    default -> each;
                })
                .toList();
    }

    private static List<Measure> figures(String kind, String title, String what) {
        return LatencyFigures.measures(
                kind,
                Measures.LATENCY_FIGURES,
                title,
                "latency of successful " + what + ", from their intended start.",
                lostOf(kind));
    }
}
