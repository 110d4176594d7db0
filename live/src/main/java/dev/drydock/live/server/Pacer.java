package dev.drydock.live.server;

import dev.drydock.live.http.Loop;
import dev.drydock.live.http.LoopTimer;
import dev.drydock.live.plan.ServerPart.PacePlan;
import dev.drydock.live.plan.ServerPart.PacePoint;
import java.util.List;

/** Changes the speed of a server over time, in small steps, as its plan says. */
final class Pacer {
    private static final long STEP_NANOS = 10_000_000;

    private final Loop loop;
    private final PacePlan plan;
    private final JobQueue queue;
    private final LoopTimer timer;
    private long started;
    private long begun;

    Pacer(Loop loop, PacePlan plan, JobQueue queue) {
        this.loop = loop;
        this.plan = plan;
        this.queue = queue;
        this.timer = loop.timer(this::step);
        this.started = loop.now();
    }

    /** Sets when the run begins or began. */
    void begin(long at) {
        begun = at;
        if (!plan.equals(PacePlan.STEADY)) {
            timer.at(at);
        }
    }

    /** Starts the warm-up again. */
    void restart() {
        started = loop.now();
        step();
    }

    private void step() {
        long now = loop.now();
        long warm = now - (started - begun > 0 ? started : begun);
        queue.pace(factor(plan.warmup(), warm) * factor(plan.drift(), now - begun));
        if (warm < end(plan.warmup()) || now - begun < end(plan.drift())) {
            timer.arm(STEP_NANOS);
        }
    }

    private static long end(List<PacePoint> points) {
        return points.isEmpty() ? 0 : points.getLast().atNanos();
    }

    static double factor(List<PacePoint> points, long at) {
        if (points.isEmpty()) {
            return 1;
        }
        PacePoint before = points.getFirst();
        if (at <= before.atNanos()) {
            return before.factor();
        }
        for (PacePoint point : points) {
            if (point.atNanos() > at) {
                double share = (double) (at - before.atNanos()) / (point.atNanos() - before.atNanos());
                return before.factor() + share * (point.factor() - before.factor());
            }
            before = point;
        }
        return before.factor();
    }
}
