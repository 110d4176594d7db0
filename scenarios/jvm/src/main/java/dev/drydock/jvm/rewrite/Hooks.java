package dev.drydock.jvm.rewrite;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.logging.FileHandler;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;

/** What rewritten code calls. Most methods are named after those of the JDK that they replace; see {@link Replacements}. */
public final class Hooks {
    private static final InstantSource TIME = Hooks::now;

    /** Packages whose frames stand between a library's own line and a hook. */
    private static final List<String> BETWEEN =
            List.of("java.", "dev.drydock.jvm.rewrite.", "dev.drydock.jvm.guest.", "com.google.common.base.");

    private Hooks() {}

    public static long nanoTime() {
        VirtualProcess process = VirtualProcess.current();
        return process == null ? System.nanoTime() : process.nanoTime();
    }

    public static long currentTimeMillis() {
        return now().toEpochMilli();
    }

    public static Instant now() {
        VirtualProcess process = VirtualProcess.current();
        return process == null ? Instant.now() : Instant.ofEpochSecond(0, process.wallClock());
    }

    public static InstantSource system() {
        return TIME;
    }

    public static Clock systemUTC() {
        return clock(ZoneOffset.UTC);
    }

    /** Returns the clock of the default zone, which is UTC so that trials are the same on every machine. */
    public static Clock clock() {
        return systemUTC();
    }

    public static Clock clock(ZoneId zone) {
        return TIME.withZone(zone);
    }

    @SuppressWarnings("JavaUtilDate") // The library asks for one.
    public static Date newDate() {
        return new Date(currentTimeMillis());
    }

    /** Returns 64 random bits. */
    public static long seed() {
        VirtualProcess process = VirtualProcess.current();
        return process == null ? ThreadLocalRandom.current().nextLong() : process.random.nextLong();
    }

    public static double random() {
        return ProcessRandom.current().nextDouble();
    }

    /** Returns a UUID of version 4. */
    public static UUID randomUUID() {
        return new UUID((seed() & ~0xF000L) | 0x4000L, (seed() >>> 2) | Long.MIN_VALUE);
    }

    public static void shuffle(List<?> list) {
        Collections.shuffle(list, ProcessRandom.current());
    }

    public static RandomGenerator getDefault() {
        return new ProcessRandom();
    }

    public static Random newRandom() {
        return new ProcessRandom();
    }

    public static SplittableRandom newSplittableRandom() {
        return new SplittableRandom(seed());
    }

    /** Returns a generator that is predictable within a process, and secure elsewhere. */
    public static SecureRandom newSecureRandom() {
        return new SecureRandom() {
            @Override
            public void nextBytes(byte[] bytes) {
                if (VirtualProcess.current() == null) {
                    super.nextBytes(bytes);
                } else {
                    ProcessRandom.current().nextBytes(bytes);
                }
            }

            @Override
            public byte[] generateSeed(int count) {
                byte[] bytes = new byte[count];
                nextBytes(bytes);
                return bytes;
            }
        };
    }

    public static Object get(ThreadLocal<?> local) {
        VirtualProcess process = VirtualProcess.current();
        if (process == null) {
            return local.get();
        }
        if (!process.locals.containsKey(local)) {
            local.remove();
            process.locals.put(local, local.get());
            local.remove();
        }
        return process.locals.get(local);
    }

    public static void set(ThreadLocal<Object> local, Object value) {
        VirtualProcess process = VirtualProcess.current();
        if (process == null) {
            local.set(value);
        } else {
            process.locals.put(local, value);
        }
    }

    public static void remove(ThreadLocal<?> local) {
        VirtualProcess process = VirtualProcess.current();
        local.remove();
        if (process != null) {
            process.locals.remove(local);
        }
    }

    /**
     * Replaces a logger's handler of the same class. Loggers outlive processes, so {@link RestorableCode} that adds one at every
     * boot would soon print each line thousands of times.
     */
    public static void addHandler(Logger logger, Handler handler) {
        for (Handler old : logger.getHandlers()) {
            if (old.getClass().getName().equals(handler.getClass().getName())) {
                logger.removeHandler(old);
                if (old instanceof FileHandler && !old.equals(handler)) {
                    old.close();
                }
            }
        }
        logger.addHandler(handler);
    }

    /** Returns the hook for a static method that was found by reflection, as libraries for old JDKs find Instant.now. */
    public static Method reflected(Method method) throws NoSuchMethodException {
        Optional<Handle> hook = Replacements.of(
                Type.getInternalName(method.getDeclaringClass()), method.getName(), Type.getMethodDescriptor(method));
        return hook.isPresent() && Modifier.isStatic(method.getModifiers())
                ? Hooks.class.getMethod(hook.get().getName(), method.getParameterTypes())
                : method;
    }

    /** Returns the current value of a static field, given that of the real one. */
    public static Object read(Object initial, Class<?> owner, String field) {
        VirtualProcess process = VirtualProcess.current();
        return process == null ? initial : process.statics.read(initial, owner, field, process);
    }

    /** Sets a static field; returns false if the caller must set the real one. */
    public static boolean write(Object value, Class<?> owner, String field) {
        VirtualProcess process = VirtualProcess.current();
        return process != null && process.statics.write(value, owner, field, process);
    }

    /** Returns the hash code of a new object of a class that defines none. */
    public static int nextHash(String type) {
        VirtualProcess process = VirtualProcess.current();
        return process == null ? ThreadLocalRandom.current().nextInt() >>> 1 : process.nextHash(type);
    }

    public static void beginInitializer(String type) {
        VirtualProcess.beginInitializer(type);
    }

    public static void endInitializer() {
        VirtualProcess.endInitializer();
    }

    /** Returns a factory that makes no threads for a process. */
    public static ThreadFactory guarded(ThreadFactory factory) {
        return task -> {
            refuse("starts a thread (a task for a thread pool)");
            return factory.newThread(task);
        };
    }

    public static void guard(ThreadPoolExecutor pool) {
        pool.setThreadFactory(guarded(pool.getThreadFactory()));
    }

    /** Stops a process that is about to make one of the {@link Uncontrolled} calls. */
    public static void refuse(String effect) {
        VirtualProcess process = VirtualProcess.current();
        if (process != null) {
            StackTraceElement at = Stream.of(new Throwable().getStackTrace())
                    .filter(frame -> BETWEEN.stream().noneMatch(frame.getClassName()::startsWith))
                    .filter(frame -> !frame.getMethodName().startsWith(WaitGuards.PREFIX))
                    .findFirst()
                    .orElseThrow();
            throw process.escaped(new Escape(effect + ", at "
                    + new StackTraceElement(
                            at.getClassName(), at.getMethodName(), at.getFileName(), at.getLineNumber())));
        }
    }
}
