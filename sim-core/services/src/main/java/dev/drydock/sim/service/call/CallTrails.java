package dev.drydock.sim.service.call;

import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.call.Calls.Callee;
import dev.drydock.sim.service.cause.CallInquiry;
import dev.drydock.sim.service.cause.Failure;
import dev.drydock.sim.service.cause.Inquiry;
import dev.drydock.sim.service.cause.RequestBlame;
import dev.drydock.sim.service.cause.ServiceCauses;
import dev.drydock.sim.service.cause.TimeUse;
import dev.drydock.sim.service.cause.Trail;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.spec.CallsSpec;
import java.util.Arrays;
import java.util.List;

/**
 * Where the time of each job's calls went. A call takes as long as the request that completes it, so that request's
 * time is the call's; of calls in parallel, only the last counts.
 */
final class CallTrails implements CallInquiry {
    private final Simulation simulation;
    private final CallsSpec spec;
    private final List<Callee> callees;
    private final ServiceCauses causes;
    private final Calls calls;

    /** By call: where the numbers of its requests begin; the last is their count. */
    private final int[] offsets;

    /** By the row of a job; null until one there has made calls. */
    private Course[] courses = {};

    private RequestBlame blame;

    /** The calls of one job. */
    private static final class Course {
        final Trail trail = new Trail();

        /** The number of each request at its service. */
        final int[] requests;

        int row;
        /** The last call that was sent; -1 for none. */
        int sent;

        long began;

        /** The end of the time that is in the trail. */
        long until;
        /** The time before that in which no call was sent, because the server was frozen. */
        long held;

        Course(int requests) {
            this.requests = new int[requests];
        }
    }

    CallTrails(Simulation simulation, CallsSpec spec, List<Callee> callees, ServiceCauses causes, Calls calls) {
        this.simulation = simulation;
        this.spec = spec;
        this.callees = callees;
        this.causes = causes;
        this.calls = calls;
        this.offsets = new int[callees.size() + 1];
        for (int call = 0; call < callees.size(); call++) {
            offsets[call + 1] = offsets[call] + spec.calls().get(call).count();
            if (callees.get(call).inquiry() == null) {
                causes.publishesTo(spec.calls().get(call).service());
            }
        }
    }

    /** Notes that a job starts its calls, in this row of those that wait. */
    void began(Job job, int row) {
        if (job.row >= courses.length) {
            courses = Arrays.copyOf(courses, 2 * job.row + 16);
        }
        if (courses[job.row] == null) {
            courses[job.row] = new Course(offsets[callees.size()]);
        }
        Course course = courses[job.row];
        course.trail.clear();
        course.row = row;
        course.sent = -1;
        course.began = simulation.now();
        course.until = course.began;
        course.held = 0;
    }

    /** Notes a request that is about to be sent; the job is null if it no longer waits. */
    void sends(Job job, int call, int part) {
        Inquiry callee = callees.get(call).inquiry();
        if (job != null) {
            Course course = courses[job.row];
            course.held += simulation.now() - course.until;
            course.until = simulation.now();
            course.sent = call;
            if (callee != null) {
                course.requests[offsets[call] + part] = callee.next();
            }
        }
    }

    /** Adds the time of the request that has just completed a call. */
    void answered(Job job, int call) {
        Course course = courses[job.row];
        Inquiry callee = callees.get(call).inquiry();
        if (callee == null) {
            course.trail.add(causes.of(TimeUse.BROKER), simulation.now() - course.until);
        } else {
            callee.explain(course.trail);
        }
        course.until = simulation.now();
    }

    /** Adds the time for which a cut has held up the calls of a job. */
    void healed(Job job) {
        Course course = courses[job.row];
        course.trail.add(causes.of(TimeUse.CUT_OFF), simulation.now() - course.until);
        course.until = simulation.now();
    }

    /** Notes the request that has just failed a call. */
    void failed(int call) {
        Inquiry callee = callees.get(call).inquiry();
        blame = callee == null ? causes.of(Failure.NOT_PUBLISHED) : callee.blame();
    }

    @Override
    public RequestBlame blame() {
        return blame;
    }

    /** Returns the calls of a job that has arrived; null if it has made none. */
    private Course of(Job job) {
        Course course = job.row < courses.length ? courses[job.row] : null;
        return course != null && course.began >= job.arrived ? course : null;
    }

    @Override
    public boolean keepsWaiting(Job job) {
        Course course = of(job);
        return course != null && calls.keepsWaiting(course.row, job);
    }

    @Override
    public long follow(Job job, Trail into) {
        Course course = of(job);
        if (course == null) {
            return 0;
        }
        into.add(course.trail);
        if (!calls.keepsWaiting(course.row, job)) {
            return course.until - course.began - course.held;
        }
        int call = 0;
        while (call < callees.size() - 1 && !calls.isOpen(course.row, call)) {
            call++;
        }
        boolean open = call <= course.sent && calls.isOpen(course.row, call);
        if (open) {
            followOpen(course, call, into);
        }
        return (open ? simulation.now() : course.until) - course.began - course.held;
    }

    /** Follows the first request of a call that is still in progress. */
    private void followOpen(Course course, int call, Trail into) {
        Inquiry callee = callees.get(call).inquiry();
        if (callee == null) {
            into.add(causes.of(TimeUse.BROKER), simulation.now() - course.until);
            return;
        }
        int tag = course.row * callees.size() + call;
        for (int part = 0; part < spec.calls().get(call).count(); part++) {
            if (callee.follow(course.requests[offsets[call] + part], calls, tag, into)) {
                return;
            }
        }
    }
}
