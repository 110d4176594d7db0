package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Phrases;
import dev.drydock.paxos.epaxos.Attempt.PreAccepting;
import dev.drydock.paxos.epaxos.EPaxosMessage.Nack;
import dev.drydock.paxos.epaxos.EPaxosMessage.PreAccept;
import dev.drydock.paxos.epaxos.EPaxosMessage.PreAcceptReply;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;

/** Phase 1: establish ordering constraints (section 4.3.1, Figure 2). */
final class PreAcceptance {
    private final EPaxosOptions options;
    private final Acceptance acceptance;
    private final Commitment commitment;

    PreAcceptance(EPaxosOptions options, Acceptance acceptance, Commitment commitment) {
        this.options = options;
        this.acceptance = acceptance;
        this.commitment = commitment;
    }

    /** A replica that receives a request becomes the designated command leader for it (section 4.3.1). */
    void onRequest(Step step, ClientRequest request) {
        if (request.command() instanceof Administration) {
            step.explain(() -> Phrases.REFUSES_REQUEST);
            step.effects()
                    .reply(
                            request.id(),
                            new Reply.Refused("an EPaxos group has no leader to transfer, and its members are fixed"));
        } else if (isUnderWay(step.state(), request)) {
            // The client repeated its request. The answer to the first one also answers this one.
            step.explain(() -> Phrases.hasAlready(request));
            return;
        } else if (step.state().clients().size() >= options.maxPending()) {
            step.explain(() -> Phrases.REFUSES_REQUEST);
            step.effects()
                    .reply(
                            request.id(),
                            new Reply.Refused("the replica leads " + options.maxPending() + " commands (maxPending)"));
        } else {
            propose(step, request);
        }
    }

    private static boolean isUnderWay(EPaxosState state, ClientRequest request) {
        int self = state.replicas().place();
        long last = state.conflicts().session(request).row(self).latest(false);
        ClientRequest led = last == 0 ? null : state.clients().find(last);
        return led != null && led.id().equals(request.id());
    }

    /**
     * Proposes a command. The command leader chooses its next available instance and the command's attributes, and
     * sends PreAccept to all other replicas, so that the fastest ones form the quorum and every replica learns of the
     * command at once; a thrifty one only to a fast quorum.
     * It sends the messages only when its own record is durable. Otherwise an instance could be used
     * twice, and a crash, a restart and another failed replica could block its recovery for ever. This costs one write
     * on the fast path.
     */
    void propose(Step step, ClientRequest request) {
        Replicas replicas = step.replicas();
        Instance instance = new Instance(
                replicas.self(), step.state().space(replicas.place()).highest() + 1);
        Attributes attributes = step.state().conflicts().proposed(request, replicas.place());
        step.explain(() -> EPaxosReasons.proposes(replicas, request, instance, attributes));
        step.promise(instance, replicas.unknown().preAccepted(request, attributes, attributes));
        step.become(step.state().withClients(step.state().clients().with(instance.number(), request)));
        step.sendToPeers(step.state().thrift().sparedFast(), new PreAccept(instance, request, attributes));
        PreAccepting begun = new PreAccepting(instance, step.state().rounds().count(), step.self(), 1, attributes);
        step.attempt(begun);
        decide(step, begun, replicas.fastQuorum());
    }

    /** Proposes again, in other instances, the clients' commands that were lost to a no-op or a checkpoint in this step. */
    void proposeLost(Step step) {
        for (ClientRequest request = step.takeLost(); request != null; request = step.takeLost()) {
            propose(step, request);
        }
    }

