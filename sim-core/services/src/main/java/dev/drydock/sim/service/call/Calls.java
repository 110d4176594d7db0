package dev.drydock.sim.service.call;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Life;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.cause.CallInquiry;
import dev.drydock.sim.service.cause.Inquiry;
import dev.drydock.sim.service.cause.ServiceCauses;
import dev.drydock.sim.service.server.Downstream;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.Rows;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.AttemptWork;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.service.traffic.RequestOrigin;
import dev.drydock.sim.service.traffic.RequestTarget;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Jobs of one service that have finished their work and wait for the answers of other services, or of the group. */
public final class Calls implements Downstream, RequestOrigin {
    private final SimServers servers;
    private final CallsSpec spec;
    private final boolean inTurn;
    private final List<Callee> callees;
    private final List<GroupCall> toGroup;
    private final boolean drawsAttempts;
    private final RandomStream works = new RandomStream(0);
    private final RequestDraw demand = new RequestDraw();
    private final Rows<Waiting> waiting;
    /** By call: number of requests since the start of the trial. */
    private final long[] sent;

    /** Null if the service does not ask where the time of its calls went. */
    private CallTrails trails;

    /** What a call goes to. */
    public sealed interface Callee permits OtherService, GroupCall {
        /** Returns what tells what became of its requests; null if a broker takes them. */
        Inquiry inquiry();
    }

    /** Another service, or a queue. */
    public record OtherService(ServiceSpec spec, RequestTarget service, Inquiry inquiry) implements Callee {}

    /** A job waiting for the answers of its calls. */
    private static final class Waiting {
        private final int row;
        /** Null when its server no longer waits for the answers. */
        private Job job;

        private long seed;

        /** That of the request's first attempt, so that a write is still a write when it is retried. */
        private long firstSeed;

        private int server;
        private Boot sender;
        /** Whether the outcome is known. The server learns of it once it can. */
        private boolean decided;

        private long key;
        private int priority;
        /** Number of requests in progress, plus one while some are still to be sent. */
        private int out;
        /** Number of calls that still lack answers. */
        private int open;
        /** By call: number of successful requests. */
        private final int[] answered;
        /** By call: number of failed requests. */
        private final int[] failed;

        Waiting(int row, int calls) {
            this.row = row;
            this.answered = new int[calls];
            this.failed = new int[calls];
        }
    }

    /**
     * Creates the calls of a service.
     *
     * @param servers whose jobs call other services
     * @param callees in the order of the calls
     */
    public Calls(ServiceSpec service, SimServers servers, List<Callee> callees) {
        this.spec = service.calls();
        this.toGroup = callees.stream()
                .filter(GroupCall.class::isInstance)
                .map(GroupCall.class::cast)
                .toList();
        this.drawsAttempts = service.drawsAttempts();
        this.inTurn = spec.callOrder() == CallsSpec.Order.IN_TURN;
        this.servers = servers;
        this.callees = List.copyOf(callees);
        this.sent = new long[callees.size()];
        this.waiting = new Rows<>(row -> new Waiting(row, callees.size()));
    }

    /** Starts to note where the time of calls goes and why they fail, and returns what tells that. */
    public CallInquiry follow(Simulation simulation, ServiceCauses causes) {
        followGroup(causes);
        trails = new CallTrails(simulation, spec, callees, causes, this);
        return trails;
    }

    /** Starts to note only where the time of calls to the group goes. */
    public void followGroup(ServiceCauses causes) {
        toGroup.forEach(call -> call.explainTo(causes));
    }

    /** Returns the number of requests to a service since the start of the trial. */
    public long sentTo(String service) {
        return IntStream.range(0, sent.length)
                .filter(call -> spec.calls().get(call).service().equals(service))
                .mapToLong(call -> sent[call])
                .sum();
    }

