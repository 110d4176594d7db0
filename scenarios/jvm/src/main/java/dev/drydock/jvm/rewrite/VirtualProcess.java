package dev.drydock.jvm.rewrite;

import dev.drydock.engine.node.guest.GuestLog;
import dev.drydock.protocol.hash.SplitMix;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What one node or balancer has in place of a JVM of its own: clocks, random numbers, static fields and thread-local
 * values. Rewritten classes use it during {@link #call}; outside of any process they behave as usual.
 */
public final class VirtualProcess {
    /** The time of day at which simulated time begins, as for guests: 14 November 2023. */
    public static final long EPOCH_NANOS = 1_700_000_000_000_000_000L;

    private static final ThreadLocal<VirtualProcess> CURRENT = new ThreadLocal<>();

    /** The escapes of static initializers, by the JVM's message, which is all that later users of such a class get. */
    private static final Map<String, Escape> OF_INITIALIZERS = new ConcurrentHashMap<>();

    /** Code that reads a clock more often within one call, while time stands still, is waiting for it. */
    private static final int MOST_READINGS = 10_000_000;

    /** Null if all its classes serve every trial. */
    final FreshClasses classes;

    final SplittableRandom random;
    final Statics statics;
    final Map<ThreadLocal<?>, Object> locals;

    /** Null unless this is a node. */
    GuestLog log;

    private final LongSupplier nanos;
    private final LongSupplier wallClock;
    private final long seed;
    private final Map<String, int[]> instances = new HashMap<>();

    /** The class whose static initializer this process runs; null for a node. */
    private String initializing;

    /** The process that needed that class; null if there was none. */
    private VirtualProcess interrupted;

    private Escape escape;
    private long lastReading;
    private int readings;

    /**
     * Creates a process.
     *
     * @param nanos what {@code System.nanoTime} returns
     * @param wallClock nanoseconds since 1970
     */
    public VirtualProcess(long seed, LongSupplier nanos, LongSupplier wallClock) {
        this(seed, nanos, wallClock, null);
    }

    /** Creates a process that runs these classes, or with null only those that serve every trial. */
    public VirtualProcess(long seed, LongSupplier nanos, LongSupplier wallClock, FreshClasses classes) {
        this(seed, nanos, wallClock, classes, new Statics(), new WeakHashMap<>());
    }

    private VirtualProcess(
            long seed,
            LongSupplier nanos,
            LongSupplier wallClock,
            FreshClasses classes,
            Statics statics,
            Map<ThreadLocal<?>, Object> locals) {
        this.classes = classes;
        this.seed = seed;
        this.nanos = nanos;
        this.wallClock = wallClock;
        this.random = new SplittableRandom(SplitMix.mix(seed));
        this.statics = statics;
        this.locals = locals;
    }

    /** Returns a process for the work before a trial. Its seed is fixed, and its clocks do not advance. */
    public static VirtualProcess atStart(FreshClasses classes) {
        return new VirtualProcess(0, () -> 0, () -> EPOCH_NANOS, classes);
    }

    /** Returns a process that sees the state of this one, but does not use up its random numbers and hash codes. */
    public VirtualProcess observer() {
        return new VirtualProcess(~seed, nanos, wallClock, classes, statics, locals);
    }

    /** Sets where the lines of the library's loggers go. */
    public void logTo(GuestLog lines) {
        log = lines;
    }

    /** Reads the steady clock for the library. */
    public long nanoTime() {
        long now = nanos.getAsLong();
        readings = now == lastReading ? readings + 1 : 1;
        lastReading = now;
        if (readings > MOST_READINGS) {
            Hooks.refuse("waits for the clock in a loop (ten million readings while simulated time stood still)");
        }
        return now;
    }

    /** Reads the time of day for the library. */
    public long wallClock() {
        nanoTime();
        return wallClock.getAsLong();
    }

    /**
     * Runs code of the library.
     *
     * @throws Escape if it has tried to leave the simulation, even if it went on afterwards
     */
    public <T> T call(Supplier<T> code) {
        VirtualProcess outer = CURRENT.get();
        CURRENT.set(this);
        readings = outer == null ? 0 : readings;
        T result;
        try {
            result = code.get();
        } catch (Throwable thrown) {
            if (escape == null && thrown instanceof NoClassDefFoundError && thrown.getMessage() != null) {
                escape = OF_INITIALIZERS.get(thrown.getMessage());
            }
            if (escape != null) {
                throw escape;
            }
            throw thrown;
        } finally {
            CURRENT.set(outer);
        }
        if (escape != null) {
            throw escape;
        }
        return result;
    }

    /** Like {@link #call}, without a result. */
    public void run(Runnable code) {
        call(() -> {
            code.run();
            return null;
        });
    }

    /** Returns the process of this thread; null if there is none. */
    static VirtualProcess current() {
        return CURRENT.get();
    }

    static void beginInitializer(String type) {
        VirtualProcess outer = CURRENT.get();
        VirtualProcess own =
                new VirtualProcess(type.hashCode(), () -> 0, () -> EPOCH_NANOS, outer == null ? null : outer.classes);
        own.initializing = type;
        own.interrupted = outer;
        CURRENT.set(own);
    }

    static void endInitializer() {
        CURRENT.set(CURRENT.get().interrupted);
    }

    boolean isInitializer() {
        return initializing != null;
    }

    /** Returns true if the class of a field, named {@code my/Node.count}, is being initialized by this thread. */
    boolean initializes(String field) {
        return initializing != null
                && (field.startsWith(initializing + ".") || (interrupted != null && interrupted.initializes(field)));
    }

    /** Counts for each class, so that a cache which only the first trial fills cannot shift the hash codes of others. */
    int nextHash(String type) {
        int number = instances.computeIfAbsent(type, any -> new int[1])[0]++;
        return (int) SplitMix.mix(seed + ((long) type.hashCode() << 32) + number) >>> 1;
    }

    /** Forgets the escapes of static initializers, which are known by name alone. Call it when all libraries are loaded anew. */
    public static void forgetInitializers() {
        OF_INITIALIZERS.clear();
    }

    /** Remembers an escape here and in the processes that wait for this initializer, and returns it. */
    Escape escaped(Escape attempt) {
        if (initializing != null) {
            OF_INITIALIZERS.putIfAbsent("Could not initialize class " + initializing.replace('/', '.'), attempt);
        }
        if (interrupted != null) {
            interrupted.escaped(attempt);
        }
        if (escape == null) {
            escape = attempt;
        }
        return attempt;
    }
}
