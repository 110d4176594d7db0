package dev.drydock.jvm.rewrite;

import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Exchanger;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.StampedLock;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Refuses a blocking call of the JDK if it would have to wait. A trial has one thread, so nothing could wake it. */
public final class Waits {
    /** Matches the name and descriptor of a method that may block. */
    static final Pattern BLOCKING = Pattern.compile("(get|take\\w*|(lock|readLock|writeLock)(Interruptibly)?)\\(\\).*"
            + "|(join|quietlyJoin\\w*|await\\w*|arriveAndAwaitAdvance|acquire\\w*|exchange)\\(.*"
            + "|(put\\w*|transfer)\\(Ljava/lang/Object;\\)V|(get|poll|offer|try)\\w*\\(.*J.*/TimeUnit;\\).*");

    /** Parallel trials may share a lock in a static field, and hold it for a moment. */
    private static final int LOCK_SECONDS = 5;

    /** The methods that wait even on an interrupted thread. */
    private static final Pattern DEAF = Pattern.compile(
            "(\\w*Uninterruptibly|(lock|readLock|writeLock|\\w*waitAdvance))\\(.*|join\\(\\)L.*|quietlyJoin\\(\\)V");

    /** The methods that a class has from the JDK. A library's own are rewritten, and may not wait at all. */
    private static final ClassValue<Set<String>> OF_JDK = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            try {
                return Stream.of(type.getMethods())
                        .filter(method -> method.getDeclaringClass().getClassLoader() == null)
                        .map(method -> method.getName() + Type.getMethodDescriptor(method))
                        .collect(Collectors.toSet());
            } catch (NoClassDefFoundError ofOptionalDependency) {
                // Its own methods cannot be listed, and are taken for inherited ones.
                return get(type.getSuperclass());
            }
        }
    };

    private Waits() {}

    /**
     * Checks a call before it is made.
     *
     * @param superclass null unless it is a call of {@code super}
     * @param call its name for the user
     */
    public static void check(Object target, Class<?> superclass, String method, String call, Object[] arguments) {
        int count = arguments.length;
        if (target != null
                && VirtualProcess.current() != null
                && OF_JDK.get(superclass == null ? target.getClass() : superclass)
                        .contains(method)
                && !(count > 1 && arguments[count - 1] instanceof TimeUnit && (long) arguments[count - 2] <= 0)
                && !(Thread.currentThread().isInterrupted()
                        && !DEAF.matcher(method).matches())
                && waits(target, method, count > 0 && arguments[0] instanceof Integer number ? number : 1)) {
            Hooks.refuse("waits for another thread (" + call + ")");
        }
    }

    private static boolean waits(Object target, String method, int number) {
        boolean takes = method.startsWith("take") || method.startsWith("poll");
        return switch (target) {
            case DelayQueue<?> queue ->
                takes && (queue.isEmpty() || queue.peek().getDelay(TimeUnit.NANOSECONDS) > 0);
            case BlockingQueue<?> queue when takes -> queue.isEmpty();
            case BlockingQueue<?> queue ->
                queue.remainingCapacity() == 0 || method.startsWith("transfer") || method.startsWith("tryTransfer");
            case Future<?> future -> !future.isDone();
            case CountDownLatch latch -> latch.getCount() > 0;
            case Semaphore semaphore -> semaphore.availablePermits() < number;
            case CyclicBarrier barrier -> barrier.getParties() > 1 && !barrier.isBroken();
            case Phaser phaser ->
                !phaser.isTerminated()
                        && (method.startsWith("arrive")
                                ? phaser.getUnarrivedParties() > 1
                                : phaser.getPhase() == number);
            case Thread thread -> thread.isAlive();
            case ExecutorService pool -> !pool.isTerminated();
            case Lock lock -> staysTaken(lock);
            case StampedLock lock ->
                staysTaken(
                        method.startsWith("read") || method.startsWith("tryRead")
                                ? lock.asReadLock()
                                : lock.asWriteLock());
            default -> target instanceof Exchanger;
        };
    }

    /** A subclass is not probed, because its own methods would notice that. */
    private static boolean staysTaken(Lock lock) {
        try {
            if (lock.getClass().getClassLoader() == null) {
                if (!lock.tryLock(LOCK_SECONDS, TimeUnit.SECONDS)) {
                    return true;
                }
                lock.unlock();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
