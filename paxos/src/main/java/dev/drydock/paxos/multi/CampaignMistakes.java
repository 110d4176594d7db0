package dev.drydock.paxos.multi;

import dev.drydock.paxos.Phrases;
import dev.drydock.paxos.multi.MultiPaxosMessage.Promise;
import dev.drydock.paxos.multi.log.Acceptance;
import dev.drydock.paxos.multi.log.Proposal;
import dev.drydock.paxos.multi.role.Candidate;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.multi.role.Phase1;
import dev.drydock.protocol.MistakenStep;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.SeededMistake;
import java.util.ArrayList;
import java.util.List;

/** Mistakes of candidates in phase 1. */
final class CampaignMistakes {
    private static final String HIGHEST =
            "A leader proposes the value of the highest ballot that the promises report (Paxos Made Simple §2.2, P2c).";

    private CampaignMistakes() {}

    static List<SeededMistake<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions>> all() {
        return List.of(
                MultiPaxosMistakes.of(
                        "ignores-accepted",
                        MultiPaxosMistakes.AGREEMENT,
                        "A new leader treats slots as free although the promises report proposals for them.",
                        HIGHEST,
                        CampaignMistakes::ignoresAccepted),
                MultiPaxosMistakes.of(
                        "takes-first-value",
                        MultiPaxosMistakes.AGREEMENT,
                        "A candidate keeps the first value that is reported for a slot, not that of the highest ballot.",
                        HIGHEST,
                        CampaignMistakes::takesFirstValue),
                MultiPaxosMistakes.of(
                        "ignores-chosen",
                        MultiPaxosMistakes.AGREEMENT,
                        "A candidate leads without learning the chosen values that the promising nodes know.",
                        "A new leader proposes no other value for a slot whose value is chosen (Paxos Made Simple §2.2, P2b).",
                        CampaignMistakes::ignoresChosen),
                MultiPaxosMistakes.of(
                        "one-promise-too-few",
                        MultiPaxosMistakes.AGREEMENT,
                        "A candidate leads with one promise less than a quorum.",
                        "A candidate proposes only when a quorum has promised its ballot (Paxos Made Simple §2.2, phase 2a).",
                        CampaignMistakes::onePromiseTooFew));
    }

    private static MultiPaxosState ignoresAccepted(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        MultiPaxosState state = step.state();
        if (!(state.role() instanceof Candidate candidate) || !(step.preview().role() instanceof Leader correct)) {
            return step.take();
        }
        Phase1 phase1 = candidate.phase1();
        Phase1 blank = phase1.dropThrough(Long.MAX_VALUE - 1);
        MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> forged =
                step.withState(state.withRole(candidate.with(blank)));
        if (step.message() instanceof Promise promise) {
            forged = forged.withMessage(reporting(promise, List.of()));
        }
        return forged.preview().role() instanceof Leader leader && leader.recoveredSlot() < correct.recoveredSlot()
                ? take(
                        step,
                        forged,
                        "treats "
                                + Phrases.slots(
                                        Math.max(
                                                        leader.recoveredSlot(),
                                                        forged.preview().decided())
                                                + 1,
                                        correct.recoveredSlot())
                                + " as free by mistake: the promises report what was accepted there")
                : step.take();
    }

    private static MultiPaxosState takesFirstValue(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        // Whichever step ends phase 1, the leader cannot claim that its values are those of the highest ballots.
        MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> modest =
                step.rewording(reason -> reason.contains("P2c")
                        ? "proposes for each open slot the first value that was reported, or a no-op if none was"
                        : reason);
        if (!(step.state().role() instanceof Candidate candidate)
                || !(step.message() instanceof Promise promise)
                || !promise.ballot().equals(step.state().promisedBallot())) {
            return modest.take();
        }
        List<Acceptance> heeded = new ArrayList<>();
        for (Acceptance acceptance : promise.accepted()) {
            Proposal reported = acceptance.proposal();
            Proposal first = candidate.phase1().heard().get(acceptance.slot()).orElse(reported);
            if (reported.ballot().isAfter(first.ballot()) && !reported.value().equals(first.value())) {
                step.explain(() -> "keeps " + MultiPaxosReasons.named(first.value()) + " of ballot " + first.ballot()
                        + " for slot " + acceptance.slot() + " by mistake: " + step.from() + " reports "
                        + MultiPaxosReasons.named(reported.value()) + " of ballot " + reported.ballot());
            } else {
                heeded.add(acceptance);
            }
        }
        return modest.withMessage(reporting(promise, heeded)).take();
    }

    private static Promise reporting(Promise promise, List<Acceptance> accepted) {
        return new Promise(promise.ballot(), promise.firstSlot(), promise.chosen(), promise.decided(), accepted);
    }

    private static MultiPaxosState ignoresChosen(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        MultiPaxosState state = step.state();
        if (!(state.role() instanceof Candidate)
                || !(step.message() instanceof Promise promise)
                || !promise.ballot().equals(state.promisedBallot())
                || promise.decided() <= state.decided()) {
            return step.take();
        }
        return take(
                step,
                step.withMessage(new Promise(promise.ballot(), promise.firstSlot(), List.of(), 0, promise.accepted())),
                "treats " + Phrases.slots(state.decided() + 1, promise.decided()) + " as undecided by mistake: "
                        + step.from() + " knows what was chosen there");
    }

    /** Takes a forged step of a candidate, and explains only that it wins, if it does, and its mistake. */
    private static MultiPaxosState take(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step,
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> forged,
            String mistake) {
        MultiPaxosState next = forged.silent().take();
        if (next.role() instanceof Leader leader) {
            step.explain(() -> LeaderReasons.begins(next, leader.phase1()));
        }
        step.explain(() -> mistake);
        return next;
    }

    private static MultiPaxosState onePromiseTooFew(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        MultiPaxosState state = step.state();
        if (!(state.role() instanceof Candidate candidate)
                || !(step.preview().role() instanceof Candidate counted)
                || counted.phase1().promises().size()
                        == candidate.phase1().promises().size()) {
            return step.take();
        }
        List<NodeId> promises = counted.phase1().promises();
        for (NodeId absent : state.configurations().others(state.self())) {
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> forged = step.withState(
                    state.withRole(candidate.with(candidate.phase1().with(absent, 0, List.of()))));
            if (!promises.contains(absent) && forged.preview().role() instanceof Leader) {
                step.explain(() -> "becomes leader of ballot " + state.promisedBallot() + " by mistake: only "
                        + Phrases.have(promises) + " promised it");
                return forged.silent().take();
            }
        }
        return step.take();
    }
}
