package dev.drydock.course.raft;

import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Judges a step by the rules of section 5.2, and by the election restriction of section 5.4.1. */
final class ElectionRules {
    private final Step step;
    private final Server before;
    private final Server after;
    private final Tally tally;
    private final Findings findings;

    /** @param tally includes the messages of this step */
    ElectionRules(Step step, Tally tally, Findings findings) {
        this.step = step;
        this.before = step.before();
        this.after = step.after();
        this.tally = tally;
        this.findings = findings;
    }

    void judge() {
        if (step.input() == Timeout.ELECTION) {
            startsElection();
        } else {
            if (after.role() == Role.CANDIDATE && before.role() != Role.CANDIDATE) {
                broke(Rule.STARTING_ELECTIONS, "and became a candidate. Only an election timeout starts an election");
            }
            keepsVote();
        }
        if (step.input() instanceof RequestVote request && !step.hasOldTerm()) {
            votes(request);
        } else if (step.input() instanceof AppendEntries && !step.hasOldTerm()) {
            follows();
        }
        countsVotes();
        for (Turn.Sent sent : step.turn().sent) {
            if (sent.request() instanceof RequestVote request) {
                asksForVote(request);
            } else {
                actsAsLeader((AppendEntries) sent.request());
            }
        }
        sendsHeartbeats();
        rests();
        if (!before.leads() && !after.leads()) {
            resetsTimer();
        }
    }

    private void broke(Rule rule, String mistake) {
        findings.broke(rule, step.got() + ", " + mistake);
    }

    /** Returns the first peer that fails a test; 0 if there is none. */
    private int peerWithout(IntPredicate test) {
        for (int peer : before.peers()) {
            if (!test.test(peer)) {
                return peer;
            }
        }
        return 0;
    }

    private void startsElection() {
        Rule rule = Rule.STARTING_ELECTIONS;
        findings.occasion(rule, before.role() == Role.CANDIDATE);
        int unasked = peerWithout(peer ->
                step.turn().sent.stream().anyMatch(sent -> sent.to() == peer && sent.request() instanceof RequestVote));
        if (step.keepsTerm()) {
            broke(
                    rule,
                    "and did not increment currentTerm. "
                            + (before.role() == Role.CANDIDATE
                                    ? "A candidate whose election timeout elapses must start a new election"
                                    : "A follower whose election timeout elapses must start an election"));
        } else if (after.currentTerm() != before.currentTerm() + 1) {
            broke(rule, "and set currentTerm to " + after.currentTerm() + ". An election increments it by one");
        } else if (after.role() == Role.FOLLOWER) {
            broke(rule, "and is a follower afterwards. It must set role to CANDIDATE");
        } else if (!after.hasVotedFor(after.id())) {
            broke(rule, "and now has votedFor = " + after.votedFor() + ". A candidate must vote for itself");
        } else if (unasked != 0) {
            broke(rule, "and sent no RequestVote to n" + unasked + ". A candidate must ask all other servers");
        }
    }

    private void asksForVote(RequestVote request) {
        if (after.role() != Role.CANDIDATE) {
            broke(
                    Rule.STARTING_ELECTIONS,
                    "and sent a RequestVote as a " + Step.word(after.role()) + ". Only a candidate asks for votes");
        } else if (request.term() != after.currentTerm() || request.candidateId() != after.id()) {
            broke(
                    Rule.STARTING_ELECTIONS,
                    "and sent a RequestVote with term " + request.term() + " and candidateId "
                            + request.candidateId() + ". They must be its new currentTerm, " + after.currentTerm()
                            + ", and its id, " + after.id());
        } else if (request.lastLogIndex() != after.lastIndex() || request.lastLogTerm() != after.lastTerm()) {
            broke(
                    Rule.ELECTION_RESTRICTION,
                    "and sent " + Step.text(request) + ", but its log " + Step.end(after)
                            + ". lastLogIndex and lastLogTerm must describe its last entry, and are 0 for an empty log");
        }
    }

