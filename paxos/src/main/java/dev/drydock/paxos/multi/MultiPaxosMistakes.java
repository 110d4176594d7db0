package dev.drydock.paxos.multi;

import dev.drydock.paxos.DiskMistakes;
import dev.drydock.paxos.Phrases;
import dev.drydock.paxos.multi.MultiPaxosMessage.Accept;
import dev.drydock.paxos.multi.MultiPaxosMessage.Accepted;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.membership.Configuration;
import dev.drydock.paxos.multi.membership.Configurations;
import dev.drydock.paxos.multi.role.Follower;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.protocol.MistakenStep;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.SeededMistake;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Multi-Paxos with one typical mistake at a time. The correct code knows nothing of them. */
final class MultiPaxosMistakes {
    static final String AGREEMENT = "Agreement";

    private MultiPaxosMistakes() {}

    static List<SeededMistake<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions>> all() {
        Function<MultiPaxosOptions, Protocol<MultiPaxosState, MultiPaxosMessage>> paxos = MultiPaxos::new;
        List<SeededMistake<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions>> all =
                new ArrayList<>(CampaignMistakes.all());
        all.addAll(List.of(
                of(
                        "accepts-below-promise",
                        "Promises Are Kept",
                        "An acceptor accepts a proposal even if it has promised a higher ballot.",
                        "An acceptor accepts nothing below the ballot that it has promised (Paxos Made Simple §2.2, P1a).",
                        MultiPaxosMistakes::acceptsBelowPromise),
                of(
                        "skips-gaps",
                        AGREEMENT,
                        "A node that has missed a slot takes it for a no-op, and carries on with the next.",
                        "A node executes a command only when it knows those of all earlier slots (Paxos Made Simple §3).",
                        MultiPaxosMistakes::skipsGaps),
                of(
                        "changes-members-at-once",
                        AGREEMENT,
                        "New members take over as soon as they are chosen, although later slots may be under way.",
                        "A change of members takes effect a whole window of slots after its own (Paxos Made Simple §3).",
                        MultiPaxosMistakes::changesMembersAtOnce),
                DiskMistakes.forgetsPromise(paxos, MultiPaxosRecord.Promised.class),
                DiskMistakes.answersBeforeDurable(paxos, AGREEMENT),
                DiskMistakes.reusesBallots(
                        paxos,
                        (state, record) -> record instanceof MultiPaxosRecord.Promised own
                                && own.ballot().proposer() == state.self().number()),
                of(
                        "counts-own-copy-early",
                        AGREEMENT,
                        "A leader counts its own acceptance before that is on its disk.",
                        "An acceptance counts only when it is on disk (Paxos Made Simple §2.5).",
                        MultiPaxosMistakes::countsOwnCopyEarly)));
        all.addAll(ReadMistakes.all());
        return List.copyOf(all);
    }

    /** See {@link SeededMistake#of}. */
    static SeededMistake<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> of(
            String name,
            String breaks,
            String description,
            String rule,
            Function<MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions>, MultiPaxosState> step) {
        return SeededMistake.of(name, breaks, description, rule, MultiPaxos::new, step);
    }

    private static MultiPaxosState acceptsBelowPromise(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        MultiPaxosState state = step.state();
        if (!(step.message() instanceof Accept accept)
                || !(state.role() instanceof Follower)
                || !state.promisedBallot().isAfter(accept.ballot())) {
            return step.take();
        }
        step.explain(() -> (accept.values().isEmpty()
                        ? "follows " + step.from()
                        : "accepts " + MultiPaxosReasons.values(accept.firstSlot(), accept.values()))
                + " in ballot " + accept.ballot() + " by mistake: it has promised " + state.promisedBallot());
        return step.withState(state.withPromisedBallot(accept.ballot()))
                .silent()
                .take()
                .withPromisedBallot(state.promisedBallot());
    }

    private static MultiPaxosState skipsGaps(MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        MultiPaxosState state = step.state();
        long gap = state.decided() + 1;
        long last = state.log().open().lastKeyOr(0);
        if (!(step.message() instanceof Accept accept)
                || state.log().open().get(gap).isPresent()
                || last < gap
                || last > accept.decided()) {
            return step.take();
        }
        step.explain(() -> "takes slot " + gap + " for a no-op by mistake: it does not know what was chosen there");
        return step.withState(state.withLog(state.log().choose(List.of(new Value.NoOp()))))
                .take();
    }

    private static MultiPaxosState changesMembersAtOnce(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        // The correct leader announces the delay, in a sentence that ends like this one.
        NodeId self = step.state().self();
        String announcement = LeaderReasons.changesMembers(
                List.of(self), false, step.options().window());
        String delay = announcement.substring(
                announcement.lastIndexOf(self.toString()) + self.toString().length());
        MultiPaxosState next =
                step.withoutReasons(reason -> reason.endsWith(delay)).take();
        Configuration latest = next.configurations().latest();
        long first = next.decided() + 1;
        if (latest.from() <= first) {
            return next;
        }
        step.explain(() -> "uses the members " + Phrases.nodes(latest.members()) + " from slot " + first
                + " on by mistake, not from slot " + latest.from());
        return next.withConfigurations(
                new Configurations(List.of(new Configuration(first, latest.members(), latest.requests()))));
    }

    private static MultiPaxosState countsOwnCopyEarly(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        if (!(step.message() instanceof Accepted) || !(step.state().role() instanceof Leader leader)) {
            return step.take();
        }
        MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> forged =
                step.withState(step.state().withRole(leader.withDurable(leader.lastSlot(), leader.awaitedSlot())));
        long chosen = forged.preview().decided();
        if (chosen == step.preview().decided()) {
            return step.take();
        }
        step.explain(() -> "takes slot " + chosen
                + " for decided by mistake: it counts its own acceptance, which is not on its disk yet");
        MultiPaxosState next = forged.silent().take();
        return next.role() instanceof Leader still
                ? next.withRole(still.withDurable(leader.durableSlot(), still.awaitedSlot()))
                : next;
    }
}
