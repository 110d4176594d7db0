package dev.drydock.course.raft;

import dev.drydock.course.raft.LabRaftProvider.Clients;
import dev.drydock.course.raft.LabRaftProvider.Options;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Reply.NotLeader;
import dev.drydock.protocol.Reply.Refused;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import dev.drydock.protocol.text.ThrowSite;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a student's handlers as a protocol, judges each step, and does all that Figure 2 takes for granted. */
final class Harness implements Protocol<State, Packet> {
    private enum Timer implements TimerName {
        ELECTION,
        HEARTBEAT
    }

    private static final Comparator<Turn.Sent> BY_RECEIVER = Comparator.comparingInt(Turn.Sent::to);

    /** The rules for a follower that gets entries. The first that is judged also reports an exception. */
    private static final List<Rule> RECEIVING = List.of(
            Rule.STORING_ENTRIES,
            Rule.CONSISTENCY_CHECK,
            Rule.KEEPING_ENTRIES,
            Rule.FOLLOWER_COMMIT,
            Rule.APPLYING_ENTRIES,
            Rule.SAVING_ENTRIES);

    private final transient Student student;
    private final Options options;
    private final int judged;
    private final List<Rule> receiving;

    Harness(Student student, Options options) {
        this.student = student;
        this.options = options;
        this.judged = Rule.judged(options.rules(), options.studentSaves());
        this.receiving =
                RECEIVING.stream().filter(rule -> (rule.bit() & judged) != 0).toList();
    }

    @Override
    public State start(Start start, Effects<Packet> effects) {
        int id = start.self().number();
        List<Integer> peers = start.members().stream()
                .map(NodeId::number)
                .filter(number -> number != id)
                .toList();
        Disk disk = Disk.of(start.journal());
        Server server = student.boot(id, peers, disk);
        if (start.condition() == Start.Condition.CORRUPT) {
            effects.halt("its journal is corrupt");
        } else if (!start.members().contains(start.self())) {
            effects.halt("it is not a member, and the members of this lab never change");
        } else {
            noteRole(server, effects);
            startElectionTimer(effects);
        }
        return new State(server, disk, Tally.NONE, 0, new Findings(judged));
    }

    @Override
    public State step(State state, Input<Packet> input, Effects<Packet> effects) {
        return switch (input) {
            case Input.Receive<Packet> receive -> {
                Step step = call(state, receive.message().rpc(), receive.from().number());
                State next = finish(state, step, effects);
                if (step.reply() != null && !receive.message().extra()) {
                    effects.send(receive.from(), new Packet(step.reply(), false));
                }
                yield next;
            }
            case Input.Request<Packet> request -> serve(state, request.request(), effects);
            // A script can fire a timer that is not set.
            case Input.Timeout<Packet> timeout
            when (timeout.timer() == Timer.HEARTBEAT) == state.server().leads() ->
                finish(state, call(state, state.server().leads() ? Timeout.HEARTBEAT : Timeout.ELECTION, 0), effects);
            default -> state;
        };
    }

    private State serve(State state, ClientRequest request, Effects<Packet> effects) {
        if (request.command() instanceof Administration) {
            effects.reply(request.id(), new Refused("the members of this lab never change"));
            return state;
        } else if (options.clients() == Clients.REFUSED) {
            effects.reply(request.id(), new Refused("this run is about elections only"));
            return state;
        }
        Step step = call(state, new Command(request), 0);
        State next = finish(state, step, effects);
        if (step.keepsLog()) {
            effects.reply(request.id(), new NotLeader(Optional.empty()));
        }
        return next;
    }

    private Step call(State state, Object input, int from) {
        return student.step(state.server(), input, from, options.studentSaves());
    }

    /** Judges a step, and carries out all but its reply. */
    private State finish(State state, Step step, Effects<Packet> effects) {
        Findings findings = new Findings(judged);
        Tally tally = state.tally().with(step);
        if (judged != 0 && new TermRules(step, findings).judge()) {
            new ElectionRules(step, tally, findings).judge();
            new LogRules(step, findings).judge();
            if (step.after().leads()) {
                new LeaderRules(step, findings).judge();
            }
            ApplyRules.judge(step, state.applied(), findings);
        }
        step.turn().explanations.forEach(sentence -> effects.explain(() -> sentence));
        if (step.after().role() != step.before().role() || !step.keepsTerm()) {
            noteRole(step.after(), effects);
        }
        setTimers(step, effects);
        Disk disk = options.studentSaves()
                ? saveAsAsked(state.disk(), step, findings, effects::persist)
                : saveChanges(state.disk(), step, effects);
        if (!receiving.isEmpty() && step.input() instanceof AppendEntries request && findings.isClean()) {
            for (AppendEntries other : OtherLeaders.batches(request, step.before())) {
                tryOnCopy(state, step.from(), other, null, findings);
            }
            State copy = state;
            AppendEntries earlier = null;
            for (AppendEntries other : OtherLeaders.repetition(request, step.before())) {
                if (findings.isClean()) {
                    copy = tryOnCopy(copy, step.from(), other, earlier, findings);
                    earlier = other;
                }
            }
        }
        // A message may also vouch for what an earlier step is still writing.
        effects.awaitPersisted();
        int applied = apply(state.applied(), step, effects);
        if (step.echoes()) {
            // A network may lose any message. Losing these keeps one mistake from flooding every check.
            effects.explain(() -> "repeats the request that was just answered, so the lab drops its messages");
        } else {
            send(step.turn().sent, effects);
        }
        return new State(step.after(), disk, tally.keptAfter(step), applied, findings);
    }