    private void votes(RequestVote request) {
        Rule rule = Rule.GRANTING_VOTES;
        boolean isFree = step.hasHigherTerm() || before.votedFor() == null || before.hasVotedFor(step.from());
        int order = request.lastLogTerm() != before.lastTerm()
                ? Integer.compare(request.lastLogTerm(), before.lastTerm())
                : Integer.compare(request.lastLogIndex(), before.lastIndex());
        findings.occasion(rule, !isFree);
        findings.occasion(Rule.ELECTION_RESTRICTION, isFree && order < 0);
        if (!replies(rule)) {
            return;
        }
        if (step.grantsVote() && !isFree) {
            broke(
                    rule,
                    "and granted its vote, although votedFor was " + before.votedFor()
                            + ". It may grant it only if votedFor is null or candidateId");
        } else if (isFree && order != 0 && step.grantsVote() != (order > 0)) {
            broke(
                    Rule.ELECTION_RESTRICTION,
                    "and " + (order > 0 ? "refused" : "granted") + " its vote, although its own log "
                            + Step.end(before) + ", which is " + (order > 0 ? "less" : "more")
                            + " up-to-date. The later last term"
                            + " wins; the length counts only if the last terms are equal");
        } else if (isFree && order == 0 && !step.grantsVote()) {
            broke(
                    rule,
                    "and refused its vote. It must grant it: the logs are equally up-to-date, and it has "
                            + (step.hasHigherTerm() || before.votedFor() == null
                                    ? "not voted in term " + request.term()
                                    : "voted for this same candidate, and the first reply may have been lost"));
        } else if (step.grantsVote() && !after.hasVotedFor(step.from())) {
            broke(
                    rule,
                    "and granted its vote, but votedFor is " + after.votedFor()
                            + ". It must set votedFor to candidateId");
        }
    }

    private boolean replies(Rule rule) {
        if (step.reply() == null) {
            broke(rule, "and returned null. Every request needs a reply");
        } else if (step.reply().term() != after.currentTerm()) {
            broke(
                    rule,
                    "and replied with term " + step.reply().term()
                            + ". The reply must have its currentTerm, which is now " + after.currentTerm());
        }
        return step.reply() != null;
    }

    private void keepsVote() {
        Integer vote = step.hasHigherTerm() ? null : before.votedFor();
        findings.occasion(
                Rule.KEEPING_VOTES, vote != null && step.input() instanceof AppendEntries && !step.hasOldTerm());
        if (!step.grantsVote() && !Objects.equals(vote, after.votedFor())) {
            broke(
                    Rule.KEEPING_VOTES,
                    vote == null
                            ? "and set votedFor to " + after.votedFor()
                                    + " without granting a vote. It must stay null until then"
                            : "and changed votedFor from " + vote + " to " + after.votedFor()
                                    + ", although the term is the same."
                                    + " It could now vote twice in this term; only a new term clears votedFor");
        }
    }

    private void follows() {
        Rule rule = Rule.FOLLOWING_LEADERS;
        findings.occasion(rule, before.role() == Role.CANDIDATE && !step.hasHigherTerm());
        if (replies(rule) && after.role() == Role.CANDIDATE) {
            broke(rule, "and is still a candidate. That term has a leader, so it must become a follower");
        }
    }

    private void countsVotes() {
        Rule rule = Rule.COUNTING_VOTES;
        boolean stands = before.role() == Role.CANDIDATE && step.keepsTerm();
        boolean wins = stands && 1 + Integer.bitCount(tally.granted()) >= before.majority();
        findings.occasion(rule, wins);
        if (step.isElected() && !stands && step.input() != Timeout.ELECTION) {
            broke(rule, "and became leader. Only a candidate can win an election");
        } else if (step.isElected() && !wins) {
            broke(
                    rule,
                    "and became leader with " + votes(stands ? tally.granted() : 0) + ". It needs " + before.majority()
                            + " of " + before.clusterSize()
                            + " servers. Count each server once, and only in this term");
        } else if (wins && !after.leads() && step.input() instanceof RequestVoteReply) {
            broke(
                    rule,
                    "and did not become leader. It has " + votes(tally.granted()) + ", which is a majority of "
                            + before.clusterSize());
        } else if (stands
                && after.role() == Role.FOLLOWER
                && !(step.input() instanceof AppendEntries)
                && before.clusterSize() - Integer.bitCount(tally.denied()) >= before.majority()) {
            broke(
                    rule,
                    "and became a follower, although it could still win. A candidate waits for a majority, a leader,"
                            + " a higher term or its timeout");
        }
    }

