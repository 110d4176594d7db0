package dev.drydock.balance.policy;

import dev.drydock.balance.metric.LoadMetric;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import java.util.function.IntFunction;

/** Explains choices of the lowest load to people who watch them. */
final class Why {
    private Why() {}

    /**
     * Explains the choice of the least loaded server of all that a request does not avoid.
     *
     * @param tied number of servers with the lowest load, of which one was drawn
     * @param best returns words for the server if there is only one, from the number of servers compared
     * @param rule with its source, in parentheses after a space; may be empty
     */
    static void least(
            Servers servers,
            Request request,
            int tied,
            LoadMetric metric,
            IntFunction<String> best,
            String rule,
            Context context) {
        int compared = 0;
        for (int i = 0; i < servers.count(); i++) {
            if (!Avoid.includes(request, servers, servers.at(i))) {
                compared++;
                metric.show(servers.at(i), context);
            }
        }

        String chosen = tied > 1 ? "one of the " + tied + " least loaded at random" : best.apply(compared);
        context.explain(() -> "took " + chosen + rule);
    }

    /**
     * Explains the choice of the least loaded of some candidates, and the first of equals.
     *
     * @param rule with its source, in parentheses after a space
     */
    static void firstOf(int[] candidates, int count, int chosen, LoadMetric metric, String rule, Context context) {
        double least = metric.load(chosen, context);
        boolean tied = false;
        for (int i = 0; i < count; i++) {
            metric.show(candidates[i], context);
            tied |= candidates[i] != chosen && metric.load(candidates[i], context) == least;
        }
        String first = count == 2 ? "the first, as both are equal" : "the first of the least loaded";
        String what = tied ? first : metric.lowest(count);
        context.explain(() -> "took " + what + rule);
    }
}
