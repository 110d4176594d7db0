package dev.drydock.course.raft;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Judges a step after which the server leads: what it sends, what it believes of its followers, and what it commits. */
final class LeaderRules {
    private final Step step;
    private final Server before;
    private final Server after;
    private final Findings findings;

    LeaderRules(Step step, Findings findings) {
        this.step = step;
        this.before = step.before();
        this.after = step.after();
        this.findings = findings;
    }

    void judge() {
        for (int peer : after.peers()) {
            if (step.isElected()) {
                initializes(peer);
            } else {
                AppendEntriesReply reply = step.from() == peer
                                && step.input() instanceof AppendEntriesReply any
                                && any.request().term() == after.currentTerm()
                        ? any
                        : null;
                updatesMatch(peer, reply);
                updatesNext(peer, reply);
            }
        }
        for (Turn.Sent sent : step.turn().sent) {
            if (sent.request() instanceof AppendEntries request) {
                sends(sent.to(), request);
            }
        }
        commits();
    }

    private void broke(Rule rule, String mistake) {
        findings.broke(rule, step.got() + ", " + mistake);
    }

    /** An empty entry may be appended before or after this, and may already count as sent. */
    private void initializes(int peer) {
        int next = after.nextIndex().get(peer);
        int match = after.matchIndex().get(peer);
        if (next <= before.lastIndex() || next > after.lastIndex() + 1) {
            broke(
                    Rule.NEXT_INDEX,
                    "and became leader with nextIndex[" + peer + "] = " + next + ". After every election it"
                            + " must be the last log index + 1, which is " + (after.lastIndex() + 1));
        }
        if (match != 0) {
            broke(
                    Rule.MATCH_INDEX,
                    "and became leader with matchIndex[" + peer + "] = " + match + ". After every election"
                            + " it must be 0: nothing is known yet about the log of n" + peer);
        }
    }

    /** A leader may ignore any other reply: one to a heartbeat, or to a request that it has gone beyond. */
    private boolean mustCount(int peer, AppendEntriesReply reply) {
        return reply != null
                && reply.success()
                && !reply.request().entries().isEmpty()
                && reply.request().prevLogIndex() == before.nextIndex().get(peer) - 1;
    }

    /** @param reply from this peer, to a request of this term; null if the step has another input */
    private void updatesMatch(int peer, AppendEntriesReply reply) {
        Rule rule = Rule.MATCH_INDEX;
        int was = before.matchIndex().get(peer);
        int now = after.matchIndex().get(peer);
        int confirmed = reply != null && reply.success() ? Step.lastNew(reply.request()) : -1;
        findings.occasion(rule, now > was);
        if (now < was) {
            broke(
                    rule,
                    "and lowered matchIndex[" + peer + "] from " + was + " to " + now
                            + ". Within a term it must never decrease, even if replies arrive late or twice");
        } else if (now > was && confirmed < 0) {
            broke(
                    rule,
                    "and raised matchIndex[" + peer + "] from " + was + " to " + now + ". Only a successful reply"
                            + " from n" + peer + " shows what it has stored");
        } else if (now > was ? now != confirmed : now < confirmed && mustCount(peer, reply)) {
            broke(
                    rule,
                    "and has matchIndex[" + peer + "] = " + now + " afterwards. The reply confirms the log up to"
                            + " prevLogIndex + entries.size() of its request, which is " + confirmed
                            + (now > confirmed
                                    ? ". The leader's log and nextIndex may have changed since it was sent"
                                    : ""));
        }
    }

    private void updatesNext(int peer, AppendEntriesReply reply) {
        Rule rule = Rule.NEXT_INDEX;
        int was = before.nextIndex().get(peer);
        int now = after.nextIndex().get(peer);
        findings.occasion(rule, reply != null && !reply.success());
        if (now != was && (now < 1 || now > after.lastIndex() + 1)) {
            broke(
                    rule,
                    "and changed nextIndex[" + peer + "] from " + was + " to " + now
                            + ". It must stay between 1 and the last log index + 1, which is " + (after.lastIndex() + 1)
                            + ", even if replies arrive late or twice");
        } else if (mustCount(peer, reply) && now <= Step.lastNew(reply.request())) {
            broke(
                    rule,
                    "and has nextIndex[" + peer + "] = " + now + " afterwards. n" + peer + " has the log up to "
                            + Step.lastNew(reply.request()) + ", so nextIndex must move beyond that");
        } else if (reply != null
                && !reply.success()
                && reply.request().prevLogIndex() == was - 1
                && was - 1 > before.matchIndex().get(peer)
                && now >= was
                && !retriesBelow(peer, was - 1)) {
            broke(
                    rule,
                    "and has nextIndex[" + peer + "] = " + now + " afterwards. The logs differ at index " + (was - 1)
                            + ", so it must decrement nextIndex, or the same request fails forever");
        }
    }

