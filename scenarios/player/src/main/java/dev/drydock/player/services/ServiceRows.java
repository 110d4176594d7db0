package dev.drydock.player.services;

import dev.drydock.protocol.balance.Ended;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The finished tape of a small trial as plain records. Requests and servers have numbers from 0. Times are in nanoseconds,
 * and -1 if the event never happened.
 */
public final class ServiceRows {
    private final ServiceTape tape;

    /** Reads a tape that no longer grows. */
    public ServiceRows(ServiceTape tape) {
        this.tape = tape;
    }

    /**
     * A request with all its attempts.
     *
     * @param over when its caller got an answer or gave up
     */
    public record Request(long arrived, long over, boolean succeeded) {}

    /**
     * One attempt of a request.
     *
     * @param retry false for the first attempt of its request
     * @param server -1 if there was none
     * @param started when a core began to work on it; only known if the server answered
     * @param left when the server answered
     * @param ended when its caller got the answer or gave up
     * @param looked the servers that the policy looked at; at most eight of them
     */
    public record Attempt(
            int request,
            boolean retry,
            int server,
            long sent,
            long started,
            long left,
            long ended,
            boolean succeeded,
            List<Integer> looked) {}

    /** From this time on, a server holds this number of requests, waiting and in service. */
    public record Level(long since, int held) {}

    /** From this time on, a server has these faults; the text is empty if it has none. */
    public record Health(long since, String fault) {}

    /** A server over time. */
    public record Server(String name, int cores, List<Level> levels, List<Health> health) {}

    /** Returns the requests in the order of their arrival. */
    public List<Request> requests() {
        Requests all = tape.requests();
        return IntStream.range(0, all.count())
                .mapToObj(row -> new Request(all.arrived(row), all.over(row), all.how(row) == Ended.OK))
                .toList();
    }

    /** Returns the attempts in the order in which they were sent. */
    public List<Attempt> attempts() {
        Attempts all = tape.attempts();
        int[] requestOf = new int[all.count()];
        for (int request = 0; request < tape.requests().count(); request++) {
            for (int row = tape.requests().lastAttempt(request); row >= 0; row = all.before(row)) {
                requestOf[row] = request;
            }
        }
        List<Attempt> attempts = new ArrayList<>(all.count());
        for (int row = 0; row < all.count(); row++) {
            List<Integer> looked = new ArrayList<>();
            for (int look = all.firstLook(row); look < all.firstLook(row + 1); look++) {
                looked.add(tape.looks().lane(look));
            }
            attempts.add(new Attempt(
                    requestOf[row],
                    all.before(row) >= 0,
                    all.lane(row),
                    all.sent(row),
                    all.reached(row) < 0 ? -1 : all.reached(row) + all.waited(row),
                    all.left(row),
                    all.ended(row),
                    all.how(row) == Ended.OK,
                    looked));
        }
        return attempts;
    }

    /** Returns the servers. */
    public List<Server> servers() {
        return tape.lanes().stream()
                .map(lane -> new Server(
                        lane.name(),
                        lane.cores(),
                        IntStream.range(0, lane.count())
                                .mapToObj(row -> new Level(lane.changed(row), lane.requests(row)))
                                .toList(),
                        IntStream.range(0, lane.states())
                                .mapToObj(state -> new Health(lane.stateSince(state), tape.fault(lane.fault(state))))
                                .toList()))
                .toList();
    }

    /** Says why the server of an attempt was chosen, in words that continue "The balancer". */
    public String why(int attempt) {
        return new Reasons(tape).why(attempt);
    }
}
