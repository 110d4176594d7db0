package dev.drydock.sim.service.server;

import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.Phase;
import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.Noise;
import dev.drydock.sim.service.spec.SpeedChanges;
import dev.drydock.sim.service.spec.SpeedChanges.DriftPoint;
import dev.drydock.sim.service.spec.SpeedChanges.Pauses;
import dev.drydock.sim.service.spec.SpeedChanges.Warmup;
import java.util.List;

/**
 * Changes of one server's speed that do not depend on its load. They are drawn from the server's own streams, so that
 * they are the same whatever the server is asked to do. Gradual changes are made in {@value #STEPS} steps, each with
 * the value of its middle.
 */
final class Pace extends Entity {
    private static final int STEPS = 50;
    /** The pauses of a process are drawn from this many cycles before its start, so that it starts at any phase. */
    private static final int EARLIER_CYCLES = 8;
    /** With a very heavy tail, those cycles can have any number of pauses. */
    private static final int MOST_DRAWS = 1_000;

    private static final int WARMER = 0;
    private static final int DRIFT = 1;
    private static final int NOISE = 2;
    private static final int PAUSE = 3;
    private static final int RESUME = 4;

    private final SimServer server;
    private final Simulation simulation;
    private final SpeedChanges changes;
    private final RandomStream pausing;
    private final SimTimer warmer;
    private final SimTimer pause;
    private final SimTimer resume;
    private final Noise.Course course;
    private double warmth = 1;
    private double drift = 1;
    private double noise = 1;
    /** Number of completed steps of the warm-up and of the drift. */
    private int warmSteps;

    private int driftSteps;

    Pace(SimServer server) {
        super(server.simulation);
        this.server = server;
        this.simulation = server.simulation;
        this.changes = server.spec.changes();
        String name = server.streamName();
        this.pausing = simulation.stream(name + "/pauses");
        this.warmer = simulation.timer(this, WARMER, 0);
        this.pause = simulation.timer(this, PAUSE, 0);
        this.resume = simulation.timer(this, RESUME, 0);
        RandomStream random = simulation.stream(name + "/noise");
        this.course = changes.noise().map(noise -> noise.course(random)).orElse(null);
    }

    /** Makes the first changes. */
    void begin() {
        changes.warmup().ifPresent(warmup -> warmUp());
        if (!changes.drift().isEmpty()) {
            drift();
        }
        if (course != null) {
            vary(changes.noise().orElseThrow().isPeriodic());
        }
        changes.pauses().ifPresent(this::firstPause);
        apply();
    }

    /** Starts again with the server. */
    void restarted() {
        changes.warmup().ifPresent(warmup -> warmUp());
        changes.pauses().ifPresent(this::firstPause);
        apply();
    }

    /** Ends the pauses with the process. */
    void stop() {
        pause.cancel();
        resume.cancel();
        server.life().set(Hold.FROZEN, this, false);
    }

    /** A trial can begin during a pause, but a later process starts between two. */
    private void firstPause(Pauses pauses) {
        boolean fresh = simulation.now() > 0;
        long cycle = (long) Math.min(
                pauses.every().mean() + (fresh ? 0 : pauses.lasting().mean()),
                (double) Distribution.LONGEST / EARLIER_CYCLES);
        long begins;
        long ends = -EARLIER_CYCLES * cycle - Phase.draw(pausing, cycle);
        int draws = 0;
        do {
            begins = ends + untilPause();
            ends = begins + (fresh ? 0 : pauses.lasting().sample(pausing));
        } while (ends <= 0 && ++draws < MOST_DRAWS);
        pause.arm(ends <= 0 ? untilPause() : Math.max(0, begins));
        if (begins < 0 && ends > 0) {
            resume.arm(ends);
        }
    }

    private long untilPause() {
        return Math.max(1, changes.pauses().orElseThrow().every().sample(pausing));
    }

    private void warmUp() {
        warmSteps = 0;
        warmer();
    }

    private void warmer() {
        Warmup warmup = changes.warmup().orElseThrow();
        if (warmSteps == STEPS) {
            warmth = 1;
            return;
        }
        warmth = warmup.at((warmSteps + 0.5) / STEPS);
        warmSteps++;
        warmer.arm(Math.max(1, warmup.overNanos() / STEPS));
    }

    private void drift() {
        List<DriftPoint> points = changes.drift();
        int segment = driftSteps / STEPS;
        if (segment == points.size()) {
            drift = points.getLast().speed();
            return;
        }
        DriftPoint to = points.get(segment);
        DriftPoint from = segment == 0 ? new DriftPoint(0, 1) : points.get(segment - 1);
        int step = driftSteps % STEPS;
        drift = from.speed() + (to.speed() - from.speed()) * (step + 0.5) / STEPS;
        driftSteps++;
        long end = from.atNanos() + (long) ((to.atNanos() - from.atNanos()) * ((step + 1.0) / STEPS));
        simulation.schedule(this, Math.max(0, end - simulation.now()), DRIFT, 0);
    }

    private void vary(boolean atRandomPhase) {
        noise = course.next();
        long span = course.span();
        simulation.schedule(
                this,
                atRandomPhase ? Phase.draw(simulation.stream(server.streamName() + "/phases"), span) : span,
                NOISE,
                0);
    }

    private void pause() {
        if (!resume.isArmed()) {
            resume.arm(changes.pauses().orElseThrow().lasting().sample(pausing));
        }
        server.life().set(Hold.FROZEN, this, true);
    }

    private void resume() {
        pause.arm(untilPause());
        server.life().set(Hold.FROZEN, this, false);
    }

    /** Returns what takes most of the server's speed now. */
    Slowdown.Kind slowest() {

        return warmth < 1 && warmth <= drift * noise ? Slowdown.Kind.WARMUP : Slowdown.Kind.VARYING;
    }

    private void apply() {
        server.share(warmth * drift * noise);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        switch (kind) {
            case WARMER -> warmer();
            case DRIFT -> drift();
            case NOISE -> vary(false);
            case PAUSE -> pause();
            case RESUME -> resume();
            default -> throw new IllegalStateException("no such event of a pace: " + kind);
        }
        apply();
    }
}