    /**
     * Judges what a follower would have done with another request. Nothing of it is carried out, so schedules stay the same.
     *
     * @param earlier the request that this copy has got before; null if none
     * @return the copy afterwards
     */
    private State tryOnCopy(State state, int from, AppendEntries request, AppendEntries earlier, Findings findings) {
        Findings found = new Findings(judged);
        State next = state;
        Step step = null;
        try {
            step = call(state, request, from);
        } catch (RuntimeException thrown) {
            found.broke(
                    receiving.getFirst(),
                    "n" + state.server().id() + " got " + Step.text(request) + ", and threw "
                            + ThrowSite.describe(thrown));
        }
        if (step != null && new TermRules(step, found).judge()) {
            new LogRules(step, found).judge();
            ApplyRules.judge(step, state.applied(), found);
            Disk disk = options.studentSaves() ? saveAsAsked(state.disk(), step, found, unwritten -> {}) : state.disk();
            int applied = state.applied() + ApplyRules.inOrder(step, state.applied());
            next = new State(step.after(), disk, state.tally(), applied, found);
        }
        if (found.isClean()) {
            return next;
        }
        String origin =
                ". Your leader did not send this request, but another correct leader could have. The lab tried it on a copy of n"
                        + state.server().id() + ", in place of the last request"
                        + (earlier == null ? "" : ", after a longer one that ended at index " + Step.lastNew(earlier));
        for (Rule rule : receiving) {
            found.breach(rule).ifPresent(mistake -> findings.broke(rule, mistake + origin));
        }
        return next;
    }

    private static void noteRole(Server server, Effects<Packet> effects) {
        effects.note(new Note.RoleChanged(
                dev.drydock.protocol.Role.valueOf(server.role().name()), server.currentTerm()));
    }

    private void setTimers(Step step, Effects<Packet> effects) {
        boolean led = step.before().leads();
        if (step.after().leads()) {
            if (!led) {
                effects.cancelTimer(Timer.ELECTION);
            }
            if (!led || step.input() == Timeout.HEARTBEAT) {
                long nanos = options.heartbeat().toNanos();
                effects.setTimer(Timer.HEARTBEAT, nanos, nanos);
            }
        } else if (led) {
            effects.cancelTimer(Timer.HEARTBEAT);
            startElectionTimer(effects);
        } else if (step.turn().resetsTimer) {
            startElectionTimer(effects);
        }
    }

    private void startElectionTimer(Effects<Packet> effects) {
        effects.setTimer(
                Timer.ELECTION,
                options.electionTimeout().minNanos(),
                options.electionTimeout().maxNanos());
    }

    /** The term comes first, so that no crash leaves an entry of a term that the server has not seen. */
    private static Disk saveChanges(Disk disk, Step step, Effects<Packet> effects) {
        Server after = step.after();
        Disk.TermAndVote termAndVote = disk.termAndVote();
        if (termAndVote.term() != after.currentTerm() || !Objects.equals(termAndVote.votedFor(), after.votedFor())) {
            termAndVote = new Disk.TermAndVote(after.currentTerm(), after.votedFor());
            effects.persist(termAndVote);
        }
        if (!step.keepsLog()) {
            int kept = after.shared(disk.log());
            effects.persist(new Disk.Entries(kept + 1, List.copyOf(after.log().subList(kept, after.lastIndex()))));
        }
        return new Disk(termAndVote, after.log());
    }

    private static Disk saveAsAsked(Disk before, Step step, Findings findings, Consumer<JournalRecord> journal) {
        Disk disk = before;
        if (step.turn().savedTermAndVote != null) {
            journal.accept(step.turn().savedTermAndVote);
            disk = disk.with(step.turn().savedTermAndVote);
        }
        for (Disk.Entries entries : step.turn().savedEntries) {
            if (disk.takes(entries)) {
                journal.accept(entries);
                disk = disk.with(entries);
            } else {
                SavingRules.leftGap(step, disk, entries, findings);
            }
        }
        SavingRules.judge(step, disk, findings);
        return disk;
    }

    private int apply(int applied, Step step, Effects<Packet> effects) {
        int count = ApplyRules.inOrder(step, applied);
        for (int place = 0; place < count && options.clients() == Clients.SERVED; place++) {
            Turn.Applied call = step.turn().applied.get(place);
            ClientRequest request = call.entry().command().request();
            if (request == null) {
                continue;
            }
            if (step.after().leads() && call.entry().term() == step.after().currentTerm()) {
                effects.applyAndReply(call.index(), request);
            } else {
                effects.apply(call.index(), request);
            }
        }
        return applied + count;
    }

    private void send(List<Turn.Sent> all, Effects<Packet> effects) {
        if (all.isEmpty()) {
            return;
        }
        // The order of a student's Set.of differs from run to run, and must not change the points.
        all.sort(BY_RECEIVER);
        for (Turn.Sent sent : all) {
            NodeId to = new NodeId(sent.to());
            effects.send(to, new Packet(sent.request(), false));
            if (options.extraHeartbeats() && sent.request() instanceof AppendEntries request) {
                OtherLeaders.heartbeats(request).forEach(other -> effects.send(to, new Packet(other, true)));
            }
        }
    }
}
