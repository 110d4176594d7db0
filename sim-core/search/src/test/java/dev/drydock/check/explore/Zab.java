package dev.drydock.check.explore;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import dev.drydock.protocol.collection.NodeMap;
import dev.drydock.protocol.collection.SharedList;
import java.util.List;
import java.util.Optional;

/** Zab (discovery, synchronisation, broadcast), with bugs as switches. Reads go through the log, and it has no laws of its own. */
record Zab(Bug bug) implements ProtocolProvider<Zab.State, Zab.Msg, Zab.Options> {
    public enum Bug {
        NONE,
        EPOCH_BEFORE_HISTORY,
        LAST_ZXID_ONLY,
        ACK_BEFORE_DISK,
        FORGETS_PROMISE,
        KEEPS_TAIL,
        OLD_ACK,
        NEVER_RESENDS,
        BATCH_TAKES_TAIL,
        COUNT_IN_A_BYTE
    }

    public record Options() {}

    record Txn(int epoch, ClientRequest request) {}

    enum Timer implements TimerName {
        ELECTION,
        PING
    }

    /** A node. In its acks, -1 means no answer; a candidate marks promises with 0. */
    public record State(
            NodeId self,
            Role role,
            int promised,
            int current,
            SharedList<Txn> log,
            int committed,
            Optional<NodeId> leader,
            Optional<AckEpoch> best,
            NodeMap<Integer> acks) {}

    public sealed interface Msg extends Message {
        int epoch();

        @Override
        default int bytes() {
            return 32;
        }
    }

    record NewEpoch(int epoch) implements Msg {}

    record AckEpoch(int epoch, int current, SharedList<Txn> log) implements Msg {}

    record NewLeader(int epoch, SharedList<Txn> log) implements Msg {}

    record Propose(int epoch, int after, List<Txn> txns, int committed) implements Msg {}

    record Ack(int epoch, int count) implements Msg {}

    record Nack(int epoch) implements Msg {}

    sealed interface Rec extends JournalRecord {
        @Override
        default int bytes() {
            return 32;
        }
    }

    record Promised(int epoch) implements Rec {}

    record Synced(int epoch, SharedList<Txn> log) implements Rec {}

    record Appended(Txn txn) implements Rec {}

    @Override
    public String name() {
        return "zab";
    }

    @Override
    public String summary() {
        return "Zab: atomic broadcast with epochs";
    }

    @Override
    public Options defaults() {
        return new Options();
    }

    @Override
    public List<Class<? extends JournalRecord>> records() {
        return List.of(Promised.class, Synced.class, Appended.class);
    }

    @Override
    public List<Invariant<State>> invariants() {
        return List.of();
    }

    @Override
    public Protocol<State, Msg> create(Options options) {
        return new Node(bug);
    }

    record Node(Bug bug) implements Protocol<State, Msg> {
        @Override
        public State start(Start start, Effects<Msg> fx) {
            Step s = new Step(
                    bug,
                    fx,
                    new State(
                            start.self(),
                            Role.FOLLOWER,
                            0,
                            0,
                            SharedList.empty(),
                            0,
                            Optional.empty(),
                            Optional.empty(),
                            NodeMap.of(start.members(), -1)));
            for (JournalRecord r : start.journal()) {
                switch ((Rec) r) {
                    case Promised p -> s.promised = p.epoch();
                    case Synced y -> {
                        s.current = y.epoch();
                        s.promised = Math.max(s.promised, y.epoch());
                        s.log = y.log();
                    }
                    case Appended a -> s.log = s.log.append(a.txn());
                }
            }
            if (start.condition() == Start.Condition.CORRUPT) {
                fx.halt("its journal is corrupt");
            } else {
                s.become(Role.FOLLOWER, s.promised);
            }
            return s.state();
        }

        @Override
        public State step(State state, Input<Msg> input, Effects<Msg> fx) {
            Step s = new Step(bug, fx, state);
            switch (input) {
                case Input.Request<Msg>(ClientRequest r) -> s.request(r);
                case Input.Receive<Msg>(NodeId from, Msg m) -> s.receive(from, m);
                case Input.Persisted<Msg>(long t) -> {
                    if (t >> 32 == s.promised) {
                        s.acked(s.self, (int) t);
                    }
                }
                case Input.Timeout<Msg> t -> {
                    if (s.role == Role.LEADER) {
                        s.ping();
                    } else {
                        s.stand();
                    }
                }
                default -> {}
            }
            return s.state();
        }
    }

    static final class Step {
        final Bug bug;
        final Effects<Msg> fx;
        final NodeId self;
        Role role;
        int promised;
        int current;
        int committed;
        SharedList<Txn> log;
        Optional<NodeId> leader;
        Optional<AckEpoch> best;
        NodeMap<Integer> acks;

        Step(Bug bug, Effects<Msg> fx, State s) {
            this.bug = bug;
            this.fx = fx;
            self = s.self();
            role = s.role();
            promised = s.promised();
            current = s.current();
            log = s.log();
            committed = s.committed();
            leader = s.leader();
            best = s.best();
            acks = s.acks();
        }

        State state() {
            return new State(self, role, promised, current, log, committed, leader, best, acks);
        }

        boolean majority(int count) {
            return acks.count(a -> a >= count) > acks.size() / 2;
        }

        void patience() {
            fx.setTimer(Timer.ELECTION, 150_000_000L, 300_000_000L);
        }

        void become(Role next, int epoch) {
            role = next;
            promised = epoch;
            leader = Optional.empty();
            best = Optional.empty();
            acks = NodeMap.of(acks.nodes(), -1);
            fx.note(new Note.RoleChanged(next, epoch));
            if (next == Role.LEADER) {
                fx.cancelTimer(Timer.ELECTION);
            } else {
                fx.cancelTimer(Timer.PING);
                patience();
            }
        }

