package dev.drydock.raft;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.MistakenStep;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.protocol.Start;
import dev.drydock.raft.RaftRecord.TermAndVote;
import dev.drydock.raft.membership.Membership;
import java.util.List;
import java.util.Optional;

/** Mistakes about what must be on disk, and when. */
final class JournalMistakes {
    private static final String DURABLE = "Term, vote and log are on disk before a node answers (Raft Figure 2).";
    private static final String DOUBT =
            "A node that may have forgotten votes or entries takes no part in decisions (Raft dissertation §3.8).";

    private JournalMistakes() {}

    static List<SeededMistake<RaftState, RaftMessage, RaftOptions>> all() {
        return List.of(
                RaftMistakes.of(
                        "forgets-vote",
                        RaftMistakes.ELECTION_SAFETY,
                        "A node does not write its vote to disk, so it forgets the vote in a crash.",
                        DURABLE,
                        step -> step.takeWriting(
                                record -> List.of(withoutVote(record)), "keeps its vote only in memory, by mistake")),
                RaftMistakes.of(
                        "forgets-term",
                        RaftMistakes.ELECTION_SAFETY,
                        "A node writes neither its term nor its vote to disk, so it restarts in term 0.",
                        DURABLE,
                        step -> step.takeWriting(
                                record -> record instanceof TermAndVote ? List.of() : List.of(record),
                                "keeps its term and vote only in memory, by mistake")),
                RaftMistakes.of(
                        "answers-before-durable",
                        RaftMistakes.LEADER_COMPLETENESS,
                        "A node sends its votes and confirmations before they are on its disk.",
                        DURABLE,
                        MistakenStep::takeSendingEarly),
                RaftMistakes.of(
                        "repeats-before-durable",
                        RaftMistakes.ELECTION_SAFETY,
                        "A node answers a repeated message at once, even if its first answer still waits for the disk.",
                        DURABLE,
                        MistakenStep::takeRepeatingEarly),
                SeededMistake.atBoot(
                        "ignores-corruption",
                        RaftMistakes.LEADER_COMPLETENESS,
                        "A node whose journal is corrupt carries on with what is left of it.",
                        DOUBT,
                        Raft::new,
                        JournalMistakes::ignoresCorruption),
                SeededMistake.atBoot(
                        "marks-corruption-with-time",
                        RaftMistakes.LEADER_COMPLETENESS,
                        "A node whose journal is corrupt tells this corruption from earlier ones only by its clock.",
                        DOUBT,
                        Raft::new,
                        JournalMistakes::marksWithTime),
                RaftMistakes.of(
                        "votes-after-corruption",
                        RaftMistakes.ELECTION_SAFETY,
                        "A node whose journal was corrupt votes, although it may have forgotten an earlier vote.",
                        DOUBT,
                        JournalMistakes::votesInDoubt));
    }

    /** Returns a record without the vote that it holds, if any. */
    static JournalRecord withoutVote(JournalRecord record) {
        return record instanceof TermAndVote saved ? new TermAndVote(saved.currentTerm(), Optional.empty()) : record;
    }

    private static RaftState ignoresCorruption(
            Protocol<RaftState, RaftMessage> raft, Start start, Effects<RaftMessage> effects) {
        if (start.condition() == Start.Condition.CORRUPT) {
            effects.explain(() -> "trusts its journal by mistake: it is corrupt, and its end is missing");
        }
        return raft.start(new Start(start.self(), start.members(), start.journal(), Start.Condition.INTACT), effects);
    }

    private static RaftState marksWithTime(
            Protocol<RaftState, RaftMessage> raft, Start start, Effects<RaftMessage> effects) {
        return raft.start(start, new ForwardingEffects<>(effects) {
            @Override
            public void drawNonce() {
                explain(() ->
                        "takes the time as the mark of this corruption by mistake: its clock may have shown it before");
                readClock();
            }
        });
    }

    private static RaftState votesInDoubt(MistakenStep<RaftState, RaftMessage, RaftOptions> step) {
        Membership membership = step.state().membership();
        if (!VoteMistakes.isAsked(step) || membership.doubt().isEmpty()) {
            return step.take();
        }
        MistakenStep<RaftState, RaftMessage, RaftOptions> forged =
                step.withState(step.state().withMembership(membership.withDoubt(Optional.empty())));
        return VoteMistakes.grants(forged)
                ? VoteMistakes.decide(step, forged, "its journal was corrupt").withMembership(membership)
                : step.take();
    }
}
