package dev.drydock.player.scene;

import dev.drydock.player.services.Figures;
import dev.drydock.player.tape.NodeSteps;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * A time in which no node that runs is a leader.
 *
 * @param first the step with which it begins
 * @param last the step with which it ends; the last one of the tape if it does not end
 * @param ended true if a node leads after the last step
 */
record Leaderless(Tape tape, int first, int last, boolean ended) {

    /** Returns all such times, in order; none if the protocol has no roles. */
    static List<Leaderless> all(Tape tape) {
        List<Leaderless> all = new ArrayList<>();
        if (tape.roles().isEmpty() || tape.count() == 0) {
            return all;
        }
        SortedMap<Integer, Role> roles = new TreeMap<>();
        tape.conditions().forEach(change -> roles.put(change.step(), null));
        tape.roles().forEach(change -> roles.put(change.step(), change.role().role()));
        boolean[] leads = new boolean[tape.nodes()];
        boolean[] paused = new boolean[tape.nodes()];
        int since = 0;
        for (int step : roles.keySet()) {
            int node = tape.node(step) - 1;
            Tape.Kind kind = tape.kind(step);
            paused[node] = kind == Tape.Kind.PAUSE;
            if (kind != Tape.Kind.PAUSE && kind != Tape.Kind.RESUME) {
                leads[node] = roles.get(step) == Role.LEADER;
            }
            boolean led = false;
            for (int i = 0; i < leads.length; i++) {
                led |= leads[i] && !paused[i];
            }
            if (led && since >= 0) {
                all.add(new Leaderless(tape, since, step, true));
            }
            since = led ? -1 : since < 0 ? step : since;
        }
        if (since >= 0) {
            all.add(new Leaderless(tape, since, tape.count() - 1, false));
        }
        return all;
    }

    /** Its length, in nanoseconds. */
    long nanos() {
        return tape.time(last) - tape.time(first);
    }

    /** Returns how many of its nanoseconds lie between two times. */
    long overlap(long from, long until) {
        return Math.min(until, tape.time(last)) - Math.max(from, tape.time(first));
    }

    /**
     * Divides it into parts that add up to its length.
     *
     * @param votes the protocol's word for what a candidate collects
     */
    String summary(String votes) {
        String whole = "No leader for " + (ended ? "" : "at least ") + Figures.time(nanos()) + ": ";
        List<Tape.RoleChange> attempts = tape.roles().stream()
                .filter(change -> change.step() >= first && change.step() <= last && isCandidate(change))
                .toList();
        String winner = "n" + tape.node(last);
        if (ended && tape.kind(last) == Tape.Kind.RESUME) {
            return whole + "the leader " + winner + " was paused, and no other node took over";
        }
        if (attempts.isEmpty()) {
            return whole + (ended ? winner + " takes over without a new election" : "no node starts an election");
        }
        int began = attempts.getFirst().step();
        StringJoiner parts = new StringJoiner(", ", whole, "");
        add(parts, first, began, "until " + cause(began));
        if (!ended) {
            add(parts, began, last, "in which no node wins");
            return parts.toString();
        }
        Tape.RoleChange candidacy = latest(last + 1, Role.CANDIDATE);
        int asked = candidacy == null ? last : Math.max(began, candidacy.step());
        int tried = candidacy == null ? last : Math.max(began, preVote(candidacy.step()));
        add(parts, began, tried, "more until the attempt that " + winner + " wins");
        add(parts, tried, asked, "pre-vote");
        add(parts, asked, last, votes);
        return parts.toString();
    }

    private static boolean isCandidate(Tape.RoleChange change) {
        return change.role().role() == Role.CANDIDATE || change.role().role() == Role.PRE_CANDIDATE;
    }

    private void add(StringJoiner parts, int from, int until, String what) {
        if (tape.time(until) > tape.time(from)) {
            parts.add(Figures.time(tape.time(until) - tape.time(from)) + " " + what);
        }
    }

    private String cause(int step) {
        String node = "n" + tape.node(step);
        return tape.content(step) instanceof Input.Timeout<?> timeout
                ? node + "'s " + StepText.words(timeout.timer().name()) + " timeout"
                : node + " starts an election";
    }

    /** Returns the winner's last role before a step, other than leader, if it is this role; otherwise null. */
    private Tape.RoleChange latest(int step, Role role) {
        for (Tape.RoleChange change : tape.roles().reversed()) {
            if (change.step() < step
                    && change.node() == tape.node(last)
                    && change.role().role() != Role.LEADER) {
                return change.role().role() == role ? change : null;
            }
        }
        return null;
    }

    /** Returns the step that began the pre-vote that led to a candidacy; the step of that if there was none. */
    private int preVote(int candidacy) {
        Tape.RoleChange change = latest(candidacy, Role.PRE_CANDIDATE);
        if (change == null) {
            return candidacy;
        }
        // A pre-candidate that tries again at its next timeout keeps its role.
        NodeSteps steps = tape.stepsOf(change.node());
        int place = steps.before(candidacy);
        while (steps.get(place) > change.step()
                && !tape.content(steps.get(place)).equals(tape.content(change.step()))) {
            place--;
        }
        return steps.get(place);
    }
}