    @Override
    public void call(Job job) {
        Waiting row = waiting.open();
        job.calls = row.row;
        row.job = job;
        row.seed = job.seed;
        row.firstSeed = drawsAttempts ? AttemptWork.ofRequest(job.seed, job.number()) : job.seed;
        row.server = job.server();
        row.sender = servers.at(row.server).life().boot();
        row.decided = false;
        row.key = job.key;
        row.priority = job.priority;
        row.open = callees.size();
        Arrays.fill(row.answered, 0);
        Arrays.fill(row.failed, 0);
        row.out = 1;
        if (trails != null) {
            trails.began(job, row.row);
        }
        for (int call = 0; call < (inTurn ? 1 : callees.size()); call++) {
            call(row, call);
        }
        release(row);
    }

    private void call(Waiting row, int call) {
        if (!row.sender.isHeard()) {
            later(row, () -> call(row, call));
            return;
        }
        Callee callee = callees.get(call);
        int count = spec.calls().get(call).count();
        row.out += count;
        sent[call] += count;
        long root = RequestDraw.part(callee instanceof GroupCall ? row.firstSeed : row.seed, call);
        for (int part = 0; part < count; part++) {
            demand.seed = RequestDraw.part(root, part);
            demand.key = RequestDraw.keyOfPart(row.key, part);
            demand.priority = row.priority;
            if (trails != null) {
                trails.sends(row.job, call, part);
            }
            int tag = row.row * callees.size() + call;
            if (callee instanceof OtherService other) {
                works.reset(demand.seed);
                demand.work = other.spec.work().sample(works);
                other.service.begin(demand, this, tag);
            } else {
                ((GroupCall) callee).begin(demand, row.server, this, tag);
            }
        }
    }

    @Override
    public void done(int tag, Ended ended, long waited) {
        Waiting row = waiting.at(tag / callees.size());
        int call = tag % callees.size();
        CallSpec what = spec.calls().get(call);
        if (ended == Ended.OK) {
            if (++row.answered[call] == what.needed()) {
                satisfied(row, call);
            }
        } else if (++row.failed[call] == what.count() - what.needed() + 1) {
            fail(row, call);
        }
        release(row);
    }

    private void satisfied(Waiting row, int call) {
        row.open--;
        if (trails != null && row.job != null && (inTurn || row.open == 0)) {
            trails.answered(row.job, call);
        }
        if (row.open == 0) {
            decide(row, Ended.OK);
        } else if (inTurn && row.job != null) {
            call(row, call + 1);
        }
    }

    private void fail(Waiting row, int call) {
        if (row.job != null && !row.decided) {
            if (trails != null) {
                trails.failed(call);
            }
            servers.callFailed(row.job);
            decide(row, Ended.FAILED);
        }
    }

    private void decide(Waiting row, Ended ended) {
        Job job = row.job;
        row.decided = true;
        if (!row.sender.isHeard()) {
            later(row, () -> decide(row, ended));
        } else if (job != null) {
            row.job = null;
            servers.called(job, ended);
        }
    }

    /** Takes the next step of a job once its server is heard again, if the job still waits then. */
    private void later(Waiting row, Runnable step) {
        row.out++;
        boolean cutOff = !row.sender.isReachable();
        row.sender.await(() -> {
            if (row.job != null && !row.sender.isOver()) {
                if (trails != null && cutOff) {
                    trails.healed(row.job);
                }
                step.run();
            }
            release(row);
        });
    }

    @Override
    public Boot sender(int tag) {
        return waiting.at(tag / callees.size()).sender;
    }

    /** Returns true if the job of a row, which has been taken, waits for answers. */
    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    boolean keepsWaiting(int row, Job job) {
        return waiting.at(row).job == job;
    }

    /** Returns true if a call of a row still lacks answers. */
    boolean isOpen(int row, int call) {
        return waiting.at(row).answered[call] < spec.calls().get(call).needed();
    }

    @Override
    public void abandon(Job job) {
        waiting.at(job.calls).job = null;
    }

    @Override
    public void became(int server, Life life) {
        for (int call = 0; call < toGroup.size(); call++) {
            toGroup.get(call).became(server, life);
        }
    }

    private void release(Waiting row) {
        if (--row.out == 0) {
            waiting.close(row.row);
        }
    }
}
