package dev.drydock.record.course;

import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import java.util.List;
import java.util.Locale;

/**
 * The four ways in which requests end, which must add up to what was offered. Simulated and live trials check that alike.
 *
 * @param of whose requests they are, such as the name of a service
 * @param offered counted where the load is generated
 * @param refused answered with a correct no, as a compare-and-set that finds another value is
 */
public record Accounting(String of, long offered, long succeeded, long refused, long failed, long unanswered) {
    /** Returns the verdict on all requests of a trial. */
    static Verdict verdict(List<Accounting> all) {
        for (Accounting each : all) {
            if (each.succeeded + each.refused + each.failed + each.unanswered != each.offered) {
                return Verdict.broken(
                        Checks.ACCOUNTED,
                        String.format(
                                Locale.ROOT,
                                "%,d requests were offered to %s, but %,d succeeded, %,d were refused, %,d failed and"
                                        + " %,d were never answered",
                                each.offered,
                                each.of,
                                each.succeeded,
                                each.refused,
                                each.failed,
                                each.unanswered));
            }
        }
        long offered = all.stream().mapToLong(Accounting::offered).sum();
        return Verdict.held(Checks.ACCOUNTED, new Evidence(offered, "request"), "each of %s ended in exactly one way");
    }
}
