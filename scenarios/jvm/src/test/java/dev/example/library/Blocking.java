package dev.example.library;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Makes a blocking call. Its arguments say which, and whether the call can return at once. */
public final class Blocking implements BiConsumer<String, Boolean> {
    private interface Promise extends Future<String> {}

    private static final class Plain extends CompletableFuture<String> implements Promise {}

    /** Stands for a class of an optional dependency. */
    public interface Metrics {}

    /** Reflection cannot list its methods without {@link Metrics}. */
    public static final class Metered extends Semaphore {
        private static final long serialVersionUID = 1;

        Metered(int permits) {
            super(permits);
        }

        public void reportTo(Metrics metrics) {}
    }

    private static final class Lazy extends CompletableFuture<String> {
        private final boolean completes;

        Lazy(boolean completes) {
            this.completes = completes;
        }

        @Override
        public String join() {
            if (completes) {
                complete("");
            }
            return super.join();
        }
    }

    @Override
    public void accept(String what, Boolean ready) {
        try {
            var unused = call(what, ready);
        } catch (Exception e) {
            Blocking.<RuntimeException>throwUndeclared(e);
        }
    }

    @SuppressWarnings("unchecked") // As Kotlin and Scala do.
    private static <E extends Exception> void throwUndeclared(Exception checked) throws E {
        throw (E) checked;
    }

    private static Object call(String what, boolean ready) throws Exception {
        BlockingQueue<String> queue = new ArrayBlockingQueue<>(ready ? 2 : 1);
        Plain future = new Plain();
        if (ready) {
            queue.put("");
            future.complete("");
        }
        return switch (what) {
            case "take" -> queue.take();
            case "poll" -> new ArrayBlockingQueue<String>(1).poll(ready ? 0 : 1, NANOSECONDS);
            case "offer" -> queue.add("") && queue.offer("", ready ? 0 : 1, NANOSECONDS);
            case "own interface" -> ((Promise) future).get();
            case "reference" -> Stream.of(future).map(CompletableFuture::join).toList();
            case "bound reference" -> ((Callable<String>) future::get).call();
            case "override" -> new Lazy(ready).join();
            case "quietly" -> {
                var task = ForkJoinTask.adapt(() -> {});
                if (ready) {
                    task.quietlyInvoke();
                }
                yield task.quietlyJoin(1, NANOSECONDS);
            }
            case "interrupted" -> {
                if (ready) {
                    Thread.currentThread().interrupt();
                }
                try {
                    yield new ArrayBlockingQueue<String>(1).take();
                } catch (InterruptedException expected) {
                    yield "";
                }
            }
            case "behind a checked exception" -> {
                var task = new FutureTask<>(queue::take);
                task.run();
                yield task.get();
            }
            case "without an optional class" -> new Metered(ready ? 1 : 0).tryAcquire(1, NANOSECONDS);
            case "latch" -> new CountDownLatch(ready ? 0 : 1).await(1, NANOSECONDS);
            case "semaphore" -> new Semaphore(2).tryAcquire(ready ? 2 : 3, 1, NANOSECONDS);
            case "barrier" -> new CyclicBarrier(ready ? 1 : 2).await();
            case "phaser" -> new Phaser(ready ? 1 : 2).arriveAndAwaitAdvance();
            case "thread" -> {
                (ready ? new Thread(() -> {}) : Thread.currentThread()).join();
                yield "";
            }
            case "lock" -> {
                ReadWriteLock lock = new ReentrantReadWriteLock();
                yield (ready ? lock.writeLock() : lock.readLock()).tryLock()
                        && lock.writeLock().tryLock(1, NANOSECONDS);
            }
            default -> throw new IllegalArgumentException(what);
        };
    }
}
