package dev.drydock.check.schedule;

import dev.drydock.protocol.TimerName;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * The relative frequencies of the events in a {@link RandomSchedule}; all are at least 0.
 *
 * @param deliver delivers a message, usually one of the oldest
 * @param sync makes a write durable
 * @param lose loses a message
 * @param duplicate duplicates a message
 * @param timers fires a timer if it is set; each has its own frequency
 * @param crash crashes a node
 * @param start restarts a node that is down
 * @param isolate cuts one node off from all others, and reconnects the one that was cut off before
 * @param mend reconnects all nodes
 * @param request sends a client's read (one in three) or write, usually to the leader if there is one
 * @param retry repeats an earlier request, to any node
 * @param administer sends an operator's request to change members or transfer the leadership
 * @param jumpClock makes a node's clock jump by up to a second, or advances all clocks
 * @param parts number of parts of the state that clients use; commands that touch different parts do not interfere; at
 *     least 1
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record Odds(
        int deliver,
        int sync,
        int lose,
        int duplicate,
        List<Timer> timers,
        int crash,
        int start,
        int isolate,
        int mend,
        int request,
        int retry,
        int administer,
        int jumpClock,
        int parts) {

    /** The relative frequency of a timer. */
    public record Timer(TimerName timer, int odds) {}

    /** Many messages, few crashes, neither administration nor clock jumps, and no timers. */
    public static final Odds STANDARD = OddsBuilder.builder()
            .deliver(550)
            .sync(250)
            .lose(30)
            .duplicate(30)
            .timers(List.of())
            .crash(3)
            .start(17)
            .isolate(2)
            .mend(8)
            .request(60)
            .retry(6)
            .parts(1)
            .build();

    public Odds {
        timers = List.copyOf(timers);
        if (parts < 1) {
            throw new IllegalArgumentException("parts must be at least 1, not " + parts);
        }
    }

    /** Returns these odds with one more timer; 40 suits a heartbeat, 7 an election timeout. */
    public Odds withTimer(TimerName timer, int odds) {
        List<Timer> more = new ArrayList<>(timers);
        more.add(new Timer(timer, odds));
        return changed().timers(more).build();
    }

    /** Returns these odds with other frequencies of crashes and restarts. */
    public Odds withCrashes(int crashes, int starts) {
        return changed().crash(crashes).start(starts).build();
    }

    /** Returns these odds with other frequencies of requests and repeated requests. */
    public Odds withRequests(int requests, int retries) {
        return changed().request(requests).retry(retries).build();
    }

    /** Returns these odds with another frequency of operators' requests. */
    public Odds withAdministration(int odds) {
        return changed().administer(odds).build();
    }

    /** Returns these odds with another frequency of clock jumps. */
    public Odds withJumpingClocks(int odds) {
        return changed().jumpClock(odds).build();
    }

    /** Returns these odds with another number of parts of the state. */
    public Odds withParts(int number) {
        return changed().parts(number).build();
    }

    private OddsBuilder changed() {
        return OddsBuilder.builder(this);
    }
}