        void stand() {
            become(Role.CANDIDATE, promised + 1);
            fx.persist(new Promised(promised));
            for (NodeId n : acks.nodes()) {
                if (!n.equals(self)) {
                    fx.send(n, new NewEpoch(promised));
                }
            }
            discovered(self, new AckEpoch(promised, current, log));
        }

        long rank(AckEpoch a) {
            int size = a.log().size();
            long epoch = bug != Bug.LAST_ZXID_ONLY
                    ? a.current()
                    : size == 0 ? 0 : a.log().get(size - 1).epoch();
            return epoch << 32 | size;
        }

        void discovered(NodeId from, AckEpoch a) {
            acks = acks.with(from, 0);
            if (best.isEmpty() || rank(a) > rank(best.get())) {
                best = Optional.of(a);
            }
            if (!majority(0)) {
                return;
            }
            log = best.get().log();
            current = promised;
            become(Role.LEADER, promised);
            fx.persist(new Synced(current, log));
            fx.notifyPersisted((long) promised << 32 | log.size());
            ping();
        }

        void ping() {
            fx.setTimer(Timer.PING, 50_000_000L, 50_000_000L);
            broadcast();
        }

        void broadcast() {
            for (NodeId n : acks.nodes()) {
                if (n.equals(self)) {
                    continue;
                }
                int after = Math.min(acks.get(n).orElseThrow(), log.size());
                fx.send(n, after < 0 ? new NewLeader(promised, log) : proposal(after));
            }
        }

        Propose proposal(int acked) {
            int after = bug == Bug.NEVER_RESENDS ? Math.max(acked, log.size() - 1) : acked;
            int first = bug == Bug.BATCH_TAKES_TAIL ? Math.max(after, log.size() - 50) : after;
            return new Propose(promised, after, log.slice(first, log.size()), committed);
        }

        void request(ClientRequest r) {
            if (r.command() instanceof Administration) {
                fx.reply(r.id(), new Reply.Refused("the members never change"));
            } else if (role != Role.LEADER) {
                fx.reply(r.id(), new Reply.NotLeader(leader));
            } else {
                Txn txn = new Txn(promised, r);
                log = log.append(txn);
                broadcast();
                fx.persist(new Appended(txn));
                fx.notifyPersisted((long) promised << 32 | log.size());
            }
        }

        void receive(NodeId from, Msg m) {
            if (m.epoch() < promised && !(bug == Bug.OLD_ACK && m instanceof Ack)) {
                if (m instanceof NewEpoch || m instanceof NewLeader || m instanceof Propose) {
                    fx.send(from, new Nack(promised));
                }
                return;
            }
            boolean newer = m.epoch() > promised;
            if (newer) {
                become(Role.FOLLOWER, m.epoch());
                if (bug != Bug.FORGETS_PROMISE) {
                    fx.persist(new Promised(promised));
                }
            }
            switch (m) {
                case NewEpoch e -> {
                    if (newer) {
                        fx.awaitPersisted();
                        fx.send(from, new AckEpoch(promised, current, log));
                    }
                }
                case AckEpoch a -> {
                    if (role == Role.CANDIDATE) {
                        discovered(from, a);
                    }
                }
                case NewLeader l -> {
                    if (current == l.epoch()) {
                        extend(from, 0, l.log().slice(0, l.log().size()));
                    } else {
                        sync(from, l);
                    }
                }
                case Propose p -> {
                    if (current != p.epoch()) {
                        return;
                    }
                    extend(from, p.after(), p.txns());
                    apply(Math.min(p.committed(), log.size()));
                }
                case Ack a -> acked(from, bug == Bug.COUNT_IN_A_BYTE ? (byte) a.count() : a.count());
                case Nack n -> {}
            }
        }

        void sync(NodeId from, NewLeader l) {
            become(Role.FOLLOWER, l.epoch());
            leader = Optional.of(from);
            current = l.epoch();
            SharedList<Txn> old = log;
            log = l.log();
            for (int i = log.size(); bug == Bug.KEEPS_TAIL && i < old.size(); i++) {
                log = log.append(old.get(i));
            }
            if (bug == Bug.ACK_BEFORE_DISK) {
                fx.send(from, new Ack(current, log.size()));
            }
            if (bug == Bug.EPOCH_BEFORE_HISTORY) {
                fx.persist(new Synced(current, old));
            }
            fx.persist(new Synced(current, log));
            if (bug != Bug.ACK_BEFORE_DISK) {
                fx.send(from, new Ack(current, l.log().size()));
            }
        }

        void extend(NodeId from, int after, List<Txn> txns) {
            if (role == Role.LEADER) {
                return;
            }
            leader = Optional.of(from);
            patience();
            while (log.size() >= after && log.size() < after + txns.size()) {
                Txn txn = txns.get(log.size() - after);
                log = log.append(txn);
                fx.persist(new Appended(txn));
            }
            fx.awaitPersisted();
            fx.send(from, new Ack(current, Math.min(log.size(), after + txns.size())));
        }

        void acked(NodeId from, int count) {
            if (role != Role.LEADER || count <= acks.get(from).orElseThrow()) {
                return;
            }
            acks = acks.with(from, count);
            int to = committed;
            while (to < log.size() && majority(to + 1)) {
                to++;
            }
            apply(to);
        }

        void apply(int to) {
            for (; committed < to; committed++) {
                Txn txn = log.get(committed);
                if (role == Role.LEADER && txn.epoch() == promised) {
                    fx.applyAndReply(committed + 1, txn.request());
                } else {
                    fx.apply(committed + 1, txn.request());
                }
            }
        }
    }
}
