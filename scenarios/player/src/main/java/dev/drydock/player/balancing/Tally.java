package dev.drydock.player.balancing;

import dev.drydock.player.services.ServiceRows.Attempt;
import dev.drydock.player.services.ServiceRows.Level;
import dev.drydock.player.services.ServiceRows.Request;
import java.util.List;

/**
 * Counts the requests of a trial that arrive from one time on, up to a time that only moves forward. Each is followed to its
 * end, even if that comes later, so that slow requests are never left out. A figure without evidence is NaN.
 */
final class Tally {
    private final Trial trial;
    private final long since;
    private final int[] attemptsOf;
    private final int[] sentOf;
    private final int[] abandonedOf;
    private final int[] level;
    private int first;
    private int next;
    private int failed;
    private int attempts;
    private int sent;
    private int abandoned;
    private int longest;
    private double nanos;

    Tally(Trial trial, long since) {
        this.trial = trial;
        this.since = since;
        attemptsOf = new int[trial.requests().size()];
        sentOf = new int[attemptsOf.length];
        abandonedOf = new int[attemptsOf.length];
        level = new int[trial.servers().size()];
        for (Attempt attempt : trial.attempts()) {
            attemptsOf[attempt.request()]++;
            boolean tooLate = !attempt.succeeded() && (attempt.left() < 0 || attempt.left() > attempt.ended());
            sentOf[attempt.request()] += attempt.server() >= 0 ? 1 : 0;
            abandonedOf[attempt.request()] += attempt.server() >= 0 && tooLate ? 1 : 0;
        }
        while (first < attemptsOf.length && trial.requests().get(first).arrived() < since) {
            first++;
        }
        next = first;
    }

    Tally until(long now) {
        for (; next < attemptsOf.length && trial.requests().get(next).arrived() <= now; next++) {
            Request request = trial.requests().get(next);
            failed += request.succeeded() ? 0 : 1;
            nanos += (double) (request.over() - request.arrived());
            attempts += attemptsOf[next];
            sent += sentOf[next];
            abandoned += abandonedOf[next];
        }
        for (int server = 0; server < level.length; server++) {
            List<Level> levels = trial.servers().get(server).levels();
            while (level[server] + 1 < levels.size()
                    && levels.get(level[server] + 1).since() <= now) {
                if (levels.get(level[server] + 1).since() > since) {
                    longest = Math.max(longest, held(server));
                }
                level[server]++;
            }
            longest = now < since ? longest : Math.max(longest, held(server));
        }
        return this;
    }

    int requests() {
        return next - first;
    }

    /** The number of requests that failed or were never answered. */
    int failed() {
        return failed;
    }

    /** The number of requests at a server now, waiting and in service. */
    int held(int server) {
        return trial.servers().get(server).levels().get(level[server]).held();
    }

    int servers() {
        return level.length;
    }

    double longest() {
        return requests() == 0 ? Double.NaN : longest;
    }

    double mean() {
        return failed > 0 ? Double.NaN : nanos / requests();
    }

    /** Returns the latency that this percentage of all requests stays within; NaN if too few succeed, or too few arrive. */
    double percentile(int percent) {
        int slower = requests() * (100 - percent) / 100;
        if (slower == 0 || failed > slower) {
            return Double.NaN;
        }
        for (int place = 0; ; place++) {
            int number = trial.slowest(place);
            if (number >= first && number < next && slower-- == 0) {
                Request request = trial.requests().get(number);
                return (double) (request.over() - request.arrived());
            }
        }
    }

    double succeeded() {
        return 100.0 * (requests() - failed) / requests();
    }

    double attempts() {
        return (double) attempts / requests();
    }

    double abandoned() {
        return 100.0 * abandoned / sent;
    }
}
