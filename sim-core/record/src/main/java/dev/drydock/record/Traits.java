package dev.drydock.record;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * How a {@link Measure} is summarised, judged and put into words. Texts are empty, and numbers 0, where nothing applies.
 * In clauses, {@code %s} is replaced by a value.
 *
 * @param title in tables, such as {@code Write latency, p99}
 * @param phrase within a sentence, to follow an article, such as {@code error rate}
 * @param clause states a value, such as {@code %s of requests failed}; the value is a mean over trials
 * @param ifZero states that it was 0 in every trial, such as {@code there was always a leader}
 * @param ifOne states of an indicator that it was 1, such as {@code the service recovered}
 * @param ifUnended states that a time ended in no trial, such as {@code there was no leader within %s}
 * @param leavesOut name of the measure with the share of requests that this one does not count
 * @param group heading under which tables list it
 * @param quantile of a latency, such as 0.99
 * @param rank place among the key figures, lowest first
 * @param answerRank place among the measures that answer a scenario which names none, lowest first
 * @param tolerance by how much a live run may differ from its simulation: a fraction of the value, or for shares a
 *     difference; 0 if the two are not compared
 * @param ownable true if each service or workload has its own, such as {@code db.errors}
 * @param noun what it is about, if that is neither requests nor operations; see {@link Measure#noun}
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record Traits(
        String title,
        String phrase,
        String clause,
        String ifZero,
        String ifOne,
        String ifUnended,
        String leavesOut,
        String group,
        Kind kind,
        double quantile,
        int rank,
        int answerRank,
        double tolerance,
        boolean ownable,
        String noun) {
    public Traits {
        noun = noun == null ? "" : noun;
    }

    /** What values of a measure are. */
    public enum Kind {
        PLAIN,
        /** 1 if something happened in a trial and 0 if not. */
        INDICATOR,
        /** A time that cannot exceed the length of the trial. */
        PERIOD,
        /** A statistic of the times of successful requests or operations. */
        LATENCY,
        /** The share of requests or operations that failed or were never answered. */
        LOSS,
        /** A total for one type of message: 0 in trials that never sent it. */
        MESSAGES,
        /** It counts what many runs never have, and is no key figure of those. */
        OCCASIONAL
    }

    /** Returns the traits of a measure that has nothing but a title. */
    static Traits titled(String title) {
        boolean abbreviation = title.length() > 1 && Character.isUpperCase(title.charAt(1));
        String phrase =
                abbreviation || title.isEmpty() ? title : Character.toLowerCase(title.charAt(0)) + title.substring(1);
        return new Traits(title, phrase, "", "", "", "", "", "Other", Kind.PLAIN, 0, 0, 0, 0, false, "");
    }

    /** Returns what follows the title of a time for one of its statistics, such as {@code p99}. */
    public static String titleSuffix(String figure) {
        return ", " + figure.replace("p999", "p99.9");
    }
}
