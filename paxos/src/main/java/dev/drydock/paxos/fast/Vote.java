package dev.drydock.paxos.fast;

import dev.drydock.paxos.log.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The value that an acceptor has accepted for a slot, and the round: its vval and vrnd ("Fast Paxos", section 2.1). */
public record Vote(Round round, Value value) {

    /** Returns the most frequent of these votes; of several, the one that comes first. Empty if there are no votes. */
    static Optional<Vote> mostFrequent(List<Vote> votes) {
        List<Vote> counted = new ArrayList<>();
        Vote top = null;
        int most = 0;
        int uncounted = votes.size();
        for (int place = 0; most < uncounted; place++) {
            Vote vote = votes.get(place);
            if (!counted.contains(vote)) {
                int count = Collections.frequency(votes, vote);
                counted.add(vote);
                uncounted -= count;
                if (count > most) {
                    top = vote;
                    most = count;
                }
            }
        }
        return Optional.ofNullable(top);
    }

    /** The approximate size in a message or on disk, in bytes. */
    int bytes() {
        return 13 + value.bytes();
    }
}
