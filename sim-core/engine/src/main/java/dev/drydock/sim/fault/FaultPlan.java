package dev.drydock.sim.fault;

import dev.drydock.engine.World;
import dev.drydock.protocol.NodeId;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the specified faults of a group, each specification with a random stream of its own. For the same seed the
 * faults are the same in a simulated and a live run, as far as the nodes behave the same.
 */
public final class FaultPlan {
    private final List<FaultSpec> specs;
    private final long duration;
    private final Function<String, RandomStream> streams;
    private final FaultCoverage coverage;
    private World world;
    private NodeMeans group;
    private ActiveFaults faults;
    private Healing healing;

    /** Null unless faults are watched. */
    private Consumer<Injection> watcher;

    /** Null unless a fault has begun that goes on for ever. */
    private Fault endless;

    /**
     * Creates a plan that has not started.
     *
     * @param duration of the run: no fault starts at or after this time
     * @param streams the random streams of the run, by name
     */
    public FaultPlan(List<FaultSpec> specs, long duration, Function<String, RandomStream> streams) {
        this.specs = List.copyOf(specs);
        this.duration = duration;
        this.streams = streams;
        this.coverage = new FaultCoverage(specs, duration);
    }

    /** Sets what is given each fault when it has begun. Call it before the start. */
    public void watch(Consumer<Injection> listener) {
        watcher = listener;
    }

    /** Schedules the faults of a run that starts at time 0 of its world. Called once, before any event. */
    public void start(World world, NodeMeans group, FaultObserver observer) {
        this.world = world;
        this.group = group;
        this.faults = new ActiveFaults(group, observer);
        this.healing = new Healing(world, duration, faults::asOneChange);
        if (watcher != null) {
            faults.takeSelected();
        }
        for (int i = 0; i < specs.size(); i++) {
            new Series(i).start();
        }
    }

    /** Ends at once all faults that would have ended later; permanent ones stay. */
    public void heal() {
        healing.now();
    }

    /** Returns the planned faults that never hit anything, or not in time. */
    public List<Miss> missing() {
        return healing == null ? coverage.missing() : healing.withDelay(coverage.missing());
    }

    /** Returns the number of faults that are still to be undone. */
    public int open() {
        return healing.open();
    }

    /** Returns a fault that has begun and has no end, apart from those that only stop nodes or act once. */
    public Optional<Fault> endless() {
        return Optional.ofNullable(endless);
    }

    /** The faults of one specification. */
    private final class Series {
        private final int number;
        private final FaultSpec spec;
        private final RandomStream random;
        /** Planned start of the next fault; a live run may be slightly late. */
        private long due;

        private FaultDraw draw;
        /** The nodes that a rolling restart has not reached yet; null before it starts. */
        private List<NodeId> left;

        Series(int number) {
            this.number = number;
            this.spec = specs.get(number);
            this.random = streams.apply("faults/" + number);
        }

        void start() {
            switch (spec) {
                case FaultSpec.Once once -> beginAt(once.at().sample(random));
                case FaultSpec.Repeated repeated -> beginAt(repeated.fromNanos());
                case FaultSpec.RollingRestart rolling -> beginAt(rolling.fromNanos());
                case FaultSpec.RandomFaults many -> {
                    draw = new FaultDraw(many.kinds(), group, random);
                    beginAt(many.fromNanos() + many.every().sample(random));
                }
            }
        }

        private void beginAt(long time) {
            due = time;
            if (time < duration) {
                healing.plan(time, phase(), this::begin);
            }
        }

        /** Random faults and rolling restarts depend on what is in effect. */
        private Healing.Phase phase() {
            boolean first = spec instanceof FaultSpec.Once
                    || (spec instanceof FaultSpec.Repeated repeated && !hidesItsVictims(repeated.fault()));
            return first ? Healing.Phase.BEGIN : Healing.Phase.BEGIN_LAST;
        }