    /** Updates the attributes by the interfering commands in this replica's log, and replies with them. */
    void onPreAccept(Step step, NodeId from, PreAccept message) {
        Instance instance = message.instance();
        if (step.answersDecided(from, instance)) {
            step.explain(() -> EPaxosReasons.alreadyDecided(from, instance));
            return;
        }
        step.heardOf(message.attributes().deps());
        InstanceState state = step.state().instance(instance);
        if (state.promised().isAfter(Ballot.NONE)) {
            step.explain(() -> EPaxosReasons.refuses(instance, state.promised()));
            step.send(from, new Nack(instance, state.promised()));
        } else if (state.status() == Status.PRE_ACCEPTED) {
            step.explain(() -> EPaxosReasons.repeatsPreAcceptance(instance));
            step.effects().awaitPersisted();
            step.send(from, new PreAcceptReply(instance, state.attributes()));
        } else if (state.status() == Status.NONE) {
            Attributes updated =
                    step.state().conflicts().updated(message.command(), step.place(instance), message.attributes());
            step.explain(() -> EPaxosReasons.preAccepts(
                    step.replicas(), message.command(), instance, message.attributes(), updated));
            step.promise(instance, state.preAccepted(message.command(), message.attributes(), updated));
            step.send(from, new PreAcceptReply(instance, updated));
        } else {
            step.explain(() -> EPaxosReasons.isPastPhase1(instance));
        }
    }

    void onPreAcceptReply(Step step, NodeId from, PreAcceptReply reply) {
        step.attemptWithout(from, reply.instance(), Ballot.NONE, PreAccepting.class)
                .ifPresent(attempt -> {
                    Attributes initial = initial(step, attempt);
                    boolean unchanged = reply.attributes().equals(initial);
                    PreAccepting counted = new PreAccepting(
                            attempt.instance(),
                            attempt.since(),
                            attempt.answered() | step.bit(from),
                            attempt.unchanged() + (unchanged ? 1 : 0),
                            attempt.union().union(reply.attributes()));
                    step.heardOf(reply.attributes().deps());
                    step.attempt(counted);
                    decide(step, counted, step.replicas().fastQuorum());
                });
    }

    /** Resumes phase 1 at the command leader after a crash. */
    void resume(Step step, Instance instance, Attributes initial) {
        step.attempt(new PreAccepting(instance, step.state().rounds().count(), step.self(), 1, initial));
    }

    /** Repeats PreAccept. After this time, a slow quorum suffices if there is no fast one. */
    void onResend(Step step, PreAccepting attempt) {
        InstanceState state = step.state().instance(attempt.instance());
        step.sendToPeers(
                attempt.answered(),
                new PreAccept(attempt.instance(), state.command().orElseThrow(), initial(step, attempt)));
        decide(step, attempt, step.replicas().slowQuorum());
    }

    /**
     * If the command leader receives replies from enough replicas to constitute a fast quorum and all have the same
     * attributes, it commits the command; otherwise it updates the attributes to the union of all replies and runs the
     * Paxos-Accept phase. With the small fast quorum the attributes must equal those in its PreAccept: only then can a
     * recovery find out what was committed (section 4.4).
     */
    private void decide(Step step, PreAccepting attempt, int enough) {
        Instance instance = attempt.instance();
        InstanceState state = step.state().instance(instance);
        ClientRequest command = state.command().orElseThrow();
        Replicas replicas = step.replicas();
        if (attempt.unchanged() >= replicas.fastQuorum()) {
            step.explain(() -> EPaxosReasons.takesFastPath(attempt));
            commitment.decideFast(step, instance, Value.of(command, initial(step, attempt)));
        } else if (Long.bitCount(attempt.answered()) >= enough) {
            step.explain(() -> EPaxosReasons.takesSlowPath(replicas, attempt, initial(step, attempt)));
            acceptance.accept(step, instance, Ballot.NONE, Value.of(command, attempt.union()));
        } else if (attempt.answered() != step.self()) {
            step.explain(() -> EPaxosReasons.countsPreAcceptance(replicas, attempt));
        }
    }

    private static Attributes initial(Step step, PreAccepting attempt) {
        return step.state().instance(attempt.instance()).initial().orElseThrow();
    }
}
