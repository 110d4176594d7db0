package dev.drydock.check.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Shares numbered tasks among threads, one of which is the caller's. */
final class Workers<S> implements AutoCloseable {

    /** Does the task with a number. */
    interface Task<S> {
        void run(Worker<S> worker, int number);
    }

    private final List<Worker<S>> all;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("explore-", 1).factory());

    Workers(List<Worker<S>> all) {
        this.all = all;
    }

    /** The worker of the caller's thread. */
    Worker<S> own() {
        return all.getFirst();
    }

    /** Returns when all tasks are done, or throws what the task with the lowest number has thrown. */
    void run(int tasks, Task<S> task) {
        AtomicInteger next = new AtomicInteger();
        Throwable[] thrown = new Throwable[tasks];
        Consumer<Worker<S>> work = worker -> {
            for (int number = next.getAndIncrement(); number < tasks; number = next.getAndIncrement()) {
                try {
                    task.run(worker, number);
                } catch (RuntimeException | Error failure) {
                    thrown[number] = failure;
                    next.set(tasks);
                }
            }
        };
        List<CompletableFuture<Void>> others = new ArrayList<>();
        for (Worker<S> worker : all.subList(1, Math.clamp(tasks, 1, all.size()))) {
            others.add(CompletableFuture.runAsync(() -> work.accept(worker), threads));
        }
        work.accept(own());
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
