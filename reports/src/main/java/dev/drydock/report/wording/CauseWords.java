package dev.drydock.report.wording;

import dev.drydock.record.CauseSummary;
import dev.drydock.record.Fate;
import dev.drydock.record.Measure;
import dev.drydock.record.Population;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.course.QueueMeasures;
import java.util.stream.Stream;

/** Words for the things that the causes of a run are about. */
public final class CauseWords {
    private final boolean severalOwners;

    private record Repetition(String fate, String cases) {
        static Repetition of(CauseSummary cause) {
            if (!cause.of().noun().equals("message")) {
                return new Repetition("resent", "resends");
            }
            return cause.measure().endsWith(QueueMeasures.DUPLICATES)
                    ? new Repetition("reprocessed", "duplicates")
                    : new Repetition("redelivered", "redeliveries");
        }
    }

    /** Creates the words for a run. */
    public CauseWords(RunRecord run) {
        this.severalOwners = run.variants().stream()
                        .flatMap(variant -> Stream.concat(
                                variant.causes().stream().map(CauseSummary::of),
                                variant.times().stream().map(TimeSpent::of)))
                        .map(Population::owner)
                        .filter(owner -> !owner.isEmpty())
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns words such as {@code requests}, or {@code requests of db} if the run has several services. */
    public String things(Population of) {
        return things(of, of.owner());
    }

    /** Like {@link #things}, for a sentence. */
    public String markedThings(Population of) {
        return things(of, Words.code(of.owner()));
    }

    private String things(Population of, String owner) {
        return of.noun() + "s" + (namesOwner(of) ? (of.noun().equals("message") ? " in " : " to ") + owner : "");
    }

    /** Returns true if the population needs its owner to be told from others. */
    public boolean namesOwner(Population of) {
        return severalOwners && !of.owner().isEmpty();
    }

    /** Returns what happened, such as {@code failed} or {@code never answered}; nothing if it is neither a loss nor a repetition. */
    public static String fate(CauseSummary cause) {
        boolean message = cause.of().noun().equals("message");
        return switch (cause.fate()) {
            case FAILED -> "failed";
            case UNANSWERED -> message ? "never handled" : "never answered";
            case REPEATED -> Repetition.of(cause).fate;
            case HAPPENED -> "";
        };
    }

    /** Returns words such as {@code failures from this cause}, or the title if it is neither a loss nor a repetition. */
    public static String cases(CauseSummary cause) {
        return switch (cause.fate()) {
            case FAILED -> "failures from this cause";
            case UNANSWERED -> "losses from this cause";
            case REPEATED -> Repetition.of(cause).cases + " from this cause";
            case HAPPENED -> cause.cause().title();
        };
    }

    /** Returns the label of a cause. Those of a queue's repetitions say so themselves; retries have the labels of losses. */
    public static String title(CauseSummary cause) {
        boolean ofQueue = cause.measure().endsWith(QueueMeasures.REDELIVERED)
                || cause.measure().endsWith(QueueMeasures.DUPLICATES);
        return (cause.fate() == Fate.REPEATED && !ofQueue ? "resent: " : "")
                + cause.cause().title();
    }

    /** Returns what happened as a verb, such as {@code were never answered}. */
    public static String verb(CauseSummary cause) {
        return (cause.fate() == Fate.FAILED ? "" : "were ") + fate(cause);
    }

    /** Returns the unit of {@link CauseSummary#amount}. */
    public static Measure.Unit unit(CauseSummary cause) {
        return cause.share() > 0 ? Measure.Unit.SHARE : Measure.Unit.COUNT;
    }
}
