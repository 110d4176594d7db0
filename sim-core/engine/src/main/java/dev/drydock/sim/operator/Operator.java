package dev.drydock.sim.operator;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.engine.client.Client;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.fault.Lateness;
import dev.drydock.sim.fault.NodeMeans;
import dev.drydock.sim.node.Membership;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The operator of a group: a client with a session of its own that sends one request after the other. After a refusal
 * it asks again, because the request may become possible soon. In the end it gives up; a change of members may then
 * have taken effect or not, unless every attempt was refused. Subclasses send the requests to the nodes.
 */
public abstract class Operator extends Client {
    /** The operator's session with the group; those of clients are 0 and above. */
    public static final long SESSION = -1;

    private static final long ATTEMPT_NANOS = 2_000_000_000;
    private static final long PAUSE_NANOS = 100_000_000;

    private final Agenda agenda;
    private final NodeMeans group;
    private final Membership membership;
    private final OperatorObserver observer;
    private final Deque<AdminRequest> waiting = new ArrayDeque<>();
    private AdminRequest current;

    /** Hears the end of the current request if that is a {@linkplain #transfer balancer's}; otherwise null. */
    private Consumer<Kind> transferred;

    private ClientRequest request;
    private long sequence;
    private long asked;
    private String refusal;
    private final List<Miss> missing = new ArrayList<>();
    private final Lateness lateness = new Lateness("the operator's tasks");

    /** Creates an operator that has not started. */
    protected Operator(World world, Agenda agenda, NodeMeans group, Membership membership, OperatorObserver observer) {
        super(world, membership.initial().getFirst().number() - 1, ATTEMPT_NANOS);
        this.agenda = agenda;
        this.group = group;
        this.membership = membership;
        this.observer = observer;
    }

    /** Returns true if a command asks the leader to go. One that falls during any other change has not handed over. */
    public static boolean unseats(Administration command, Optional<NodeId> leader) {
        return switch (command) {
            case Administration.TransferLeadership transfer -> true;
            case Administration.AddMember add -> false;
            case Administration.RemoveMember(NodeId member) -> leader.equals(Optional.of(member));
            case Administration.ChangeMembers(List<NodeId> members) ->
                leader.isPresent() && !members.contains(leader.orElseThrow());
        };
    }

    /** Starts the operator, at time 0 of its world. */
    public final void start() {
        for (int task = 0; task < agenda.size(); task++) {
            new Series(task).schedule(agenda.first(task));
        }
    }

    /** The occurrences of one task of the agenda. */
    private final class Series {
        private final int task;
        private final Timer timer = world().timer(this::begin);
        /** Planned start of the next occurrence; a live run may be slightly late. */
        private long due;

        Series(int task) {
            this.task = task;
        }

        void schedule(long at) {
            due = at;
            if (at < Long.MAX_VALUE) {
                timer.arm(Math.max(0, at - world().now()));
            }
        }

        private void begin() {
            lateness.add(world().now() - due);
            List<AdminRequest> requests = agenda.begin(task, group, current != null);
            if (requests.isEmpty() && agenda.isNamed(task)) {
                observer.remarked("the operator found no node for its task");
                missing.add(new Miss(
                        Miss.Kind.NO_TARGET,
                        "",
                        "the operator found no node for its task at " + TimeText.seconds(world().now())));
            }
            waiting.addAll(requests);
            schedule(agenda.next(task, due));
            askNext();
        }
    }

    /**
     * Returns the tasks of the scenario that had not succeeded when the load ended.
     * Random tasks are left out, because they may be refused.
     */
    public final List<Miss> missing() {
        List<Miss> all = new ArrayList<>(agenda.tooLate());
        all.addAll(missing);
        Stream.concat(Stream.ofNullable(transferred == null ? current : null), waiting.stream())
                .filter(each -> !each.stubborn())
                .forEach(each -> all.add(new Miss(
                        Miss.Kind.UNFINISHED, each.text(), each.text() + " was not answered when the trial ended")));
        return lateness.after(all);
    }

    /**
     * Starts a transfer for a balancer of leaders. It is routine and not a task of the scenario, so it has no entry in the timeline, is
     * never {@linkplain #missing missing}, and is no disturbance.
     *
     * @param ended hears whether it was done, refused or given up
     * @return false, and does nothing, if the operator is busy
     */
    public final boolean transfer(NodeId to, long giveUpNanos, Consumer<Kind> ended) {
        if (current != null) {
            return false;
        }
        transferred = ended;
        take(new AdminRequest(new Administration.TransferLeadership(Optional.of(to)), giveUpNanos, false));
        observer.asks(current.command());
        // The target has just reported and knows its leader, whereas the last node that was asked may be down.
        ask(to.number() - 1);
        return true;
    }

    private void take(AdminRequest next) {
        current = next;
        request = new ClientRequest(new RequestId(SESSION, ++sequence), next.command());
        asked = world().now();
        refusal = "";
    }

    private void askNext() {
        if (current != null || waiting.isEmpty()) {
            return;
        }
        take(waiting.remove());
        if (current.changesMembers()) {
            membership.changing(current::applied);
        }
        observer.asks(current.command());
        observer.asked(current.text());
        ask(target());
    }

    /** Returns the current request, or the last one. */
    protected final ClientRequest request() {
        return request;
    }

    /** True if the operator still waits for the answer to this request. */
    protected final boolean isAsking(RequestId id) {
        return current != null && id.equals(request.id());
    }

    @Override
    protected final void answered(int from, Result result) {
        if (result instanceof Administration.Done) {
            end(Kind.DONE, "");
        }
    }

    @Override
    protected final void refused(String reason) {
        refusal = reason;
    }

    @Override
    protected final int after(int node) {
        return membership.following(node);
    }

    @Override
    protected final long pauseNanos(int times) {
        resetRefusals();
        return PAUSE_NANOS;
    }

    @Override
    protected final long left() {
        long left = asked + current.giveUpNanos() - world().now();
        boolean patient = isExposed() && current.stubborn() && current.changesMembers();
        return left <= 0 && patient ? Long.MAX_VALUE : left;
    }

    @Override
    protected final void giveUp() {
        if (isExposed() && current.changesMembers()) {
            membership.unsettled();
            end(Kind.GIVEN_UP, "there was no answer in time");
        } else if (refusal.isEmpty()) {
            end(Kind.GIVEN_UP, isExposed() ? "there was no answer" : "nobody led");
        } else {
            end(Kind.REFUSED, refusal);
        }
    }

    private void end(Kind how, String why) {
        end();
        if (transferred == null) {
            endTask(how, why);
        } else {
            transferred.accept(how);
        }
        transferred = null;
        current = null;
        askNext();
    }

    private void endTask(Kind how, String why) {
        if (current.changesMembers() && how == Kind.DONE) {
            membership.changed();
            if (current.command() instanceof Administration.RemoveMember remove) {
                membership.removed(remove.member());
            }
        } else if (current.changesMembers() && !isExposed()) {
            membership.unchanged();
        }
        observer.answered(current.text(), how, why);
        if (how != Kind.DONE && !current.stubborn()) {
            boolean unknown = how == Kind.GIVEN_UP && isExposed() && current.changesMembers();
            missing.add(new Miss(
                    Miss.Kind.REFUSED,
                    current.text(),
                    current.text() + " at " + TimeText.seconds(asked)
                            + (unknown ? " was not confirmed: " : " did not come about: ") + why));
        }
    }
}
