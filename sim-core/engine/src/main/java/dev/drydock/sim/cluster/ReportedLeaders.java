package dev.drydock.sim.cluster;

import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Election Safety for guests: no two nodes report that they lead the same term. A term below 1 means none. */
final class ReportedLeaders {
    private final Map<Long, String> leaders = new TreeMap<>();
    private Verdict broken;
    private String untold;

    void leads(long now, String node, long term) {
        String first = term < 1 ? null : leaders.putIfAbsent(term, node);
        if (broken == null && first != null && !first.equals(node)) {
            String how = first + " and " + node + " both reported that they lead term " + term;
            broken = Verdict.broken(
                    Checks.ELECTION_SAFETY,
                    "at " + TimeText.seconds(now, 3) + ", " + how,
                    Violation.ofLaw(now, node, how));
            untold = how;
        }
    }

    /** Passes a new violation on, once the witness has seen the step that caused it. */
    void afterStep(long now, Witness witness) {
        if (untold != null && witness != null) {
            witness.broken(now, Checks.ELECTION_SAFETY, untold);
        }
        untold = null;
    }

    /** Returns the verdict; empty if no leader has reported a term. */
    Optional<Verdict> verdict() {
        return broken != null || leaders.isEmpty()
                ? Optional.ofNullable(broken)
                : Optional.of(Verdict.held(
                        Checks.ELECTION_SAFETY, new Evidence(leaders.size(), "term"), "%s with one leader"));
    }
}