    private String votes(int granted) {
        return granted == 0
                ? "only its own vote"
                : before.peers().stream()
                        .filter(peer -> Tally.has(granted, peer))
                        .map(peer -> "n" + peer)
                        .collect(Collectors.joining(", ", "the votes of ", " and itself"));
    }

    private void actsAsLeader(AppendEntries request) {
        if (!after.leads()) {
            broke(
                    Rule.SENDING_HEARTBEATS,
                    "and sent an AppendEntries, although it ends the step as a " + Step.word(after.role())
                            + ". Only a leader may send one");
        } else if (request.term() != after.currentTerm() || request.leaderId() != after.id()) {
            broke(
                    Rule.SENDING_HEARTBEATS,
                    "and sent an AppendEntries with term " + request.term() + " and leaderId "
                            + request.leaderId() + ". They must be its currentTerm, " + after.currentTerm()
                            + ", and its id, "
                            + after.id());
        }
    }

    private void sendsHeartbeats() {
        boolean isDue = step.input() == Timeout.HEARTBEAT && after.leads();
        findings.occasion(Rule.SENDING_HEARTBEATS, isDue);
        int missed = isDue || step.isElected() ? peerWithout(peer -> Tally.has(tally.contacted(), peer)) : 0;
        if (missed != 0) {
            broke(
                    Rule.SENDING_HEARTBEATS,
                    isDue
                            ? "and has sent no AppendEntries to n" + missed
                                    + " since it last fired. Every follower needs one in"
                                    + " each interval, with or without entries, or it starts an election"
                            : "and became leader, but sent no AppendEntries to n" + missed
                                    + ". A new leader must send one to" + " each server at once");
        }
    }

    private void rests() {
        if (step.input() instanceof AppendEntriesReply reply
                && reply.success()
                && reply.request().entries().isEmpty()) {
            findings.occasion(Rule.NEEDLESS_REQUESTS, after.leads());
            if (step.echoes()) {
                broke(
                        Rule.NEEDLESS_REQUESTS,
                        "and sent the same heartbeat again. Its reply would trigger another, in an endless loop."
                                + " After a success, send only if the follower is missing entries");
            }
        }
    }

    private void resetsTimer() {
        Rule rule = Rule.ELECTION_TIMER;
        boolean resets = step.turn().resetsTimer;
        boolean refuses = step.input() instanceof RequestVote && !step.grantsVote();
        findings.occasion(rule, refuses);
        if (step.input() == Timeout.ELECTION) {
            if (!resets && !step.keepsTerm()) {
                broke(
                        rule,
                        "and started an election without resetElectionTimer(). If the vote is split, it will never"
                                + " try again");
            }
        } else if (step.input() instanceof AppendEntries && !step.hasOldTerm()) {
            if (!resets) {
                broke(
                        rule,
                        "and did not call resetElectionTimer(). Every AppendEntries from the current leader must"
                                + " reset the timer, even one that fails the consistency check");
            }
        } else if (step.grantsVote() && !resets) {
            broke(rule, "and granted its vote without resetElectionTimer(). It must give the candidate time to win");
        } else if (!step.grantsVote() && resets) {
            broke(
                    rule,
                    (refuses ? "refused its vote, " : "") + "and reset its election timer. Only three things reset"
                            + " it: starting an election, granting a vote, and an AppendEntries from the current"
                            + " leader. Otherwise a server that cannot win keeps the others from trying");
        }
    }
}