    /** A leader that moves nextIndex as it sends may be back where it was by the end of the step. */
    private boolean retriesBelow(int peer, int index) {
        return step.turn().sent.stream()
                .anyMatch(sent -> sent.to() == peer
                        && sent.request() instanceof AppendEntries request
                        && request.prevLogIndex() < index);
    }

    private void sends(int peer, AppendEntries request) {
        findings.occasion(Rule.SENDING_ENTRIES, !request.entries().isEmpty() && request.prevLogIndex() > 0);
        String mistake = mistakeIn(peer, request);
        if (mistake != null) {
            broke(Rule.SENDING_ENTRIES, "and sent " + Step.text(request) + " to n" + peer + ". " + mistake);
        }
    }

    private String mistakeIn(int peer, AppendEntries request) {
        int prev = request.prevLogIndex();
        int lastNew = Step.lastNew(request);
        if (!after.reaches(prev)) {
            return "prevLogIndex must be 0 or an index of its log, which " + Step.end(after);
        } else if (request.prevLogTerm() != after.termAt(prev)) {
            return "prevLogTerm must be log.termAt(prevLogIndex), which is " + after.termAt(prev);
        } else if (!after.reaches(lastNew)
                || !after.log().subList(prev, lastNew).equals(request.entries())) {
            return "The entries must be those of its log from prevLogIndex + 1 on, which is index " + (prev + 1) + ". "
                    + Step.difference(
                            "The request",
                            prev + 1,
                            request.entries(),
                            after.log().subList(prev, Math.min(lastNew, after.lastIndex())));
        }
        // Some leaders tell a follower no more than it can use.
        int least = Math.min(
                before.commitIndex(),
                Math.min(lastNew, step.isElected() ? 0 : before.matchIndex().get(peer)));
        return request.leaderCommit() > after.commitIndex() || request.leaderCommit() < least
                ? "leaderCommit must be its commitIndex, which is " + after.commitIndex()
                : null;
    }

    private void commits() {
        Rule rule = Rule.LEADER_COMMIT;
        int was = before.commitIndex();
        int now = after.commitIndex();
        findings.occasion(rule, now > was);
        findings.occasion(
                Rule.EARLIER_TERMS,
                step.input() instanceof AppendEntriesReply reply
                        && reply.success()
                        && was >= 0
                        && was < after.lastIndex()
                        && after.termAt(was + 1) < after.currentTerm());
        if (now < was) {
            broke(rule, "and lowered commitIndex from " + was + " to " + now + ". It must never decrease");
        } else if (now > was && now > onMajority(after)) {
            broke(
                    rule,
                    "and set commitIndex to " + now + ", but " + copies(after) + ". An entry is committed only when "
                            + after.majority() + " of " + after.clusterSize()
                            + " servers have it, counting the leader");
        } else if (now > was && now > 0 && after.termAt(now) != after.currentTerm()) {
            broke(
                    Rule.EARLIER_TERMS,
                    "and set commitIndex to " + now + ", although that entry has term " + after.termAt(now)
                            + ". A leader may commit N only if log[N].term == currentTerm: a later leader can still replace an"
                            + " older entry, even one that a majority has (Figure 8)");
        } else if (step.input() == Timeout.HEARTBEAT) {
            int due = onMajority(before);
            if (due > Math.max(0, now) && before.termAt(due) == before.currentTerm()) {
                broke(
                        rule,
                        "and still has commitIndex " + now + ", although " + copies(before) + ". With the leader, a"
                                + " majority has entry " + due
                                + ", which is from currentTerm, so it must be committed by now");
            }
        }
    }

    /** Returns the highest index that a majority has, as far as the leader knows. */
    private static int onMajority(Server leader) {
        int[] indices = new int[leader.clusterSize()];
        for (int server = 1; server <= indices.length; server++) {
            indices[server - 1] = server == leader.id()
                    ? leader.lastIndex()
                    : leader.matchIndex().get(server);
        }
        Arrays.sort(indices);
        return Math.min(leader.lastIndex(), indices[indices.length - leader.majority()]);
    }

    private static String copies(Server leader) {
        return "its log " + Step.end(leader) + ", and matchIndex is "
                + leader.peers().stream()
                        .map(peer -> leader.matchIndex().get(peer) + " for n" + peer)
                        .collect(Collectors.joining(", "));
    }
}
