package dev.drydock.check.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Shares numbered tasks among threads, one of which is the caller's. */
final class Workers implements AutoCloseable {
    private final int count;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("explore-", 1).factory());

    Workers(int count) {
        this.count = count;
    }

    /** Returns when all tasks are done, or throws what the task with the lowest number has thrown. */
    void run(int tasks, IntConsumer task) {
        AtomicInteger next = new AtomicInteger();
        Throwable[] thrown = new Throwable[tasks];
        Runnable work = () -> {
            for (int number = next.getAndIncrement(); number < tasks; number = next.getAndIncrement()) {
                try {
                    task.accept(number);
                } catch (RuntimeException | Error failure) {
                    thrown[number] = failure;
                    next.set(tasks);
                }
            }
        };
        List<CompletableFuture<Void>> others = new ArrayList<>();
        for (int other = 1; other < Math.min(tasks, count); other++) {
            others.add(CompletableFuture.runAsync(work, threads));
        }
        work.run();
        others.forEach(CompletableFuture::join);
        for (Throwable failure : thrown) {
            if (failure instanceof RuntimeException exception) {
                throw exception;
            } else if (failure instanceof Error error) {
                throw error;
            }
        }
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