        /** A selector by role skips stopped nodes, so the fault before must end for it to choose among all. */
        private static boolean hidesItsVictims(Fault fault) {
            return (fault instanceof Fault.Pause || fault.traits().has(FaultTraits.Effect.RESTARTS_NODES))
                    && fault.selectors().stream()
                            .anyMatch(
                                    each -> !(each instanceof NodeSelector.Named || each instanceof NodeSelector.All));
        }

        private void begin() {
            switch (spec) {
                case FaultSpec.Once once -> {
                    inject(once.fault(), once.lasting(), Long.MAX_VALUE);
                }
                case FaultSpec.Repeated repeated -> {
                    long until = repeated.untilNanos().orElse(Long.MAX_VALUE);
                    if (world.now() < until) {
                        inject(repeated.fault(), repeated.lasting(), until);
                        beginAt(due + repeated.every().sample(random));
                    } else if (due < until) {
                        coverage.skipped(number);
                    }
                }
                case FaultSpec.RollingRestart rolling -> roll(rolling);
                case FaultSpec.RandomFaults many -> {
                    if (world.now() < many.untilNanos()) {
                        Optional<Fault> drawn = draw.next();
                        Optional<Runnable> undo = drawn.map(fault -> fault.begin(faults, random));
                        long end = endAfter(
                                drawn.filter(Fault.Pause.class::isInstance).isPresent(),
                                Optional.of(many.lasting()),
                                many.untilNanos(),
                                undo.orElse(ActiveFaults.NOTHING));
                        drawn.ifPresent(fault -> report(fault, end));
                        beginAt(due + many.every().sample(random));
                    }
                }
            }
        }

        private void inject(Fault fault, Optional<Distribution> lasting, long latest) {
            int misses = faults.misses();
            Runnable undo = fault.begin(faults, random);
            coverage.began(number, world.now(), faults.misses() == misses);
            report(fault, endAfter(fault instanceof Fault.Pause, lasting, latest, undo));
            // A partition without one of its groups still separates the others.
            boolean acts = faults.misses() == misses || fault instanceof Fault.Partition;
            if (lasting.isEmpty() && latest == Long.MAX_VALUE && acts && goesOn(fault)) {
                endless = fault;
            }
        }

        private static boolean goesOn(Fault fault) {
            FaultTraits traits = fault.traits();
            return !(fault instanceof Fault.Corrupt
                    || traits.has(FaultTraits.Effect.ACTS_AT_ONCE)
                    || traits.has(FaultTraits.Effect.STOPS_NODES));
        }

        private void roll(FaultSpec.RollingRestart rolling) {
            if (left == null) {
                left = new Selection(group).of(rolling.nodes(), random);
                if (left.isEmpty()) {
                    faults.missed();
                    coverage.began(number, world.now(), false);
                }
            }
            if (!left.isEmpty()) {
                coverage.rolled(number, world.now(), left.size() - 1);
                NodeSelector next = new NodeSelector.Named(List.of(group.name(left.getFirst())));
                left = left.subList(1, left.size());
                Fault crash = new Fault.Crash(next, false);
                report(
                        crash,
                        endAfter(false, Optional.of(rolling.down()), Long.MAX_VALUE, crash.begin(faults, random)));
                beginAt(due + rolling.every().sample(random));
            }
        }

        private void report(Fault fault, long end) {
            if (watcher != null) {
                watcher.accept(new Injection(world.now(), end, fault, faults.takeSelected()));
            }
        }

        /** Undoes a fault after its duration, but at the latest at a given time, and returns when; never if neither is given. */
        private long endAfter(boolean thaws, Optional<Distribution> lasting, long latest, Runnable undo) {
            long now = world.now();
            long end =
                    Math.min(latest, lasting.isPresent() ? now + lasting.get().sample(random) : latest);
            if (end < Long.MAX_VALUE) {
                healing.after(Math.max(0, end - now), end == latest ? end : end - (now - due), thaws, undo);
            }
            return end;
        }
    }
}
