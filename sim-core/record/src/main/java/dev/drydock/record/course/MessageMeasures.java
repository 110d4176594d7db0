package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;

/** Words the measures that a queue shares with services, which {@link RequestMeasures} declares for requests. */
public final class MessageMeasures {
    /** See {@link Measure#noun}. */
    public static final String NOUN = "message";

    private MessageMeasures() {}

    /** Returns a measure as a queue has it; the measure itself if it says nothing about requests. */
    public static Measure of(Measure measure) {
        return switch (measure.plainName()) {
            case Measures.ARRIVALS -> about(measure, "Messages per second that were published.");
            case Measures.GOODPUT -> about(measure, "Messages per second that were handled successfully.");
            case Measures.ERRORS ->
                about(
                                measure,
                                "Share of messages that were refused, vanished, or became dead letters that can reach no consumer.")
                        .stated("%s of messages failed")
                        .with(traits -> traits.ifZero("no message failed"));
            case Measures.UNFINISHED ->
                about(measure, "Share of messages that had not been handled when the trial ended.")
                        .phrased("share of unhandled messages")
                        .stated("%s of messages were never handled")
                        .with(traits -> traits.title("Never handled"));
            case Measures.LOST ->
                about(measure, "Share of messages that failed or were never handled.")
                        .phrased("share of lost messages")
                        .stated("%s of messages failed or were never handled")
                        .with(traits -> traits.title("Lost messages").ifZero("every message was handled"));
            case Measures.IN_SYSTEM ->
                about(measure, "Mean number of messages that were published and not yet handled.")
                        .phrased("number of messages in progress")
                        .with(traits -> traits.title("Messages in progress"));
            default -> measure.is(Traits.Kind.LATENCY) ? time(measure) : measure;
        };
    }

    private static Measure time(Measure measure) {
        String name = measure.plainName();
        String figure = name.substring(name.lastIndexOf('.') + 1);
        String beginning = LatencyFigures.beginning(figure);
        if (name.startsWith(Measures.SOJOURN + ".")) {
            return about(
                    measure,
                    beginning
                            + "time from publishing a message until it was first handled successfully, in any queue.");
        }
        return name.startsWith(Measures.WAIT + ".")
                ? about(measure, beginning + "time from publishing a message until its successful attempt began.")
                        .phrased(LatencyFigures.phrase(figure) + "waiting time")
                : measure;
    }

    private static Measure about(Measure measure, String about) {
        String owner = measure.owner();
        return new Measure(
                        measure.name(),
                        measure.unit(),
                        measure.better(),
                        owner.isEmpty() ? about : "Queue " + owner + ": " + about,
                        owner,
                        measure.traits())
                .with(traits -> traits.noun(NOUN));
    }
}
