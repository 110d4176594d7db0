package dev.drydock.report.why;

import dev.drydock.record.CauseSummary;
import dev.drydock.record.Fate;
import dev.drydock.record.Json;
import dev.drydock.record.TimeSpent;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** The causes of a variant and where its time went, for JSON. */
public final class WhyJson {
    static final String OWNER = "The service, queue or workload; empty for the clients of a group.";
    static final String NOUN = "What is counted, such as request, message or operation.";
    static final String NAME = "The same in all variants and runs.";
    static final String KEY =
            "The key of the scenario that it belongs to; may be empty. Changing it has not been tried.";

    private WhyJson() {}

    /** One cause. */
    @Json(name = "cause", value = "Why requests were lost or repeated, over all trials of a variant.")
    public record Counted(
            @Json(OWNER) String owner,
            @Json(NOUN) String noun,

            @Json("happened: neither lost nor repeated, as an added replica.")
            Fate fate,

            @Json("The measure that it explains; may be empty.")
            String measure,

            @Json(NAME) String name,
            String title,

            @Json("Merged over the trials that had it.") String reason,

            @Json(KEY) String key,
            @Json("The mean count.") double perTrial,

            @Json("The mean share of all such requests, if that makes sense.")
            Optional<Double> share,

            @Json("Of the share, or else of the count.") double standardError,
            @Json("Trials in which it happened.") int trials,
            @Json("The first of them.") int firstTrial,
            @Json("When it first happened there.") long firstNanos) {
        /** Converts a cause. */
        public static Counted of(CauseSummary cause) {
            return new Counted(
                    cause.of().owner(),
                    cause.of().noun(),
                    cause.fate(),
                    cause.measure(),
                    cause.cause().name(),
                    cause.cause().title(),
                    cause.cause().reason(),
                    cause.cause().key(),
                    cause.perTrial(),
                    Optional.of(cause.share()).filter(share -> share > 0),
                    cause.standardError(),
                    cause.trials(),
                    cause.firstTrial(),
                    cause.firstNanos());
        }
    }

    /** The time of one population. */
    @Json(name = "time", value = "Where the time of successful requests went, as means over the trials.")
    public record Spent(
            @Json(OWNER) String owner,
            @Json(NOUN) String noun,
            @Json("The latency, such as sojourn or all.") String measure,
            List<SpentPart> parts,

            @Json("The trial with a typical one of the slowest percent.")
            int exampleTrial,

            @Json("When that request began.") long exampleNanos) {
        /** Converts a time. */
        public static Spent of(TimeSpent time) {
            return new Spent(
                    time.of().owner(),
                    time.of().noun(),
                    time.measure(),
                    time.parts().stream()
                            .map(part -> new SpentPart(
                                    part.cause().name(),
                                    part.cause().title(),
                                    part.cause().reason(),
                                    part.cause().key(),
                                    part.medianNanos(),
                                    part.slowestNanos(),
                                    part.meanNanos()))
                            .toList(),
                    time.example().trial(),
                    time.example().beganNanos());
        }
    }

    /** One part of a time. */
    @Json(name = "timePart", value = "One thing on which requests spent time.")
    public record SpentPart(
            @Json(NAME) String name,
            String title,
            String reason,
            @Json(KEY) String key,

            @Json("The mean between the 45th and the 55th percentile.")
            double medianNanos,

            @Json("The mean among the slowest percent.") double slowestNanos,

            @Json("The mean over all requests; unknown in runs of versions up to 0.4.0.")
            OptionalDouble meanNanos) {}
}
